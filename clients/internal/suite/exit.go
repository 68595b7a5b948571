package suite

import (
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

const (
	endOfProgram = "end of the program"
	// exitTime is longer than the limit for the end of a process.
	exitTime = 41 * time.Second
)

func exitScenarios() []Scenario {
	return []Scenario{
		{
			ID: "lifecycle.exit", Description: "A program uses its clients, closes them, and comes to its end.",
			Duration: 5 * time.Second, Needs: needs{adapter.Exiting, closesAny}, Run: closeAndExit,
			Checks: []Check{{ID: "lifecycle.program-ends.closed", Verify: provided(closesReturn, processEnds)}},
		},
		{
			ID: "lifecycle.exit-without-close", Description: "A program uses its clients, and comes to its end without closing them.",
			Duration: 5 * time.Second, Needs: needs{adapter.Exiting, makesFirstCalls}, Run: exitWithoutClose,
			Checks: []Check{{ID: "lifecycle.program-ends.open", Verify: processEnds}},
		},
	}
}

func closeAndExit(e *harness.Env) {
	startClosable(e).closeClients()

	e.Mark(endOfProgram)
	e.Process().Exit(endOfProgram, adapter.Command{}, exitTime)
}

func exitWithoutClose(e *harness.Env) {
	w := startWorkload(e)

	// A task that still has work can end in another way than a task that waits.
	w.change(firstChange)
	if e.Has(listensToAny) {
		e.AwaitPass(deliveryTime, hearsBoth(firstChange))
	}
	e.Sleep(settlingTime)
	awaitAnswers(e)

	e.Mark(endOfProgram)
	e.Process().Exit(endOfProgram, adapter.Command{ClientsOpen: true}, exitTime)
}

func closesReturn(t *trace.Trace) trace.Result {
	if failed := trace.First(t.Calls, func(c *trace.Call) bool { return c.Command.Op == adapter.OpClose && !c.Succeeded() }); failed != nil {
		return callFailed(failed)
	}
	return trace.Pass("the clients were closed")
}

func processEnds(t *trace.Trace) trace.Result {
	call := t.Call(endOfProgram)
	switch {
	case call == nil:
		return notReached(endOfProgram)
	case !call.Succeeded():
		return callFailed(call)
	}

	deadline := t.After(call.At, "the "+endOfProgram)
	if end := t.Mark(harness.Exited); end != nil {
		return deadline.Met(end.At, "the process ended").With(call, end)
	}
	return deadline.Missed("the process still ran").With(call)
}

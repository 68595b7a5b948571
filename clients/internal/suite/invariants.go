package suite

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// invariants are the rules that hold in every scenario. Their ids lack the variant.
var invariants = []Check{
	{ID: "invariants.pushes-answered", Needs: needs{adapter.GRPC}, Verify: answersPushes},
	{ID: "invariants.value-stays", Verify: valuesStay},
}

// Invariants returns the checks of the rules that hold everywhere, for the recording of this scenario. The catalogue leaves out those
// for which the scenario has nothing to look at.
func (s Scenario) Invariants() []Check {
	checks := slices.Clone(invariants)
	for i := range checks {
		checks[i].ID += "." + strings.ReplaceAll(s.ID, ".", "-")
	}
	return checks
}

// pushTime is the limit for the answer to a push at any moment, also while the client starts.
const pushTime = 2 * answerTime

// awaitAnswers makes the last pushes count too. It ends each scenario, and comes before a close or an exit that follows a push closely.
func awaitAnswers(e *harness.Env) {
	e.Await(pushTime, func(t *trace.Trace) bool {
		return !slices.ContainsFunc(pushesIn(t), func(p observedPush) bool { return !p.Answered && p.until == t.End })
	})
}

// observedPush is a push over gRPC, with the time up to which nothing kept the client from answering it.
type observedPush struct {
	*trace.Event
	until time.Duration
}

// pushesIn returns the pushes that a server of the line sends by itself, and that need an answer.
func pushesIn(t *trace.Trace) (pushes []observedPush) {
	end := t.End
	if last := trace.First(t.Calls, func(c *trace.Call) bool { return c.Command.Op == adapter.OpClose || c.Command.Op == adapter.OpExit }); last != nil {
		end = last.At
	}

	sent := trace.Filter(t.Wire, func(e *trace.Event) bool {
		return e.IsPush() && e.Protocol == refserver.GRPC && !e.Injected && !e.IsPush("SetupAckRequest", connectReset)
	})
	for _, c := range t.Connections() {
		until := min(end, undisturbedUntil(t, c))
		for _, push := range sent {
			if c.Owns(push) && push.At <= until {
				pushes = append(pushes, observedPush{push, until})
			}
		}
	}
	return pushes
}

// undisturbedUntil returns the time at which a connection has ended, or a fault has hit it.
func undisturbedUntil(t *trace.Trace, c *trace.Connection) time.Duration {
	until := t.End
	if c.End != nil {
		until = c.End.At
	}

	if fault := trace.First(t.Faults, func(f *trace.Fault) bool { return f.Affects(c.SetUp) && f.Until() > c.SetUp.At }); fault != nil {
		until = min(until, fault.At)
	}
	return until
}

func answersPushes(t *trace.Trace) trace.Result {
	var answered int
	for _, push := range pushesIn(t) {
		// A fault can hold up an answer that was sent in time.
		hadTime := push.At+t.Limit <= push.until

		result := acknowledged(t, push.Event, push.until)
		if result.Failed() && (hadTime || !push.OK()) {
			return result
		}
		if push.OK() {
			answered++
		}
	}

	if answered == 0 {
		return trace.NotApplicable("the recording has no push that the client had time to answer")
	}
	return trace.Pass("the client answered each push for which it had time, %d in all", answered)
}

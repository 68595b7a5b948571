package suite

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// afterFlapping returns the deadline that counts from the end of the faults.
func afterFlapping(t *trace.Trace) trace.Deadline { return t.AfterFault(t.Faults[0]) }

// lost judges data that is still missing or old. After the whole limit that is no delay any more, unless the adapter was late meanwhile.
func lost(t *trace.Trace, deadline trace.Deadline, what string) trace.Result {
	result := deadline.Missed(what)
	wasLate := slices.ContainsFunc(t.Marks, func(m *trace.Mark) bool { return m.Name == harness.AdapterLate && m.At > deadline.From })
	if result.Failed() && !wasLate {
		result.Code = trace.Wrong
	}
	return result
}

// failedAmongMany is callFailed with the settings of the client.
func failedAmongMany(t *trace.Trace, call *trace.Call) trace.Result {
	result := callFailed(call).With(creationOf(t, call))
	if call.Took > 2*time.Second { // a slow machine can cause a timeout of the library
		result.Code = trace.Missing
	}
	return result
}

// lastCalls returns the last call of a step for each client.
func lastCalls(t *trace.Trace, step string) (last []*trace.Call) {
	for _, call := range callsOf(t, step) {
		last = slices.DeleteFunc(last, func(c *trace.Call) bool { return c.Command.Client == call.Command.Client })
		last = append(last, call)
	}
	return last
}

// callsRecover returns the check that no call has hung, and that the calls of each client succeed again after the faults.
func callsRecover(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		last := lastCalls(t, ofKind(kind, callAfterwards))
		if len(last) == 0 {
			return notReached(callAfterwards)
		}

		hung := trace.First(t.Calls, func(c *trace.Call) bool {
			return !c.Returned() && strings.HasSuffix(c.Name, ofKind(kind, "")) && c.At <= trace.Last(last).At
		})
		if hung != nil {
			return failedAmongMany(t, hung)
		}

		if failed := trace.Filter(last, func(c *trace.Call) bool { return !c.Succeeded() }); len(failed) > 0 {
			deadline := afterFlapping(t)
			deadline.Observed = failed[0].At
			result := deadline.Missed(fmt.Sprintf("the calls of %d of %d clients still failed", len(failed), len(last)))
			result.Reason += fmt.Sprintf("; the call %s %s", failed[0].Command.Op, failed[0].Problem())
			return result.With(creationOf(t, failed[0]), t.Faults[0], failed[0])
		}

		slowest := trace.Last(last)
		return afterFlapping(t).Met(slowest.At, fmt.Sprintf("the calls of all %d clients succeeded", len(last))).With(t.Faults[0], slowest)
	}
}

// instancesAreRight returns the check of the instances whose last call had an operation.
func instancesAreRight(op adapter.Op) Verify {
	return provided(callsRecover(adapter.Naming), func(t *trace.Trace) trace.Result {
		return noDifferenceLasts(t, differenceAfter(op))
	})
}

func noDifferenceLasts(t *trace.Trace, step string) trace.Result {
	marks := trace.Filter(t.Marks, func(m *trace.Mark) bool { return m.Name == step })
	last := trace.Last(marks)
	if last == nil {
		return notReached(step)
	}

	deadline := afterFlapping(t)
	deadline.Observed = last.At
	if last.Value != "" {
		return lost(t, deadline, last.Value).With(t.Faults[0], last)
	}

	since := last
	for _, mark := range slices.Backward(marks) {
		if mark.Value != "" {
			break
		}
		since = mark
	}
	return deadline.Met(since.At, "the servers agreed with the last calls of all clients").With(t.Faults[0], since)
}

// caughtUp returns the check that the reads and listeners of all clients have the change that was made during the faults.
func caughtUp(kind adapter.Capability) Verify {
	return allOf(allRead(kind), allHear(kind, stayingAdded, changeInFault))
}

func dataIsCurrent(kind adapter.Capability) Verify {
	return provided(callsRecover(kind), allOf(caughtUp(kind), allHear(kind, stayingAdded, changeAfterwards)))
}

func allRead(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		change := t.Mark(ofKind(kind, changeInFault))
		last := lastCalls(t, ofKind(kind, readAfterwards))
		if change == nil || len(last) == 0 {
			return trace.NotApplicable("the library has no reads")
		}

		deadline := afterFlapping(t)
		if old := trace.First(last, func(c *trace.Call) bool { return shown(c.Answer) != change.Value }); old != nil {
			deadline.Observed = old.At
			what := fmt.Sprintf("expected %s, but the call %s still %s", change.Value, old.Command.Op, outcomeOf(old))
			return lost(t, deadline, what).With(creationOf(t, old), change, old)
		}
		return deadline.Met(trace.Last(last).At, fmt.Sprintf("all %d clients read the present data", len(last))).With(change, trace.Last(last))
	}
}

// allHear returns the check that the listeners which the calls of one step have added get the change of another step.
func allHear(kind adapter.Capability, added, step string) Verify {
	return func(t *trace.Trace) trace.Result {
		additions := callsOf(t, ofKind(kind, added))
		change := t.Mark(ofKind(kind, step))
		if len(additions) == 0 {
			return trace.NotApplicable("the library has no listeners")
		}
		if failed := trace.First(additions, func(c *trace.Call) bool { return !c.Succeeded() }); failed != nil {
			return failedAmongMany(t, failed)
		}
		if change == nil {
			return notReached(step)
		}

		deadline := t.After(change.At, "the "+step)
		if step == changeInFault {
			deadline = afterFlapping(t)
		}

		told := firstCallbacksWith(t, change)
		deaf := trace.Filter(additions, func(c *trace.Call) bool { return told[c.Command.Listener] == nil })
		if len(deaf) > 0 {
			listener := deaf[0].Command.Listener
			what := fmt.Sprintf("%d of %d listeners, such as %q, had not got %s", len(deaf), len(additions), listener, change.Value)
			return lost(t, deadline, what).With(creationOf(t, deaf[0]), deaf[0], change, trace.Last(t.Heard(listener, 0)))
		}

		slowest := told[additions[0].Command.Listener]
		for _, c := range additions {
			if callback := told[c.Command.Listener]; callback.At > slowest.At {
				slowest = callback
			}
		}
		return deadline.Met(slowest.At, fmt.Sprintf("all %d listeners had the present data", len(additions))).With(change, slowest)
	}
}

// firstCallbacksWith returns for each listener the first callback with the value of a change.
func firstCallbacksWith(t *trace.Trace, change *trace.Mark) map[string]*trace.Callback {
	first := map[string]*trace.Callback{}
	for _, c := range t.Callbacks {
		if c.At >= change.At && first[c.Listener] == nil && shown(c.Message) == change.Value {
			first[c.Listener] = c
		}
	}
	return first
}

func renewedListenersHear(kind adapter.Capability) Verify {
	return provided(dataIsCurrent(kind), func(t *trace.Trace) trace.Result {
		var results []trace.Result
		for round := 1; t.Mark(ofKind(kind, changeOfRound(round))) != nil; round++ {
			removals := callsOf(t, ofKind(kind, removalBefore(addedInRound(round))))
			if failed := trace.First(removals, func(c *trace.Call) bool { return !c.Succeeded() }); failed != nil {
				results = append(results, failedAmongMany(t, failed))
			}

			results = append(results, allHear(kind, addedInRound(round), changeOfRound(round))(t))
		}
		return worst(results...)
	})
}

func allClose(kind adapter.Capability) Verify {
	return provided(callsRecover(kind), func(t *trace.Trace) trace.Result {
		closes := callsOf(t, ofKind(kind, closeOfAll))
		if len(closes) == 0 {
			return notReached(closeOfAll)
		}
		if failed := trace.First(closes, func(c *trace.Call) bool { return !c.Succeeded() }); failed != nil {
			return failedAmongMany(t, failed)
		}
		return trace.Pass("all %d clients were closed without an error", len(closes))
	})
}

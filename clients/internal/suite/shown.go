package suite

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file has the checks of what a library shows to its application. A scenario writes the expected list or content into a mark,
// as a text, and checks compare that with the same text for a callback or the result of a call.

// noData is the text for an empty list, and for a configuration that does not exist.
const noData = "nothing"

// shown returns the list or content in a message as a text.
func shown(m adapter.Message) string {
	if m.Content != "" {
		return shownContent(m.Content)
	}
	if len(m.Counts) > 0 {
		return strings.Join(slices.Sorted(maps.Keys(m.Counts)), ", ")
	}
	return shownList(m.Instances...)
}

func shownContent(content string) string { return strconv.Quote(content) }

// shownList names the instances in the order of their addresses, each with the fields that differ from the defaults.
func shownList(instances ...adapter.Instance) string {
	var all []string
	for _, i := range instances {
		text := i.Address()
		if i.Cluster != "" && i.Cluster != api.DefaultCluster {
			text += " in " + i.Cluster
		}
		if i.Weight != 1 {
			text += fmt.Sprintf(" weight %g", i.Weight)
		}
		if !i.Healthy {
			text += " unhealthy"
		}
		for _, key := range slices.Sorted(maps.Keys(i.Metadata)) {
			text += fmt.Sprintf(" %s=%s", key, i.Metadata[key])
		}
		all = append(all, text)
	}
	if len(all) == 0 {
		return noData
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

// outcomeOf says what a read has done, in words that follow "the call".
func outcomeOf(call *trace.Call) string {
	if !call.Succeeded() {
		return call.Problem()
	}
	return "returned " + shown(call.Answer)
}

func notReached(step string) trace.Result {
	return trace.NotExercised("the scenario did not get to the step %q", step)
}

// expectCallback notes that a listener is to get a value because of the next step.
func expectCallback(e *harness.Env, listener, step, value string) {
	e.Mark(listenerStep(listener, step), value)
}

func listenerStep(listener, step string) string {
	return fmt.Sprintf("%s for the listener %q", step, listener)
}

// isTold returns a check that listeners get what expectCallback has noted for a step.
func isTold(step string, listeners ...string) Verify {
	return func(t *trace.Trace) trace.Result {
		var results []trace.Result
		for _, listener := range listeners {
			results = append(results, callbackFor(t, listener, step))
		}
		return worst(results...)
	}
}

func callbackFor(t *trace.Trace, listener, step string) trace.Result {
	mark := t.Mark(listenerStep(listener, step))
	if mark == nil {
		return notReached(step)
	}
	deadline := t.After(mark.At, "the "+step)
	heard := t.Heard(listener, mark.At)
	if right := trace.First(heard, func(c *trace.Callback) bool { return shown(c.Message) == mark.Value }); right != nil {
		return deadline.Met(right.At, fmt.Sprintf("the listener %q got %s", listener, mark.Value)).With(mark, right)
	}
	if last := trace.Last(heard); last != nil {
		return deadline.Missed(fmt.Sprintf("the listener %q had %s in place of %s", listener, shown(last.Message), mark.Value)).With(mark, last)
	}
	if mark.Value == noData {
		return deadline.Missed(fmt.Sprintf("the listener %q had not been told that nothing is left", listener)).With(mark, t.Listening(listener))
	}
	return deadline.Missed(fmt.Sprintf("the listener %q had not been called with %s", listener, mark.Value)).With(mark, t.Listening(listener))
}

// isNotTold returns a check that a listener is not called from a mark on. What names the mark, in words that follow "after".
func isNotTold(mark, listener, what string) Verify {
	return func(t *trace.Trace) trace.Result {
		from := t.Mark(mark)
		if from == nil {
			return notReached(mark)
		}
		if heard := t.Heard(listener, from.At); len(heard) > 0 {
			return trace.Fail(trace.Unexpected, "the listener %q was called with %s after %s", listener, shown(heard[0].Message), what).
				With(from, heard[0])
		}
		return trace.Pass("the listener was not called after %s", what)
	}
}

// readOnce makes a call that is to return a value; see returnsAtOnce.
func readOnce(e *harness.Env, client *harness.Client, step, value string, command adapter.Command) {
	e.Mark(step, value)
	client.Call(step, command)
}

// returnsAtOnce returns a check that the first call of each step has returned the value of its mark.
func returnsAtOnce(steps ...string) Verify {
	return func(t *trace.Trace) trace.Result {
		var results []trace.Result
		for _, step := range steps {
			results = append(results, firstRead(t, step))
		}
		return worst(results...)
	}
}

func firstRead(t *trace.Trace, step string) trace.Result {
	mark := t.Mark(step)
	call := t.Call(step)
	switch {
	case mark == nil || call == nil:
		return notReached(step)
	case !call.Returned():
		return callFailed(call)
	case !call.Succeeded() || shown(call.Answer) != mark.Value:
		return trace.Fail(trace.Wrong, "expected %s from the %s, but the call %s", mark.Value, step, outcomeOf(call)).With(mark, call)
	}
	return trace.Pass("the %s returned %s", step, mark.Value)
}

// attempt is a call that a scenario repeats until a check passes.
type attempt struct {
	step    string
	client  *harness.Client
	command adapter.Command
	until   Verify
}

// reading returns the attempt to read a value; see returnsInTime.
func reading(e *harness.Env, client *harness.Client, step, value string, command adapter.Command) attempt {
	e.Mark(step, value)
	return attempt{step: step, client: client, command: command, until: returnsInTime(step, "")}
}

// keepTrying makes each call once a second until its check passes. The last round begins when the limit is over.
func keepTrying(e *harness.Env, limit time.Duration, attempts ...attempt) {
	attempts = slices.DeleteFunc(attempts, func(a attempt) bool { return !a.client.Can(a.command) })
	for end := e.Now() + limit; ; e.Sleep(time.Second) {
		isLast := e.Now() > end
		for _, a := range attempts {
			a.client.Call(a.step, a.command)
		}
		attempts = slices.DeleteFunc(attempts, func(a attempt) bool {
			return e.Holds(func(t *trace.Trace) bool { return a.until(t).Passed() })
		})
		if len(attempts) == 0 || isLast {
			return
		}
	}
}

// holdingTime is how long a scenario repeats a read that is right. The timers with which clients renew their data are shorter.
const holdingTime = 12 * time.Second

// repeatedStep begins the steps of those reads.
const repeatedStep = "repeated "

// keepReading is keepTrying for reads. It goes on with those that have become right, so that valuesStay sees whether they remain so.
func keepReading(e *harness.Env, reads ...attempt) {
	keepTrying(e, deliveryTime, slices.Clone(reads)...)

	reads = slices.DeleteFunc(reads, func(a attempt) bool {
		return !e.Holds(func(t *trace.Trace) bool { return a.until(t).Passed() })
	})
	for end := e.Now() + holdingTime; len(reads) > 0 && e.Now() < end; {
		e.Sleep(time.Second)
		for _, a := range reads {
			a.client.Call(repeatedStep+a.step, a.command)
		}
	}
}

// creationOf returns the call that has created the client of another call, with its settings.
func creationOf(t *trace.Trace, call *trace.Call) *trace.Call {
	return trace.First(t.Calls, func(c *trace.Call) bool { return c.Command.Client == call.Command.Client })
}

// namespaceOf returns the namespace of the client of a call, as items have it.
func namespaceOf(t *trace.Trace, call *trace.Call) string {
	if namespace := creationOf(t, call).Command.Namespace; namespace != api.DefaultNamespace {
		return namespace
	}
	return ""
}

func callsOf(t *trace.Trace, step string) []*trace.Call {
	return trace.Filter(t.Calls, func(c *trace.Call) bool { return c.Name == step })
}

// returnsInTime returns a check that some call of a step has returned the value of its mark. Since names the mark, in words that follow
// "after".
func returnsInTime(step, since string) Verify {
	return func(t *trace.Trace) trace.Result {
		mark := t.Mark(step)
		calls := callsOf(t, step)
		if mark == nil || len(calls) == 0 {
			return notReached(step)
		}
		deadline := t.After(mark.At, since)
		if right := trace.First(calls, func(c *trace.Call) bool { return c.Succeeded() && shown(c.Answer) == mark.Value }); right != nil {
			return deadline.Met(right.At, fmt.Sprintf("the call %s returned %s", right.Command.Op, mark.Value)).With(mark, right)
		}
		last := trace.Last(calls)
		deadline.Observed = last.At + last.Took
		return deadline.Missed(fmt.Sprintf("expected %s, but the call %s still %s", mark.Value, last.Command.Op, outcomeOf(last))).
			With(mark, last)
	}
}

// ifCalled returns a check that applies only if the library has the call of a step.
func ifCalled(step string, check Verify) Verify {
	return func(t *trace.Trace) trace.Result {
		if t.Mark(step) != nil && t.Call(step) == nil {
			return trace.NotApplicable("the library has no call for the %s", step)
		}
		return check(t)
	}
}

// ifListening returns a check that applies only if the library has added a listener.
func ifListening(listener string, check Verify) Verify {
	return func(t *trace.Trace) trace.Result {
		if !slices.ContainsFunc(t.Calls, func(c *trace.Call) bool { return c.Command.Listener == listener }) {
			return trace.NotApplicable("the library has no listeners")
		}
		return check(t)
	}
}

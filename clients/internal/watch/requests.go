package watch

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the checks of the requests that an application sends.

// usesServedAPI permits a client to try one version of the API, and then another one.
func usesServedAPI(t *trace.Trace) trace.Result {
	type deed struct {
		verb trace.Verb
		item trace.Item
	}
	isServed := map[deed]bool{}
	for _, e := range t.Wire {
		for _, a := range e.Actions {
			key := deed{a.Verb, a.Item}
			isServed[key] = isServed[key] || a.Effect != refserver.EffectUnserved
		}
	}
	if len(isServed) == 0 {
		return notExercised("the application has sent no request for a service or a configuration")
	}

	for _, e := range t.Wire {
		if slices.ContainsFunc(e.Actions, func(a trace.Action) bool { return !isServed[deed{a.Verb, a.Item}] }) {
			a := e.Actions[0]
			return trace.Fail(trace.Wrong, "%s for %s cannot work: %s", e.Operation, a.Item.Subject(), a.Reason).With(e)
		}
	}
	return trace.Pass("the line has the API of each request")
}

// pausesBetweenRequests leaves the answers to injected errors to the checks of the faults.
func pausesBetweenRequests(t *trace.Trace) trace.Result {
	// A start can have a burst of equal requests, but a loop lasts.
	const shortestPause, shortestLoop = 60 * time.Millisecond, 5 * time.Second

	requests := trace.Filter(t.Wire, func(e *trace.Event) bool { return len(e.Actions) > 0 && !e.Injected })
	if len(requests) == 0 {
		return notExercised("the application has sent no request for a service or a configuration")
	}

	for _, loop := range trace.BusyLoops(requests, shortestPause) {
		length := loop.Last.At - loop.First.At
		if length < shortestLoop {
			continue
		}

		result := trace.Fail(trace.TooOften, "in a busy loop of %s, the application %s", reports.Duration(length), loop)
		if loop.First.Actions[0].Item.Kind == trace.Listener {
			result.Reason += `. A server answers a poll at once if its checksum or its namespace is not that of the read; ` +
				`before 3.0, "public" is not the default namespace`
		}
		return result.With(loop.First, loop.Last)
	}
	return trace.Pass("none of its %s was part of a busy loop", count(len(requests), "request"))
}

package watch

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// viewOf returns the trace as the checks of a step read it: up to the end of that step, and with only what the application means
// to keep. It returns nil if the step has not begun.
//
// The checks were written for a client that keeps what it is told. An application may change its mind, which is no defect.
func viewOf(t *trace.Trace, s *step) *trace.Trace {
	start := t.Mark(stepMark + s.name)
	if start == nil {
		return nil
	}
	end := t.End
	for _, m := range t.Marks {
		isEnd := strings.HasPrefix(m.Name, stepMark) || slices.Contains([]string{overMark, shutdownMark, endedMark}, m.Name)
		if isEnd && m.At > start.At {
			end = min(end, m.At)
		}
	}

	seen := upTo(t, end)
	if s == startStep { // only the later steps must not be blamed for a loss at the start
		seen.Marks = nil
	}
	return &trace.Trace{
		Wire:   intended(seen),
		Faults: seen.Faults,
		Marks:  t.Marks,
		End:    end,
		Limit:  t.Limit,
	}
}

// upTo returns what the servers had seen at a time.
func upTo(t *trace.Trace, end time.Duration) *trace.Trace {
	faults := trace.Filter(t.Faults, func(f *trace.Fault) bool { return f.At < end })
	return &trace.Trace{Wire: t.Between(0, end), Faults: faults, Marks: t.Marks, End: end}
}

// holdings returns what the application has on the servers now, of some kinds or of all.
func holdings(t *trace.Trace, kinds ...trace.ItemKind) []*trace.Holding {
	view := trace.Trace{Wire: intended(t), Faults: t.Faults, End: t.End}
	return view.Lost(&trace.Fault{Entry: trace.Entry{At: t.End}}, kinds...)
}

// intended returns the events without the actions on items that the application does not keep or has lost by itself, and with steady instances.
func intended(t *trace.Trace) []*trace.Event {
	dropped := notKept(t.Wire)
	for item := range dropped {
		dropped[item] = dropped[item] || isWrittenOff(t, item)
	}

	first := firstInstances{}
	hasListings := t.Mark(listedMark+atStart) != nil
	events := slices.Clone(t.Wire)
	for i, e := range events {
		if len(e.Actions) == 0 {
			continue
		}
		changed := *e
		changed.Actions = nil
		for _, a := range e.Actions {
			if !dropped[a.Item] {
				changed.Actions = append(changed.Actions, first.steady(a, hasListings))
			}
		}
		events[i] = &changed
	}
	return events
}

// pollingSpan is how long a service must be listed again and again to count as polled. Applications often list one twice as they start.
const pollingSpan = 5 * time.Second

// notKept says for each item whether the application has withdrawn it, or has listed it over HTTP without polling it.
func notKept(wire []*trace.Event) map[trace.Item]bool {
	dropped := map[trace.Item]bool{}
	firstSeen := map[trace.Item]time.Duration{}
	for _, e := range wire {
		for _, a := range e.Actions {
			first, isKnown := firstSeen[a.Item]
			if !isKnown {
				firstSeen[a.Item] = e.At
				dropped[a.Item] = false
			}
			isList := a.Verb == trace.Read && a.Item.Kind == trace.Subscription && e.Protocol == refserver.HTTP
			switch {
			case a.Verb == trace.Withdraw, isList && !isKnown:
				dropped[a.Item] = true
			case a.Verb == trace.Add, isList && e.At-first >= pollingSpan:
				dropped[a.Item] = false
			}
		}
	}
	return dropped
}

// firstInstances has the first description of each instance.
type firstInstances map[trace.Item]adapter.Instance

// steady keeps the checks of the traffic from comparing the properties of an instance, because the listings show what consumers get.
// In the logs of 0.5.0, which have no listings, only the values of the metadata stay the same, because frameworks update timestamps.
func (all firstInstances) steady(a trace.Action, hasListings bool) trace.Action {
	if a.Instance == nil {
		return a
	}
	first, isKnown := all[a.Item]
	if !isKnown {
		first = *a.Instance
		all[a.Item] = first
	}

	instance := first
	instance.Ephemeral = a.Instance.Ephemeral // it decides whether a fault takes the instance
	if !hasListings {
		instance = *a.Instance
		instance.Metadata = map[string]string{}
		for key, value := range a.Instance.Metadata {
			instance.Metadata[key] = cmp.Or(first.Metadata[key], value)
		}
	}

	a.Instance = &instance
	return a
}

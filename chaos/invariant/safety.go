package invariant

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The invariants in this file hold at all times, also during faults.

// emptyList finds a node that lists no instance of a service. It looks only until the second fault, because the first one can move
// all clients to the same node. The lists of nodes that have just started come last.
func emptyList(e examination) (afterStart *Result) {
	until := history.Never
	for i, f := range e.Faults {
		leavesMajority := isMajority(e.Nodes-len(f.Nodes), e.Nodes)
		if i > 0 || !leavesMajority {
			until = min(until, f.Start)
		}
	}
	for _, a := range e.Anomalies {
		if a.Symptom != history.Missing {
			continue
		}
		for _, o := range a.Operations {
			isEmptyList := e.concerns(o.Entry) && isOfNode(o.Entry) && len(o.Items) == 0
			if !isEmptyList || o.End >= until {
				continue
			}
			result := violation("empty", []*reports.Event{o.Write.Event, o.Answer}, "%s: the list of %s was empty at %s (%s)",
				o.Name, o.Actor(), reports.Duration(o.Start), e.Phase(o.End))
			if !e.restarted(o.Node, o.Start, o.End) {
				return result
			}
			result.Code = EmptyAfterStart
			afterStart = cmp.Or(afterStart, result)
		}
	}
	return afterStart
}

// actorOnSubject identifies the reads of one subject by one node or client.
type actorOnSubject struct{ actor, subject string }

// writtenValue is a value of a key of a subject.
type writtenValue struct{ subject, key, value string }

// writePeriod lasts from the start of the first write of a value until its last write has taken effect.
type writePeriod struct{ start, done time.Duration }

func writePeriods(writes []history.Entry) map[writtenValue]writePeriod {
	periods := map[writtenValue]writePeriod{}
	for _, w := range writes {
		value := writtenValue{w.Name, w.Key, w.Value}
		period, repeated := periods[value]
		if !repeated {
			period.start = w.Start
		}
		period.done = max(period.done, w.Done)
		periods[value] = period
	}
	return periods
}

// rollback finds a read whose value was written before the value of the read before it.
func rollback(e examination) *Result {
	periods := writePeriods(e.Writes)
	lastRead := map[actorOnSubject]history.Entry{}
	for _, r := range e.Reads {
		if !e.concerns(r) || !isOfNode(r) || r.Outcome != history.OK {
			continue
		}
		reader := actorOnSubject{r.Actor(), r.Name}
		previous, found := lastRead[reader]
		lastRead[reader] = r
		// A node that replays its log goes through old values again.
		if !found || e.restarted(r.Node, previous.Start, r.End) {
			continue
		}
		for key, value := range r.Items {
			previousValue := previous.Items[key]
			period, wasWritten := periods[writtenValue{r.Name, key, value}]
			previousPeriod := periods[writtenValue{r.Name, key, previousValue}]
			// If the periods overlap, the writes can have taken effect in either order.
			if wasWritten && period.done < previousPeriod.start {
				return violation("rollback", []*reports.Event{previous.Answer, r.Event}, "%s: %s went back from %q to %q at %s (%s)",
					r.Name, r.Actor(), previousValue, value, reports.Duration(r.Start), e.Phase(r.End))
			}
		}
	}
	return nil
}

// restarted reports whether a node was down in a period, or may still have replayed its log.
func (e examination) restarted(node int, from, to time.Duration) bool {
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		return f.Kind.EndsNodes() && f.Has(node) && f.Start <= to && from <= f.End+e.Recovery
	})
}

// secondLeader finds two reads that name different leaders for a term. It looks only until a node loses its data, because the node
// then forgets its votes.
func secondLeader(e examination) *Result {
	firstReadOfTerm := map[string]history.Entry{}
	for _, r := range e.Reads {
		if !e.concerns(r) || e.dataWasErasedBy(r.End) {
			continue
		}
		for _, term := range slices.Sorted(maps.Keys(r.Items)) {
			first, known := firstReadOfTerm[term]
			if !known {
				firstReadOfTerm[term] = r
			} else if first.Items[term] != r.Items[term] {
				return violation("two-leaders", []*reports.Event{first.Answer, r.Answer}, "%s: %s names the leader %s, %s names %s",
					term, first.Actor(), first.Items[term], r.Actor(), r.Items[term])
			}
		}
	}
	return nil
}

func (e examination) dataWasErasedBy(t time.Duration) bool {
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.Kind == cluster.Erase && f.Start <= t })
}

// notificationLoop finds a listener that has to listen again more than once a second, although its configuration never changes.
func notificationLoop(e examination) *Result {
	const rounds = 15
	startsByListener := map[actorOnSubject][]time.Duration{}
	for _, r := range e.Reads {
		if !e.concerns(r) {
			continue
		}
		listener := actorOnSubject{r.Client, r.Name}
		starts := startsByListener[listener]
		if len(starts) >= rounds && r.Start-starts[len(starts)-rounds] < rounds*time.Second {
			return violation("loop", []*reports.Event{r.Event}, "%s: %s was told of a change %d times in a row until %s (%s), but there was none",
				r.Name, r.Client, rounds, reports.Duration(r.Start), e.Phase(r.End))
		}
		startsByListener[listener] = append(starts, r.Start)
	}
	return nil
}

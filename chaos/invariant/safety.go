package invariant

import (
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The invariants in this file hold at all times, also during faults.

// emptyList looks only until the second fault, because the first one can move all clients to the same node.
func emptyList(e examination) *Result {
	until := history.Never
	for i, f := range e.Faults {
		if i > 0 || 2*len(f.Nodes) >= e.Nodes {
			until = min(until, f.Start)
		}
	}
	for _, a := range e.Anomalies {
		for _, o := range a.Operations {
			if a.Symptom == history.Missing && o.Client == "" && e.concerns(o.Entry) && len(o.Items) == 0 && o.End < until {
				return violation("empty", []*reports.Event{o.Write.Event, o.Answer}, "%s: the list of %s was empty at %s (%s)",
					o.Name, o.Actor(), reports.Duration(o.Start), e.Phase(o.End))
			}
		}
	}
	return nil
}

// rollback finds a read whose value was written before the value of the read before it.
func rollback(e examination) *Result {
	type value struct{ subject, key, value string }
	type period struct{ start, done time.Duration }
	written := map[value]period{}
	for _, w := range e.Writes {
		v := value{w.Name, w.Key, w.Value}
		p, repeated := written[v]
		if !repeated {
			p.start = w.Start
		}
		written[v] = period{p.start, max(p.done, w.Done)}
	}
	last := map[[2]string]history.Entry{}
	for _, r := range e.Reads {
		if !e.concerns(r) || r.Client != "" || r.Outcome != history.OK {
			continue
		}
		reader := [2]string{r.Actor(), r.Name}
		before, found := last[reader]
		last[reader] = r
		if !found || e.restarted(r.Node, before.Start, r.End) {
			continue
		}
		for key, now := range r.Items {
			if p, known := written[value{r.Name, key, now}]; known && p.done < written[value{r.Name, key, before.Items[key]}].start {
				return violation("rollback", []*reports.Event{before.Answer, r.Event}, "%s: %s went back from %q to %q at %s (%s)",
					r.Name, r.Actor(), before.Items[key], now, reports.Duration(r.Start), e.Phase(r.End))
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

// writeWithoutMajority does not look at configurations, because a database that the nodes share needs no majority. The member list
// must confirm the fault, because the command of a user may act late, and a supervisor may start nodes early.
func writeWithoutMajority(e examination) *Result {
	result := &Result{Verdict: reports.Inapplicable, Code: "no-data", Reason: "no node was seen without a majority"}
	for _, f := range e.Faults {
		cuts := f.Kind == cluster.Partition && f.Port == "" && !f.OneWay
		for _, w := range e.Writes {
			reachable := e.Nodes - len(f.Nodes)
			if f.Has(w.Node) {
				reachable = len(f.Nodes)
			}
			separated := cuts || f.StopsNodes() && !f.Has(w.Node)
			if !separated || 2*reachable > e.Nodes || !e.concerns(w) || w.Value == history.Absent || !f.Covers(w) || !e.wasAlone(w) {
				continue
			}
			if result = nil; w.Outcome == history.OK {
				return violation("no-majority", []*reports.Event{w.Event}, "%s acknowledged a write at %s, during the %s",
					history.NodeName(w.Node), reports.Duration(w.Start), f)
			}
		}
	}
	return result
}

// wasAlone reports whether the node of a write itself saw no majority of the members as UP, before and after the write.
func (e examination) wasAlone(w history.Entry) bool {
	down := 0
	for _, a := range e.Anomalies {
		first := a.First()
		last := a.Operations[len(a.Operations)-1]
		if first.Kind == history.Members && a.Symptom == history.Missing && first.Node == w.Node && first.End <= w.Start && w.End <= last.Start {
			down++
		}
	}
	return 2*down >= e.Nodes
}

// secondLeader looks only until a node loses its data, because it then forgets its votes.
func secondLeader(e examination) *Result {
	first := map[string]history.Entry{}
	for _, r := range e.Reads {
		if !e.concerns(r) || slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.Kind == cluster.Erase && f.Start <= r.End }) {
			continue
		}
		for _, term := range slices.Sorted(maps.Keys(r.Items)) {
			if other, known := first[term]; !known {
				first[term] = r
			} else if other.Items[term] != r.Items[term] {
				return violation("two-leaders", []*reports.Event{other.Answer, r.Answer}, "%s: %s names the leader %s, %s names %s",
					term, other.Actor(), other.Items[term], r.Actor(), r.Items[term])
			}
		}
	}
	return nil
}

// notificationLoop finds a listener that has to listen again more than once a second, although its configuration never changes.
func notificationLoop(e examination) *Result {
	const rounds = 15
	earlier := map[[2]string][]time.Duration{}
	for _, r := range e.Reads {
		if !e.concerns(r) {
			continue
		}
		listener := [2]string{r.Client, r.Name}
		if times := earlier[listener]; len(times) >= rounds && r.Start-times[len(times)-rounds] < rounds*time.Second {
			return violation("loop", []*reports.Event{r.Event}, "%s: %s was told of a change %d times in a row until %s (%s), but there was none",
				r.Name, r.Client, rounds, reports.Duration(r.Start), e.Phase(r.End))
		}
		earlier[listener] = append(earlier[listener], r.Start)
	}
	return nil
}

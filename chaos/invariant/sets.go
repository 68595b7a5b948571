package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The reason codes for durable data that is wrong for good.
const (
	Lost              = "lost"
	Resurrected       = "resurrected"
	PresentButRefused = "present-although-refused"
)

// Set is the result for a subject whose keys nobody overwrites, as in the set test of Jepsen. An item counts as wrong if the last read
// of any node shows it so, beyond the limits.
type Set struct {
	history.Subject
	// Acknowledged and Deleted count the writes that have succeeded.
	Acknowledged, Deleted int
	// Wrong has the anomalies of the wrong items, by reason code and key.
	Wrong map[string]map[string][]history.Anomaly
}

// Sets returns the results of all sets in a history.
func (l Limits) Sets(h *history.History) (all []Set) {
	additions := map[item]history.Entry{}
	indexOf := func(s history.Subject) int {
		return slices.IndexFunc(all, func(set Set) bool { return set.Subject == s })
	}
	for _, w := range h.Writes {
		if !w.InSet {
			continue
		}
		if indexOf(w.Subject) < 0 {
			all = append(all, Set{Subject: w.Subject, Wrong: map[string]map[string][]history.Anomaly{Lost: {}, Resurrected: {}, PresentButRefused: {}}})
		}

		set := &all[indexOf(w.Subject)]
		if w.Value != history.Absent {
			additions[item{w.Name, w.Key}] = w
		}
		switch {
		case w.Outcome != history.OK:
		case w.Value == history.Absent:
			set.Deleted++
		default:
			set.Acknowledged++
		}
	}

	for _, a := range h.Anomalies {
		addition, isItem := additions[item{a.First().Name, a.Key}]
		if !isItem || !a.Lasting || !isOfNode(a.First().Entry) {
			continue
		}
		if code := l.codeInSet(h, a, addition); code != "" {
			wrong := all[indexOf(addition.Subject)].Wrong[code]
			wrong[a.Key] = append(wrong[a.Key], a)
		}
	}
	return all
}

// item is a key of a subject.
type item struct{ subject, key string }

// codeInSet returns how an item is wrong at the end, or "".
func (l Limits) codeInSet(h *history.History, a history.Anomaly, addition history.Entry) string {
	if a.Symptom == history.Changed && addition.Outcome == history.Refused {
		return PresentButRefused
	}

	_, exceeded := l.Exceeded(h, a)
	switch {
	case !exceeded:
		return ""
	case a.Symptom == history.NotRemoved:
		return Resurrected
	case a.Symptom == history.Missing, a.Symptom == history.Stale:
		return Lost
	}
	return ""
}

// String returns the counts.
func (s Set) String() string {
	return fmt.Sprintf("%d acknowledged, %d lost, %d come back after deletion, %d present although refused",
		s.Acknowledged, len(s.Wrong[Lost]), len(s.Wrong[Resurrected]), len(s.Wrong[PresentButRefused]))
}

// keepsDurableData is the rule for a kind of durable data. What is wrong for good comes first, so that a known delay hides no loss.
func keepsDurableData() rule {
	wrong := atNodes(history.Missing, history.Stale, history.NotRemoved)
	lost := func(e examination, a history.Anomaly) bool { return a.Lasting && atNodes(history.Missing)(e, a) }

	r := beyondLimits(wrong).after(beyondLimits(lost).find).after(wrongSet)
	r.keepsData = true
	return r
}

// wrongSet describes the first wrong item of a set. An acknowledged write is the better example, so a failed write comes last.
func wrongSet(e examination) (ofFailedWrite *Result) {
	for _, set := range e.Sets(e.History) {
		if !slices.Contains(e.kinds, set.Kind) {
			continue
		}

		for _, code := range []string{Lost, Resurrected, PresentButRefused} {
			for _, w := range e.Writes {
				anomalies := set.Wrong[code][w.Key]
				isDecisive := w.Name == set.Name && (w.Value == history.Absent) == (code == Resurrected)
				if !isDecisive || len(anomalies) == 0 {
					continue
				}

				result := e.describeItem(set, code, w, anomalies)
				if w.Outcome != history.Failed {
					return result
				}
				ofFailedWrite = cmp.Or(ofFailedWrite, result)
			}
		}
	}
	return ofFailedWrite
}

// describeItem says what was written, during which fault, and what each node has shown at the end.
func (e examination) describeItem(set Set, code string, w history.Entry, anomalies []history.Anomaly) *Result {
	did := "acknowledged"
	switch {
	case w.Outcome == history.Refused:
		did = "refused"
	case w.Outcome == history.Failed:
		did = "stored, although it reported an error,"
	case code == Resurrected:
		did = "acknowledged the deletion of"
	}

	var shown []string
	for node := range e.Nodes {
		last, wasRead := e.lastRead(set.Subject, node)
		switch {
		case !wasRead || last.Outcome != history.OK:
			shown = append(shown, history.NodeName(node)+" gave no answer")
		case last.Items[w.Key] == history.Absent:
			shown = append(shown, history.NodeName(node)+" lacked it")
		default:
			shown = append(shown, history.NodeName(node)+" had it")
		}
	}

	evidence := []*reports.Event{w.Event}
	for _, a := range anomalies {
		evidence = append(evidence, a.Operations[len(a.Operations)-1].Answer)
	}
	slices.SortStableFunc(evidence, bySent)
	result := violation(code, evidence, "%s: %s\n%s %s %s at %s (%s); at the end, %s", set.Name, set,
		history.NodeName(w.Node), did, w.Key, reports.Duration(w.Start), e.Phase(w.End), strings.Join(shown, ", "))

	// A node that lags behind cannot explain that not even the node of the write shows it.
	result.isTimeless = len(anomalies) == e.Nodes
	return result
}

func (e examination) lastRead(s history.Subject, node int) (history.Entry, bool) {
	for _, r := range slices.Backward(e.Reads) {
		if r.Subject == s && r.Node == node && isOfNode(r) {
			return r, true
		}
	}
	return history.Entry{}, false
}

// unreadSet finds a node that has not shown a set at the end.
func (e examination) unreadSet() *Result {
	for _, set := range e.Sets(e.History) {
		if !slices.Contains(e.kinds, set.Kind) {
			continue
		}

		for node := range e.Nodes {
			last, wasRead := e.lastRead(set.Subject, node)
			if wasRead && last.Outcome != history.OK && last.Start > e.stableSince(e.History, last)+e.Recovery {
				return unreadResult(last)
			}
		}
	}
	return nil
}

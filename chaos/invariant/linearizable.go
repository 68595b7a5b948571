package invariant

import (
	"cmp"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// register is the model of a configuration. A write without an old value is unconditional.
var register = porcupine.Model{
	Init: func() any { return history.Absent },
	Step: func(state, input, _ any) (bool, any) {
		w := input.(history.Entry)
		return w.Old == history.Absent || w.Old == state, w.Value
	},
}

// notLinearizable looks at the writes that were acknowledged or read later. Reads are not part of it, because nodes answer them
// from a cache. Neither are conflicts, because Nacos reports some failures of its storage as conflicts.
func notLinearizable(e examination) *Result {
	var writes []history.Entry
	for _, w := range e.Writes {
		if e.concerns(w) && w.Done != history.Never {
			writes = append(writes, w)
		}
	}
	if !slices.ContainsFunc(writes, func(w history.Entry) bool { return w.Old != history.Absent }) {
		return &Result{Verdict: reports.Inconclusive, Code: "not-exercised", Reason: "no compare-and-set has succeeded"}
	}
	if result := e.conflictIn(withoutLosers(writes)); result != nil {
		return result
	}
	result := e.conflictIn(writes)
	if result != nil && result.Verdict == reports.Fail {
		result.Code = LoserServed
	}
	return result
}

// withoutLosers returns the writes that have certainly changed what the servers store: the acknowledged ones, and the failed ones whose
// value one of these writes has replaced. The other failed ones were only read.
func withoutLosers(writes []history.Entry) []history.Entry {
	replaced := map[string]bool{}
	var kept []history.Entry
	for _, w := range slices.Backward(writes) { // a write comes after the one whose value it replaces
		if w.Outcome == history.OK || replaced[w.Value] {
			replaced[w.Old] = true
			kept = append(kept, w)
		}
	}
	slices.Reverse(kept)
	return kept
}

// conflictIn returns nil if the writes are linearizable.
func (e examination) conflictIn(writes []history.Entry) *Result {
	var operations []porcupine.Operation
	for _, w := range writes {
		operations = append(operations, porcupine.Operation{Input: w, Call: int64(w.Start), Return: int64(w.Done)})
	}
	verdict, info := porcupine.CheckOperationsVerbose(register, operations, time.Minute)
	switch verdict {
	case porcupine.Ok:
		return nil
	case porcupine.Unknown:
		return &Result{Verdict: reports.Inconclusive, Code: "undecided", Reason: "the search for an order of the writes took too long"}
	default:
		return e.describeConflict(writes[firstUnexplained(info)], writes)
	}
}

// firstUnexplained returns the index of the first write that the longest valid order leaves out.
func firstUnexplained(info porcupine.LinearizationInfo) int {
	var longest []int
	for _, order := range info.PartialLinearizations()[0] {
		// The orders come in no fixed sequence. A rule for ties makes the same history give the same report.
		winsTie := len(order) == len(longest) && slices.Compare(order, longest) < 0
		if len(order) > len(longest) || winsTie {
			longest = order
		}
	}
	index := 0
	for slices.Contains(longest, index) {
		index++
	}
	return index
}

// describeConflict returns the violation for a write that no order explains. Its evidence are all writes that replaced the same
// value.
func (e examination) describeConflict(w history.Entry, writes []history.Entry) *Result {
	var evidence []*reports.Event
	remark := ""
	for _, rival := range writes {
		if rival.Old != w.Old {
			continue
		}
		evidence = append(evidence, rival.Event)
		if rival.Outcome == history.OK {
			continue
		}
		// Only a read shows that a failed write has taken effect.
		if read, found := e.FirstRead(rival, e.concerns); found {
			evidence = append(evidence, read.Answer)
			remark = "; a node served the content of one that had failed"
		}
	}
	slices.SortStableFunc(evidence, bySent)
	return violation("not-linearizable", evidence, "no order explains the writes that replaced %q at %s (%s)%s",
		w.Old, reports.Duration(w.Start), e.Phase(w.End), remark)
}

func bySent(a, b *reports.Event) int { return cmp.Compare(a.Sent, b.Sent) }

package chaos

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file decides whether the control loses the same kind of data by chance. Only then can a severe finding be rare.
//
// No list of races is complete. A server that is known to lose persistent instances in a restart will lose them after another write
// one day, and that says nothing about the tested build unless it comes again. So each known loss is widened here to its kind of data.
// It keeps its way of being wrong and its limits.

// losesByChance reports whether the control has losses like all severe symptoms of a failure.
func (c control) losesByChance(failure reports.CheckResult) bool {
	failure.UnexcusedSymptoms = unmatched(failure, c.log)

	return !slices.ContainsFunc(failure.UnexcusedSymptoms, func(s reports.Symptom) bool {
		failure.Symptoms = []reports.Symptom{s}
		isOrdinary := decision.IsRepeatable(failure.ID, failure.Symptoms)
		return !isOrdinary && !c.isLikeKnownDefect(failure, s) && !c.isLikeKnownFailure(failure)
	})
}

// isLikeKnownDefect takes only defects that need a fault. The others do not come by chance.
func (c control) isLikeKnownDefect(failure reports.CheckResult, s reports.Symptom) bool {
	const mostItems = 5

	// The symptoms of the read-back have no count, and one loss is spread over them.
	var items []int
	for _, sighting := range reports.SightingsOf(failure, failure.UnexcusedSymptoms) {
		items = append(items, sighting.Violation.Items...)
	}

	if max(s.Count, len(lists.Unique(items))) > mostItems || (s.Count > 0 && s.Count == s.Total) {
		return false
	}

	for _, release := range c.defects {
		for _, d := range release.defects {
			for _, rule := range d.Chaos {
				known := rule.Where
				widened := reports.Signature{Data: known.Data, Fault: known.Fault, Wrong: known.Wrong, Nodes: known.Nodes, Lasts: known.Lasts}
				if known.Given.Has(invariant.StillStored) { // a defect of a cache loses nothing from a database, not even by chance
					widened.Given = invariant.StillStored
				}

				if known.Data != "" && known.Fault != "" && failure.Requirement == "chaos."+rule.Invariant && s.IsWithin(widened) {
					return true
				}
			}
		}
	}
	return false
}

// isLikeKnownFailure leaves out the read and the write that the known failures and the symptoms of the old build name.
func (c control) isLikeKnownFailure(failure reports.CheckResult) bool {
	var widened []reports.Expectation
	for _, e := range slices.Concat(c.options.Expectations, *c.seenOnBase) {
		if e.MayPass && e.Symptom.Code != "" {
			e.Symptom.Case, _, _ = strings.Cut(e.Symptom.Case, ":")
			widened = append(widened, e)
		}
	}
	return len(decision.Unexcused(failure, widened)) == 0
}

// noteSymptomsOfBase keeps what the old build has shown in a check, also where the new build has shown something else.
func (c control) noteSymptomsOfBase(onOld reports.CheckResult) {
	if onOld.Verdict != reports.Fail {
		return
	}

	for _, s := range onOld.Observed() {
		// An old build that removes a dead instance late has not lost anything.
		if !decision.IsRepeatable(onOld.ID, []reports.Symptom{s}) && !isUnseen(s) {
			*c.seenOnBase = append(*c.seenOnBase, reports.Expectation{Check: onOld.ID, MayPass: true, Symptom: decision.Known(s)})
		}
	}
}

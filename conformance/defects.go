package conformance

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// excuses returns expectations for the checks whose values are unconfirmed, and for those that known defects make fail. A defect is
// not excused if the user has asked for defects or for the check.
func excuses(o Options, defects []requirements.KnownDefect) []reports.Expectation {
	var known []reports.Expectation
	if o.Baseline == nil { // a baseline shows which values its server has
		known = unconfirmedValues(o.Source.Target().TestedAs(), o.Source.Target().Version)
	}
	if o.Defects {
		return known
	}
	for _, d := range defects {
		for _, check := range slices.Concat(d.Checks, d.AlsoFails) {
			if !o.NamedDefects || !o.Names(check) {
				excuse := d.Excuse(versionToExcuse(o), check)
				excuse.IsOnlyOrdinary = !d.Severe
				known = append(known, asInBaseline(excuse, o.Baseline)...)
			}
		}
	}
	return known
}

// defectsToName leaves out the defects in areas that the user has not selected.
func defectsToName(o Options, defects []requirements.KnownDefect, plan reports.Plan) []requirements.KnownDefect {
	if len(o.Select) == 0 {
		return defects
	}
	areas := map[string]string{} // by requirement or check
	selected := map[string]bool{}
	for _, c := range plan.Checks {
		areas[c.Requirement] = c.Area
		areas[c.ID] = c.Area
		if c.NotRun != engine.NotSelected {
			selected[c.Area] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(defects), func(d requirements.KnownDefect) bool {
		isSelected := func(id string) bool { return selected[areas[id]] }
		return !isSelected(d.Requirement) && !slices.ContainsFunc(d.AlsoFails, isSelected)
	})
}

// asInBaseline limits the excuse of a defect to the symptoms that the baseline has seen. Some defects show only now and then, so the
// excuse stays whole if the check has not failed there.
func asInBaseline(excuse reports.Expectation, b *Baseline) (limited []reports.Expectation) {
	if b == nil || b.file.Verdicts[excuse.Check] != reports.Fail || len(b.file.Symptoms[excuse.Check]) == 0 {
		return []reports.Expectation{excuse}
	}

	excuse.IsOnlyOrdinary = false
	for _, s := range b.file.Symptoms[excuse.Check] {
		excuse.Symptom = decision.Known(s)
		limited = append(limited, excuse)
	}
	return limited
}

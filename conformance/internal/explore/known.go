package explore

import (
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Known is a difference that is no finding: a defect of the release, or something that the reference server does not simulate.
type Known struct {
	Reason string
	// Differences matches the ids of the checks without their prefix.
	Differences *regexp.Regexp
	// Steps matches the text of the steps up to the one that differs; see sequence.Sequence.String.
	Steps *regexp.Regexp
	// Found and Expected, unless empty, limit the excuse to these values of view.Difference.
	Found, Expected string
}

// Covers reports whether the excuse holds for a difference. The id has no prefix, and steps end with the one that differs.
func (k Known) Covers(id, steps string, d view.Difference) bool {
	matchesFound := k.Found == "" || k.Found == d.Found
	matchesExpected := k.Expected == "" || k.Expected == d.Expected
	return matchesFound && matchesExpected && k.Differences.MatchString(id) && k.Steps.MatchString(steps)
}

// symptomsOf returns what rules can say about a difference. Its id names the operation and the property already.
func symptomsOf(d view.Difference) []reports.Symptom {
	symptoms := []reports.Symptom{{Code: differs}}
	if d.Property == view.Outcome && d.Found == view.Accepted && d.Expected == view.Forbidden {
		return append(symptoms, reports.Symptom{Code: reports.CauseLetIn})
	}
	return symptoms
}

// isKnown reports whether a rule of the catalogue or of the expectations allows a difference at a step, and notes that it has shown.
func (e *explorer) isKnown(id string, steps sequence.Sequence, d view.Difference) bool {
	var ofCatalogue []reports.Expectation
	sent := steps[:d.Step+1].String()
	for _, k := range e.Known {
		if k.Covers(id[len(prefix):], sent, d) {
			ofCatalogue = append(ofCatalogue, reports.Expectation{Check: id, Reason: k.Reason})
		}
	}

	failure := reports.CheckResult{ID: id, Verdict: reports.Fail, Code: differs, Symptoms: symptomsOf(d)}
	if !decision.IsKnown(failure, slices.Concat(ofCatalogue, e.Expectations)) {
		return false
	}

	e.mu.Lock()
	defer e.mu.Unlock()
	if len(ofCatalogue) > 0 {
		e.excused[ofCatalogue[len(ofCatalogue)-1].Reason] = true
	} else {
		e.expected[id] = true
	}
	return true
}

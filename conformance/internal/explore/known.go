package explore

import (
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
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

// isKnown reports whether a difference at a step is known from the expectations or for the release, and notes that it has shown.
func (e *explorer) isKnown(id string, steps sequence.Sequence, d view.Difference) bool {
	reason := ""
	sent := steps[:d.Step+1].String()
	for _, k := range e.Known {
		if k.Covers(id[len(prefix):], sent, d) {
			reason = k.Reason
		}
	}
	isExpected := slices.ContainsFunc(e.Expectations, func(x reports.Expectation) bool { return x.Covers(id) })
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case reason != "":
		e.excused[reason] = true
	case isExpected:
		e.expected[id] = true
	}
	return reason != "" || isExpected
}

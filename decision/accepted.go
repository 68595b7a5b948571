package decision

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// This file has the rules for intended changes: of answers since a baseline, and of the figures of a load test.

// Accepting returns the acceptances that together cover a difference, or none.
func Accepting(d reports.Difference, all []reports.Acceptance) []reports.Acceptance {
	if everywhere := acceptingEverywhere(d, all); len(everywhere) > 0 {
		return everywhere
	}
	if at := slices.IndexFunc(all, func(a reports.Acceptance) bool { return accepts(a, d) }); at >= 0 {
		return all[at : at+1]
	}
	return nil
}

// accepts matches a difference as a symptom of its case: the cause is the reason code, and the value says how the answer is wrong.
func accepts(a reports.Acceptance, d reports.Difference) bool {
	if a.Case != d.Case || a.Cause != d.Cause {
		return false
	}

	// Files of release 0.7.0 have the same value for a renamed property as for a lost property, and must still accept the renaming.
	value := d.ValueToAccept()
	if d.RenamedTo != "" && a.Value == d.Value {
		value = d.Value
	}

	known := reports.KnownSymptom{Code: a.Cause, Case: a.Value, Limit: a.Limit}
	return describes(known, reports.Symptom{Code: d.Cause, Case: value, Count: d.Count})
}

// acceptingEverywhere returns an acceptance for each replacement of the difference, or nil if any replacement lacks an acceptance.
func acceptingEverywhere(d reports.Difference, all []reports.Acceptance) (found []reports.Acceptance) {
	for _, r := range changes.ReplacementsToAccept(d) {
		at := slices.IndexFunc(all, func(a reports.Acceptance) bool { return a.Everywhere == r })
		if at < 0 {
			return nil
		}
		found = append(found, all[at])
	}
	return found
}

// Regression is an intended change of a load test. It gives some figures a larger tolerance, and the statistics of bench then decide.
// It covers no failures, no lost writes and no leaks.
type Regression struct {
	// Figures are the names that a comparison prints; "*" matches any characters.
	Figures []string
	// Limit is a fraction of the old value. For a throughput, it is the largest loss.
	Limit  float64
	Reason string
}

func (r Regression) covers(figure string) bool {
	return slices.ContainsFunc(r.Figures, func(pattern string) bool {
		return pattern == figure || (strings.Contains(pattern, "*") && reports.Expectation{Check: pattern}.Covers(figure))
	})
}

// Tolerating returns the first rule that allows a figure to change by more than a fraction, or nil.
func Tolerating(figure string, rules []Regression, fraction float64) *Regression {
	at := slices.IndexFunc(rules, func(r Regression) bool { return r.Limit > fraction && r.covers(figure) })
	if at < 0 {
		return nil
	}
	return &rules[at]
}

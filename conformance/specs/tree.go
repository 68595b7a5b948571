// Package specs makes the conformance suites available as Ginkgo specs, with a container for each area and requirement.
// go test, the ginkgo command and editors can then select and show them. Other projects can add the specs to their own
// Ginkgo suites.
package specs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// labelPrefix starts the label that contains the id of the check.
const labelPrefix = "check:"

// Mount adds the suites to the spec tree of Ginkgo. Call it once, before RunSpecs. Specs call verdict to get the result of a
// check.
func Mount(suites []conformance.Suite, verdict func(check string) reports.Result) {
	for _, suite := range suites {
		ginkgo.Describe(suite.Area, ginkgo.Label("area:"+suite.Area), func() {
			for _, checks := range byRequirement(suite.Checks) {
				mountRequirement(checks, verdict)
			}
		})
	}
}

func mountRequirement(checks []engine.Check, verdict func(string) reports.Result) {
	rule := checks[0].Rule
	ginkgo.Context(checks[0].Requirement+": "+rule.Description, func() {
		for _, check := range checks {
			labels := append(ginkgo.Label(labelPrefix+check.ID, "level:"+strings.ToLower(string(rule.Level))), check.Labels...)
			ginkgo.It(check.ID, labels, func() { report(verdict(check.ID)) })
		}
	})
}

// byRequirement groups the checks of a suite, in the order in which requirements appear.
func byRequirement(checks []engine.Check) [][]engine.Check {
	var groups [][]engine.Check
	at := map[string]int{}
	for _, check := range checks {
		i, seen := at[check.Requirement]
		if !seen {
			i = len(groups)
			at[check.Requirement] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], check)
	}
	return groups
}

// report passes, skips or fails the spec.
func report(r reports.Result) {
	message := fmt.Sprintf("%s: %s", r.Verdict, r.Reason)
	switch {
	case r.Verdict == reports.Pass:
	case isSkipped(r):
		ginkgo.Skip(message)
	default:
		ginkgo.Fail(message)
	}
}

// isSkipped reports whether the check does not apply or was left out by the plan. If it did not run because the server stopped
// responding, it is not skipped, so that the specs fail.
func isSkipped(r reports.Result) bool {
	leftOut := []string{
		engine.NotSelected, engine.NotInTier, engine.SkippedAsSlow, engine.SkippedAsDestructive, engine.NotHarmless, engine.NotDefects, engine.NotInBudget,
	}
	return r.Verdict == reports.Inapplicable || r.Verdict == reports.Unsupported ||
		r.Verdict == reports.NotRun && slices.Contains(leftOut, r.Code)
}

// Selected returns the checks that Ginkgo would run, given the report of PreviewSpecs.
func Selected(preview types.Report) []string {
	var checks []string
	for _, spec := range preview.SpecReports {
		if spec.State.Is(types.SpecStateSkipped | types.SpecStatePending) {
			continue
		}
		for _, label := range spec.Labels() {
			if check, found := strings.CutPrefix(label, labelPrefix); found {
				checks = append(checks, check)
			}
		}
	}
	return checks
}

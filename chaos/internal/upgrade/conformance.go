package upgrade

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The data can be complete while the servers behave differently: they accept any password, or keep dead instances. The conformance
// suites describe that behaviour, so an upgrade runs their core tier before its first step and after its last.

// RunChecks runs the selected conformance checks.
type RunChecks func(context.Context, engine.Options) ([]reports.CheckResult, error)

// coreTier selects the checks of an upgrade. Servers often cannot reach this machine, so the checks of pushes over UDP need a
// baseline, which shows whether they could before.
func coreTier(hasBaseline bool) engine.Options {
	selection := engine.Options{Tiers: []string{"core"}, Labels: "!needs:connection"}
	if !hasBaseline {
		selection.Labels += " && !needs:datagram"
	}
	return selection
}

// Conformance compares the results of the conformance checks after an upgrade with those before it.
type Conformance struct {
	// Problem says why the checks could not run.
	Problem string `json:"problem,omitempty"`
	// HasBaseline is false if the checks did not run before the upgrade. Then each failure counts.
	HasBaseline bool `json:"hasBaseline,omitempty"`
	// Passed and Undecided count checks.
	Passed    int `json:"passed"`
	Undecided int `json:"undecided,omitempty"`
	// Failed and KnownDefects have one check for each violation that is new.
	Failed       []Violation `json:"failed,omitempty"`
	KnownDefects []Violation `json:"knownDefects,omitempty"`
}

// Violation is a conformance check that has failed.
type Violation struct {
	Check    string `json:"check"`
	Headline string `json:"headline"`
}

func (v Violation) String() string { return v.Headline + " (" + v.Check + ")" }

// baseline says for the id of each check whether it has passed before the upgrade. It is nil if they did not run.
type baseline map[string]bool

// runBaseline leaves out a cluster of 1.x, which the services of the checks could keep from changing its mode.
func (r *runner) runBaseline(ctx context.Context) (baseline, error) {
	if r.RunChecks == nil || r.in1x {
		return nil, nil
	}
	r.scenario.ShowProgress("running the conformance checks, to compare with later")
	checks, err := r.RunChecks(ctx, coreTier(true))
	before := baseline{}
	for _, c := range checks {
		before[c.ID] = c.Verdict == reports.Pass
	}
	return before, err
}

// recordConformance leaves out an upgrade that is not complete, which fails other checks.
func (r *runner) recordConformance(ctx context.Context, before baseline, baselineErr error) {
	if r.RunChecks == nil || r.in1x {
		return
	}
	nodes := r.observer.Nodes(ctx)
	if slices.ContainsFunc(nodes, func(n Node) bool { return n.Down || n.Version != nodes[0].Version }) {
		return
	}
	if baselineErr != nil {
		r.rec.Fact(EventConformance, Conformance{Problem: "before the upgrade: " + baselineErr.Error()})
		return
	}
	found := r.compareConformance(ctx, before)
	if ctx.Err() == nil {
		r.rec.Fact(EventConformance, found)
	}
}

func (r *runner) compareConformance(ctx context.Context, before baseline) Conformance {
	// A server that has just started can be slow, so a check counts only if it fails each time.
	const mostRuns = 3
	found := Conformance{HasBaseline: before != nil}
	r.scenario.ShowProgress("running the conformance checks")
	selection := coreTier(found.HasBaseline)
	for run := 1; ; run++ {
		checks, err := r.RunChecks(ctx, selection)
		if err != nil {
			return Conformance{Problem: err.Error()}
		}
		failed := found.add(checks, before)
		if len(failed) == 0 || run == mostRuns {
			found.Failed = violationsIn(failed)
			return found
		}
		selection.Select = nil
		for _, c := range failed {
			selection.Select = append(selection.Select, c.ID)
		}
		r.scenario.ShowProgress(fmt.Sprintf("repeating the conformance checks that have failed (%d)", len(failed)))
		workload.Sleep(ctx, secondReading)
	}
}

// add counts the results, and returns the new failures that no known defect explains.
func (c *Conformance) add(checks []reports.CheckResult, before baseline) (failed []reports.CheckResult) {
	var known []reports.CheckResult
	for _, check := range checks {
		isComparable := before == nil || before[check.ID]
		switch {
		case check.Verdict == reports.Pass:
			c.Passed++
		case !isComparable:
		case check.Verdict == reports.Fail && check.Expectation.KnownDefect:
			known = append(known, check)
		case check.Verdict == reports.Fail, before != nil && hasLostPrerequisite(check):
			failed = append(failed, check)
		case check.Expectation.Status == reports.Unexpected:
			c.Undecided++
		}
	}
	c.KnownDefects = append(c.KnownDefects, violationsIn(known)...)
	return failed
}

// hasLostPrerequisite is true for a check that could not begin: a step before it has failed, or its API does not answer.
func hasLostPrerequisite(c reports.CheckResult) bool {
	return c.Expectation.Status == reports.Unexpected && (c.Verdict == reports.Untestable || c.Verdict == reports.Undeclared)
}

// violationsIn returns the first check of each requirement, and of each lost prerequisite.
// Checks that another failure has only blocked come last.
func violationsIn(failed []reports.CheckResult) (all []Violation) {
	named := map[string]bool{}
	for _, blocked := range []bool{false, true} {
		for _, c := range failed {
			cause, headline := c.Requirement, c.Headline()
			if hasLostPrerequisite(c) {
				headline, _, _ = strings.Cut(c.Reason, "\n")
				cause = headline
			}
			if c.Blocked == blocked && !named[cause] {
				named[cause] = true
				all = append(all, Violation{Check: c.ID, Headline: headline})
			}
		}
	}
	return all
}

func describeViolations(all []Violation) (lines []string) {
	for _, v := range all {
		lines = append(lines, v.String())
	}
	return lines
}

func examineConformance(r *Record) invariant.Result {
	switch c := r.Conformance; {
	case c == nil:
		return result(reports.Inapplicable, "not-run", "the conformance checks did not run")
	case c.Problem != "":
		return result(reports.Inconclusive, "unread", "the conformance checks could not run: %s", c.Problem)
	case len(c.Failed) > 0:
		lines := append(first(describeViolations(c.Failed)),
			"For the requests and answers, run nacos-tck conformance on these servers with --select "+c.Failed[0].Check)
		return result(reports.Fail, "violated", "%s", strings.Join(lines, "\n"))
	case c.Undecided >= c.Passed:
		return result(reports.Inconclusive, "unread", "%d conformance checks have passed, and %d have no result", c.Passed, c.Undecided)
	}
	return passed
}

// sentence returns the part of the summary about the behaviour of the servers, or "".
func (c *Conformance) sentence() string {
	switch {
	case c == nil || c.Problem != "":
		return ""
	case len(c.Failed) > 0:
		return fmt.Sprintf("New failures of conformance checks: %d.", len(c.Failed))
	case c.Undecided > 0:
		return fmt.Sprintf("%d conformance checks pass, and %d have no result.", c.Passed, c.Undecided)
	}
	return fmt.Sprintf("%d conformance checks pass.", c.Passed)
}

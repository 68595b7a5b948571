package watch

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Conformance compares the results of the conformance checks after an upgrade with those before it.
type Conformance struct {
	// Node is the address of the node with this result. It is empty for the first node.
	Node string `json:"node,omitempty"`
	// Problem says why the checks could not run.
	Problem string `json:"problem,omitempty"`
	// DangerOfLoad is set if the problem is that the checks have refused to load a busy cluster.
	DangerOfLoad string `json:"dangerOfLoad,omitempty"`
	// Skipped is true if the upgrade had already failed, so that the operator did not have to wait for the checks.
	Skipped bool `json:"skipped,omitempty"`
	// HasBaseline is false for an upgrade from 1.x, before which only some of the checks can run.
	HasBaseline bool `json:"hasBaseline,omitempty"`
	// Passed and Undecided count checks.
	Passed    int `json:"passed"`
	Undecided int `json:"undecided,omitempty"`
	// Failed and KnownDefects have one check for each violation that is new.
	Failed       []Violation `json:"failed,omitempty"`
	KnownDefects []Violation `json:"knownDefects,omitempty"`
	// Symptoms describe all new failures. Logs up to release 0.6.0 lack this field.
	Symptoms []reports.Symptom `json:"symptoms,omitempty"`
	// Suspects say how each new failure was decided. Logs up to release 0.9.0 lack this field.
	Suspects []reports.Suspect `json:"suspects,omitempty"`
}

// Violation is a conformance check that has failed.
type Violation struct {
	Check    string `json:"check"`
	Headline string `json:"headline"`
}

func (v Violation) String() string { return v.Headline + " (" + v.Check + ")" }

// add counts the results, and returns the new failures that no known defect explains.
func (c *Conformance) add(checks []reports.CheckResult, before baseline) (failed []reports.CheckResult) {
	var known []reports.CheckResult
	for _, check := range checks {
		switch {
		case check.Verdict == reports.Pass:
			c.Passed++
		case !before.requires(check):
		case check.Verdict == reports.Fail && check.Expectation.KnownDefect:
			known = append(known, check)
		case check.Verdict == reports.Fail, before.hadPrerequisites(check) && hasLostPrerequisite(check):
			failed = append(failed, check)
		case check.Expectation.Status == reports.Unexpected:
			c.Undecided++
		}
	}
	c.KnownDefects = append(c.KnownDefects, violationsIn(known)...)
	return failed
}

// hasLostPrerequisite is true for a check that could not begin: a step before it has failed, its API does not answer, or no datagram
// of the server arrives.
func hasLostPrerequisite(c reports.CheckResult) bool {
	couldNotBegin := c.Verdict == reports.Untestable || c.Verdict == reports.Undeclared || c.Code == reports.CodeUnreachable
	return c.Expectation.Status == reports.Unexpected && couldNotBegin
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
				if c.Code == reports.CodeUnreachable { // its reason advises a flag of another command
					headline = "Pushes over UDP no longer reach this machine"
				}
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
	if r.Conformance == nil {
		return result(reports.Inapplicable, "not-run", "the conformance checks did not run")
	}
	if r.Conformance.Skipped {
		return result(reports.Inapplicable, "not-run", "the conformance checks did not run, because the upgrade had already failed")
	}
	return r.Conformance.result()
}

func (c *Conformance) passes() bool { return c.result().Verdict == reports.Pass }

func (c *Conformance) result() invariant.Result {
	undecided := c.suspectsWith(reports.DecisionUndecided)

	switch {
	case c.DangerOfLoad != "":
		return result(reports.Inconclusive, "unread", "the conformance checks were skipped%s, because the cluster was busy: %s",
			c.place(), c.DangerOfLoad)
	case c.Problem != "":
		return result(reports.Inconclusive, "unread", "the conformance checks could not run%s: %s", c.place(), c.Problem)
	case len(c.Failed) > 0:
		advice := fmt.Sprintf("For the requests and answers, run nacos-tck conformance on %s with --select %s",
			cmp.Or(c.Node, "these servers"), c.Failed[0].Check)
		lines := describeViolations(c.Failed)
		for i, v := range c.Failed {
			lines[i] += c.decidedAs(v.Check)
		}

		found := result(reports.Fail, "violated", "%s", strings.Join(append(first(lines), advice), "\n"))
		found.Symptoms = c.Symptoms
		return found
	case len(undecided) > 0:
		return result(reports.Inconclusive, "unread", "conformance checks have failed too seldom%s to blame the upgrade:\n%s",
			c.place(), strings.Join(first(undecided), "\n"))
	case c.Undecided >= c.Passed:
		return result(reports.Inconclusive, "unread",
			"%d conformance checks have passed%s, and %d have no result", c.Passed, c.place(), c.Undecided)
	}
	return passed
}

// couldNotRun is the result of checks that have not begun.
func couldNotRun(err error) Conformance {
	found := Conformance{Problem: err.Error()}

	var refusal *harm.Risk
	if errors.As(err, &refusal) && refusal.IsOfLoad {
		found.DangerOfLoad = refusal.Reason()
	}
	return found
}

// place is empty for the first node.
func (c *Conformance) place() string {
	if c.Node == "" {
		return ""
	}
	return " at " + c.Node
}

// sentence returns the part of the summary about the behaviour of the servers, or "".
func (c *Conformance) sentence() string {
	switch {
	case c == nil:
		return ""
	case c.DangerOfLoad != "":
		return "The conformance checks were skipped" + c.place() + ", because the cluster was busy."
	case c.Problem != "":
		return "The conformance checks could not run" + c.place() + "."
	case c.Skipped:
		return "The conformance checks were left out after this failure."
	case len(c.Failed) > 0:
		return fmt.Sprintf("New failures of conformance checks%s: %d.", c.place(), len(c.Failed))
	case c.Undecided > 0:
		return fmt.Sprintf("%d conformance checks pass, and %d have no result.%s", c.Passed, c.Undecided, c.flaky())
	}
	return fmt.Sprintf("%d conformance checks pass.%s", c.Passed, c.flaky())
}

// flaky returns a sentence about the checks that have passed only when repeated, or "".
func (c *Conformance) flaky() string {
	lines := c.suspectsWith(reports.DecisionFlaky)
	if len(lines) == 0 {
		return ""
	}
	return " These have failed at first: " + strings.Join(first(lines), ". ") + "."
}

package report

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/internal/page"
)

// finding is a reason why a run has not passed.
type finding struct {
	Outcome page.Outcome
	Title   string
	Details []string
}

// findings returns what gives another exit code than 0, failures first.
func (s Summary) findings() (all []finding) {
	if c := s.Comparison; c != nil && c.Outcome() == compare.Worse {
		all = append(all, finding{page.Failed, headline(*c), c.Reasons()})
	} else if c != nil && c.Outcome() == compare.Unresolved {
		all = append(all, finding{page.Inconclusive, headline(*c), c.Reasons()})
	}

	var missed, undecided []string
	for _, t := range s.judgedThresholds() {
		if t.Failed() {
			missed = append(missed, t.String())
		} else if !t.Met {
			undecided = append(undecided, t.String())
		}
	}
	if len(missed) > 0 {
		all = append(all, finding{page.Failed, "A threshold failed", missed})
	}
	if len(undecided) > 0 {
		all = append(all, finding{page.Inconclusive, "A threshold is neither met nor missed", undecided})
	}

	left := slices.Clone(s.CleanupFailures)
	for i, r := range s.Results {
		isJudged := i == len(s.Results)-1
		if isJudged {
			all = append(all, r.findings()...)
		}
		if isJudged || r.Capacity != nil { // one command has searched both capacities
			left = append(left, r.Cleanup.Failures()...)
		}
	}
	if len(left) > 0 {
		all = append(all, finding{page.Failed, "The clean-up failed", left})
	}

	slices.SortStableFunc(all, func(a, b finding) int { return a.Outcome.Rank() - b.Outcome.Rank() })
	return all
}

// findings agrees with the case in the file for JUnit.
func (r *Result) findings() []finding {
	meaning := capitalize(r.Verdict.Value.Meaning())
	switch c := verdictCase(r.Run, ""); {
	case r.Stop != nil:
		return []finding{{page.Inconclusive, "The result is partial", []string{r.Stop.Message}}}
	case c.Failure != nil:
		return []finding{{page.Failed, meaning, r.Verdict.Reasons}}
	case c.Error != nil:
		return []finding{{page.Inconclusive, meaning, r.Verdict.Reasons}}
	}
	return nil
}

// verdict returns the outcome and the heading of the page: "Failed: the server is worse than before".
func (s Summary) verdict(findings []finding) (page.Outcome, string) {
	switch {
	case len(findings) > 0:
		return findings[0].Outcome, heading(findings[0].Outcome, findings[0].Title)
	case s.Comparison != nil:
		return page.Passed, heading(page.Passed, headline(*s.Comparison))
	}

	r := s.Results[0]
	switch {
	case len(r.Thresholds) > 0:
		return page.Passed, heading(page.Passed, "all thresholds are met")
	case r.Capacity != nil:
		return page.Passed, capitalize(string(page.Passed))
	}
	return page.Passed, heading(page.Passed, r.Verdict.Value.Meaning())
}

// heading leaves out what a sentence explains after a colon.
func heading(outcome page.Outcome, sentence string) string {
	claim, _, _ := strings.Cut(sentence, ": ")
	return capitalize(string(outcome)) + ": " + withFirstLetter(claim, strings.ToLower)
}

func capitalize(text string) string { return withFirstLetter(text, strings.ToUpper) }

// withFirstLetter is only for our own sentences, which begin in ASCII.
func withFirstLetter(text string, change func(string) string) string {
	first := min(1, len(text))
	return change(text[:first]) + text[first:]
}

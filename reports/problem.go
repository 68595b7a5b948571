package reports

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Problem is a group of checks with unexpected results: the failures of one requirement, or checks that probably have one cause.
type Problem struct {
	// Title says what is wrong. For failures it is the headline of the first check.
	Title string
	// Checks begin with the most important one.
	Checks []CheckResult
}

// cause is what the checks of a problem have in common.
type cause struct {
	status  Status
	verdict Verdict
	text    string
}

func (c CheckResult) cause() cause {
	key := cause{status: c.Expectation.Status, verdict: c.Verdict}
	switch _, _, swapped := c.otherErrorStatus(); {
	case c.Verdict != Fail:
		key.text = c.Code + " " + c.commonReason()
	case swapped:
		key.text = c.Headline()
	default:
		key.text = c.Requirement
	}
	return key
}

var answerAndAdvice = regexp.MustCompile(`( \(|; ).*`)

// title says what is wrong with a check whose result is not the expected one.
func (c CheckResult) title() string {
	switch {
	case c.Expectation.Status == Stale:
		return "A known failure has gone: remove its expectation"
	case c.Verdict == Fail:
		return c.Headline()
	case c.Verdict == Undeclared: // the answer and the advice come below
		return answerAndAdvice.ReplaceAllString(c.found(), "")
	case c.Verdict == Inconclusive:
		return "Not decided: " + strings.TrimSuffix(c.Sentence, ".")
	}
	return c.found()
}

// title is that of the first check. What keeps several requirements from being decided says more than one of them.
func (p Problem) title() string {
	first := p.Checks[0]
	if first.Verdict == Inconclusive && len(p.requirements()) > 1 {
		return first.found()
	}
	return first.title()
}

// requirements returns the first check of each requirement.
func (p Problem) requirements() []CheckResult {
	var first []CheckResult
	for _, c := range p.Checks {
		if !slices.ContainsFunc(first, func(other CheckResult) bool { return other.Requirement == c.Requirement }) {
			first = append(first, c)
		}
	}
	return first
}

// extent says how much a problem concerns: "23 checks of 14 requirements".
func (p Problem) extent() string {
	text := number(len(p.Checks), "check")
	if count := len(p.requirements()); count > 1 {
		text += " of " + number(count, "requirement")
	}
	return text
}

// Problems groups the checks with unexpected results. The most important problems come first: failures before results that are
// outdated or inconclusive, then by the level and tier of the requirements, then by the number of checks.
func (r *Run) Problems() []Problem {
	index := map[cause]int{}
	var problems []Problem
	for _, c := range r.Checks {
		if c.Expectation.Status == Expected {
			continue
		}
		key := c.cause()
		if _, known := index[key]; !known {
			index[key] = len(problems)
			problems = append(problems, Problem{})
		}
		problems[index[key]].Checks = append(problems[index[key]].Checks, c)
	}
	importance := r.importance()
	for i, p := range problems {
		slices.SortStableFunc(p.Checks, func(a, b CheckResult) int { return cmp.Compare(importance(a), importance(b)) })
		problems[i].Title = p.title()
	}
	slices.SortStableFunc(problems, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(importance(a.Checks[0]), importance(b.Checks[0])), cmp.Compare(len(b.Checks), len(a.Checks)))
	})
	return problems
}

// importance returns a function that ranks checks, the most important first.
func (r *Run) importance() func(CheckResult) int {
	tiers := map[string]int{}
	for _, requirement := range r.Requirements {
		tiers[requirement.ID] = slices.Index([]string{"core", "complete", "strict"}, requirement.Tier)
	}
	return func(c CheckResult) int {
		rank := 3*slices.Index([]Level{Must, Should, May}, c.Level) + tiers[c.Requirement]
		if _, _, swapped := c.otherErrorStatus(); swapped { // the server does what matters in the requirement
			rank = max(rank, 2)
		}
		if !failed(c.Verdict) {
			rank += 10
		}
		return rank
	}
}

// found is the first line of what was found instead of the expected result.
func (c CheckResult) found() string {
	first, _, _ := strings.Cut(actualText(c), "\n")
	return first
}

// commonReason is the first line of the reason without quoted texts, JSON, names, times and expected texts, in which checks that
// fail for the same cause differ.
func (c CheckResult) commonReason() string {
	text := differing.ReplaceAllString(c.found(), "…")
	text = varying.ReplaceAllString(text, "…")
	return strings.TrimPrefix(repeated.ReplaceAllString(text, "…"), "… ")
}

// Cause returns the first line of the reason without the parts that differ between runs: random names and addresses, ids, times
// and JSON.
func (c CheckResult) Cause() string {
	first, _, _ := strings.Cut(c.Reason, "\n")
	return varying.ReplaceAllString(first, "…")
}

var varying = regexp.MustCompile(strings.Join([]string{
	`[[{]\\?["{].*[]}…]`,                   // JSON
	`-[0-9a-f]{8}\b`,                       // the random part of names
	`\b\d{1,3}(\.\d{1,3}){3}\b([:#]\d+)?`,  // addresses
	`\b\d+(\.\d+)? ?(ms|s|m)\b`, `\d{10,}`, // times
}, "|"))

var (
	differing = regexp.MustCompile(`"(\\.|[^"\\])*("|…)|[[{]\\?["{].*[]}…]|\S*-[0-9a-f]{8}\b\S*| = [^0-9].*`)
	repeated  = regexp.MustCompile(`…([ ,]*…)+`)
)

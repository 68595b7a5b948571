package reports

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

var answerAndAdvice = regexp.MustCompile(`( \(|; ).*`)

// title says what is wrong with a check whose result is not the expected one.
func (c CheckResult) title() string {
	switch {
	case c.Expectation.Status == Stale:
		return "A known failure has gone: remove it from the file"
	case c.Code == Changed:
		return c.firstFailing().Cause
	case c.Verdict == Fail, c.deviates():
		return c.Headline()
	case c.Verdict == Undeclared: // the answer and the advice come below
		return answerAndAdvice.ReplaceAllString(c.found(), "")
	case c.Verdict == Inconclusive:
		return "Not decided: " + strings.TrimSuffix(c.Sentence, ".")
	}
	return c.found()
}

// title is that of the first check. What several requirements have in common says more than one of them.
func (p Problem) title() string {
	first := p.Checks[0]
	isShared := len(p.requirements()) > 1
	switch {
	case first.RefusedForm != nil && first.Code != Changed:
		return first.RefusedForm.Title
	case first.Verdict == Inconclusive && isShared:
		return first.found()
	case !first.deviates():
		return first.title()
	case first.Deviation.Kind == MissingRoute:
		return "The server lacks " + listOr(p.routes(), "endpoints")
	case isShared, first.isOfClient():
		common := *first.Deviation
		common.Subject = p.subject()
		if write := first.sharedCause().afterWrite; write != "" {
			return common.sentence() + ", after " + write
		}
		return common.sentence()
	}
	return first.title()
}

// subject names the requests of all checks: "Registrations and deregistrations". It is empty if their deviation has no subject.
func (p Problem) subject() string {
	subjects := byFrequency(p.count(func(d Deviation) []string { return []string{withFirst(d.Subject, unicode.ToLower)} }))
	return capitalize(plaintext.JoinWithAnd(firstOf(subjects, "kinds of requests")))
}

// mostNamed is the number of routes or kinds of requests that a title names.
const mostNamed = 3

// firstOf replaces the end of a long list by its length.
func firstOf(names []string, things string) []string {
	if len(names) <= mostNamed {
		return names
	}
	return append(names[:mostNamed-1:mostNamed-1], fmt.Sprintf("%d other %s", len(names)-mostNamed+1, things))
}

// listOr returns a few names, or else their number.
func listOr(names []string, things string) string {
	if len(names) > mostNamed {
		return fmt.Sprintf("%d %s", len(names), things)
	}
	return plaintext.JoinWithAnd(names)
}

// subtitle returns the line below the title. If the title only counts the missing endpoints, that line names the most needed ones.
func (p Problem) subtitle() string {
	first := p.Checks[0]
	if routes := p.routes(); first.deviates() && first.Deviation.Kind == MissingRoute && len(routes) > mostNamed {
		return plaintext.JoinWithAnd(firstOf(routes, "endpoints"))
	}
	if len(p.Sightings) > 0 {
		return fmt.Sprintf("in %s: %s", first.Area, first.proof())
	}
	return first.proof()
}

func (p Problem) routes() []string { return byFrequency(p.count(Deviation.routes)) }

func (d Deviation) routes() []string { return append([]string{d.Route}, d.FurtherRoutes...) }

// count returns the number of checks for each value that a part of their deviations has.
func (p Problem) count(part func(Deviation) []string) map[string]int {
	counts := map[string]int{}
	for _, c := range p.Checks {
		if !c.deviates() {
			continue
		}
		for _, value := range part(*c.Deviation) {
			counts[value]++
		}
	}
	delete(counts, "")
	return counts
}

// byFrequency returns the counted values, the most frequent first.
func byFrequency(counts map[string]int) []string {
	values := sortedKeys(counts)
	slices.SortStableFunc(values, func(a, b string) int { return counts[b] - counts[a] })
	return values
}

// items lists what a title sums up: the routes of a cause with their numbers of checks, the violations that share a symptom, or
// the symptoms of an invariant.
func (p Problem) items() []string {
	first := p.Checks[0]
	if first.RefusedForm != nil {
		return p.formItems()
	}
	if !first.deviates() {
		return p.symptoms()
	}
	if len(p.requirements()) == 1 && len(p.routes()) == 1 {
		return nil
	}
	var items []string
	switch {
	case first.Deviation.Kind.IsCause():
		counts := p.count(Deviation.routes)
		for _, route := range p.routes() {
			items = append(items, fmt.Sprintf("%s (%s)", route, Number(counts[route], "check")))
		}
	case len(p.requirements()) > 1 && first.Deviation.Kind != DataRace: // each check of a race has the same title
		for _, c := range p.requirements() {
			items = append(items, c.title())
		}
	}
	return items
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

// split returns the checks that are not blocked, and those that are.
func (p Problem) split() (own, blocked []CheckResult) {
	for _, c := range p.Checks {
		if c.Blocked {
			blocked = append(blocked, c)
		} else {
			own = append(own, c)
		}
	}
	return own, blocked
}

// extent says how much a problem concerns: "23 checks of 14 requirements", "2 checks, blocks 45 more".
func (p Problem) extent() string {
	own, blocked := p.split()
	if len(own) == 0 {
		return "blocks " + Number(len(blocked), "check")
	}
	text := Number(len(own), "check")
	if count := len(Problem{Checks: own}.requirements()); count > 1 {
		text += " of " + Number(count, "requirement")
	}
	if count := len(p.symptoms()); count > 0 {
		text += " with " + Number(count, "symptom")
	}
	if len(blocked) > 0 {
		text += fmt.Sprintf(", blocks %d more", len(blocked))
	}
	return text
}

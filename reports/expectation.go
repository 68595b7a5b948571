package reports

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// Status compares a verdict with what was expected of the server.
type Status string

const (
	Expected   Status = "expected"   // nothing to do
	Unexpected Status = "unexpected" // a new failure, or an inconclusive result
	Stale      Status = "stale"      // a known failure that no longer fails: update the expectations
)

// ReasonNewCheck is the reason of an expectation for a check that is newer than the expectations file. It accepts any result of
// the server.
const ReasonNewCheck = "the check is newer than the expectations file"

// isExcusedAsNew reports whether the check would change the exit code if the expectations file knew it.
func (c CheckResult) isExcusedAsNew() bool {
	return c.Expectation.Excuse == ExcuseNewCheck || c.Expectation.Excuse == ExcuseNewlyDecided
}

// NoLongerApplies is the reason code of a check that has passed before, and is now inapplicable or unsupported.
const NoLongerApplies = "no-longer-applies"

// CodeUnreachable is the reason code of a check that is inconclusive because the server may be unable to reach nacos-tck.
const CodeUnreachable = "unreachable"

// CodeUnread is the reason code of a check that is inconclusive because a node has not shown its data at the end of a scenario.
const CodeUnread = "unread"

// IsFailure reports whether the verdict is fail, undeclared or untestable.
func (v Verdict) IsFailure() bool { return failed(v) }

// failed reports whether a verdict counts as a failure of the server.
func failed(v Verdict) bool { return v == Fail || v == Undeclared || v == Untestable }

// Covers reports whether the pattern matches the id of the check, or a prefix of the id that ends before a dot.
func (e Expectation) Covers(check string) bool {
	if strings.Contains(e.Check, "*") {
		return matches(e.Check, check)
	}
	rest, begins := strings.CutPrefix(check, e.Check)
	return begins && (rest == "" || rest[0] == '.')
}

// matches reports whether the id matches the pattern, in which "*" stands for any characters.
func matches(pattern, id string) bool {
	parts := strings.Split(pattern, "*")
	if len(parts) == 1 {
		return pattern == id
	}
	rest, found := strings.CutPrefix(id, parts[0])
	for _, part := range parts[1 : len(parts)-1] {
		if !found {
			return false
		}
		_, rest, found = strings.Cut(rest, part)
	}
	return found && strings.HasSuffix(rest, parts[len(parts)-1])
}

// NewChecks returns the warning about checks that did not pass, and do not count because they are newer than the expectations file.
// It returns none if there are no such checks.
func (r *Run) NewChecks() []Statement {
	const mostDetails = 10
	checks := lists.Filter(r.Checks, func(c CheckResult) bool {
		return c.Expectation.Excuse == ExcuseNewCheck && c.Verdict != Pass && c.Verdict != Unsupported
	})

	var details []string
	for _, c := range checks {
		details = append(details, fmt.Sprintf("%s: %s", c.ID, c.Cause()))
	}
	if len(details) == 0 {
		return nil
	}

	failures := len(lists.Filter(checks, func(c CheckResult) bool { return failed(c.Verdict) }))
	text := newerSentence(failures, "fails", "fail") + newerSentence(len(details)-failures, "is inconclusive", "are inconclusive") +
		"New checks change the exit code only after you renew the file with --write-expectations."
	if more := len(details) - mostDetails; more > 0 {
		details = append(details[:mostDetails], fmt.Sprintf("and %d more", more))
	}
	return []Statement{{Topic: "new-checks", Kind: StatementWarning, Text: text, Details: details}}
}

// newerSentence returns a sentence and a space, or "" for no checks.
func newerSentence(checks int, singular, plural string) string {
	switch checks {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("1 check %s, but is newer than your expectations file. ", singular)
	}
	return fmt.Sprintf("%d checks %s, but are newer than your expectations file. ", checks, plural)
}

// TopicBroadExcuses is the topic of the warnings about files of earlier releases, which excuse more than their runs have observed.
const TopicBroadExcuses = "broad-excuses"

// renewals returns a warning for each file whose expectations lack their symptoms.
func renewals(expectations []Expectation) (all []Statement) {
	seen := map[string]bool{}
	for _, e := range expectations {
		if e.Renewal == "" || seen[e.Renewal] {
			continue
		}

		seen[e.Renewal] = true
		text := "Some known failures are from nacos-tck 0.6.0 or earlier, and also cover worse failures of their checks. " + e.Renewal
		all = append(all, Statement{Topic: TopicBroadExcuses, Kind: StatementWarning, Text: text})
	}
	return all
}

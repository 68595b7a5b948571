package reports

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// BaselineRun names the earlier run that a run is compared with.
type BaselineRun struct {
	Target Target    `json:"target"`
	Start  time.Time `json:"start"`
	// Cases is the number of cases whose whole answers it has.
	Cases int `json:"cases"`
	// ToolVersion is the release of nacos-tck that has made the baseline.
	ToolVersion string `json:"toolVersion,omitempty"`
	// Expectations is the file with the accepted changes, if the run has one.
	Expectations string `json:"expectations,omitempty"`
	// IsNarrowed is true if the run has selected only a part of the checks of the baseline.
	IsNarrowed bool `json:"narrowed,omitempty"`
	// HasFirstRules is true if the answers were compared by the rules of release 0.6.0.
	HasFirstRules bool `json:"firstRules,omitempty"`
	// HasBase is true if the run could repeat its suspects on the old build.
	HasBase bool `json:"hasBase,omitempty"`
	// WritesExpectations is true if the run ends with writing an expectations file.
	WritesExpectations bool `json:"writesExpectations,omitempty"`
}

// Baseline is what the log of a run keeps of its baseline.
type Baseline struct {
	Run BaselineRun `json:"run"`
	// Verdicts are by check. They lack the checks that have not run or did not apply, apart from checks with the code AnswersKept.
	Verdicts map[string]Verdict `json:"verdicts"`
	// Symptoms are by failed check. Baselines of release 0.6.0 lack them.
	Symptoms map[string][]Symptom `json:"symptoms,omitempty"`
	// Accepted are the differences that the user intends.
	Accepted []Acceptance `json:"accepted,omitempty"`
}

// BaselineComparison compares one check with the baseline.
type BaselineComparison struct {
	// Compared counts the cases whose whole answers were compared. The server was too slow for the undecided ones.
	Compared      int `json:"compared,omitempty"`
	Undecided     int `json:"undecided,omitempty"`
	NotInBaseline int `json:"notInBaseline,omitempty"`
	// NotSent counts the cases whose set-up a build has refused. Route is the route of a check that has only one.
	NotSent int    `json:"notSent,omitempty"`
	Route   string `json:"route,omitempty"`
	// AcceptedCases has the compared cases for which the user has accepted a change, unless a status of the case has changed.
	AcceptedCases []string `json:"acceptedCases,omitempty"`
	// Lacking counts the cases among NotInBaseline that the run of the baseline should have kept.
	Lacking int `json:"lacking,omitempty"`
	// NotKept counts the cases that a new baseline lacks, because the server was too slow. A run without a baseline can have it too.
	NotKept int `json:"notKept,omitempty"`
	// Repeated has the number of usable attempts at each case. Only the repetitions of suspects have it.
	Repeated map[string]int `json:"repeated,omitempty"`
	// Races says for each race that was repeated as a suspect how often it has differed from its recording.
	Races map[string]Frequency `json:"races,omitempty"`

	Differences []Difference `json:"differences,omitempty"`
}

// Reason codes of failures in a run with a baseline.
const (
	// Changed is for a check with a difference that fails.
	Changed = "differs-from-baseline"
	// DiffersFromNacos is for a check whose cases differ from Nacos, but only the baseline decides about them.
	DiffersFromNacos = "differs-from-nacos"
	// NoRequest is for a check that does not apply, because a request of the server has not come in time. Another check judges that.
	NoRequest = "no-request"
	// AnswersKept is for a check that does not apply, because it has only collected answers for a later comparison.
	AnswersKept = "no-answers"
	// NoUsableCase is for a check that is inconclusive, because the server was too slow to give a new baseline any of its answers.
	NoUsableCase = "no-usable-case"
	// LacksBaseline is for a check that is inconclusive, because a case differs from Nacos and the baseline has no answer for it.
	LacksBaseline = "lacks-baseline"
)

// HasOnlyKeptAnswers reports whether a run without a baseline has no verdict, but has made a baseline.
func (r *Run) HasOnlyKeptAnswers() bool {
	return r.Baseline == nil && r.Summary.Ran() == 0 && slices.ContainsFunc(r.Checks, func(c CheckResult) bool { return c.Code == AnswersKept })
}

// baselineStatements say what the runs could compare, and what not.
func (r *Run) baselineStatements(b *Baseline) []Statement {
	if r.Kind.info().testsClient {
		return r.clientBaseStatements(b)
	}

	var sum BaselineComparison
	var checks []string
	var newChecks, goneChecks int
	for _, c := range r.Checks {
		if c.Baseline != nil {
			sum.Compared += c.Baseline.Compared
			sum.Undecided += c.Baseline.Undecided
			sum.NotInBaseline += c.Baseline.NotInBaseline
			sum.NotSent += c.Baseline.NotSent
		}

		before := b.Verdicts[c.ID]
		hasCases := c.Baseline != nil && c.Baseline.Compared+c.Baseline.Undecided+c.Baseline.NotSent > 0
		isLeftOut := c.Verdict == NotRun || (c.Verdict == Inapplicable && c.Baseline == nil && c.Code != AnswersKept)
		switch {
		case c.Expectation.Excuse == ExcuseNoResultInBaseline:
			newChecks++
			checks = append(checks, fmt.Sprintf("%s is %s, and %s: %s", c.ID, c.Verdict, c.Expectation.Reason, c.found()))
		case before == "" && groupOf(c) != "" && !hasCases:
			newChecks++
		case before != "" && isLeftOut && r.Stop == nil && !(b.Run.IsNarrowed && c.isUnselected()):
			goneChecks++
			checks = append(checks, fmt.Sprintf("%s has not run now: %s", c.ID, c.Reason))
		}
	}

	compared := fmt.Sprintf("Compared with the baseline %s of %s UTC, in %s",
		b.Run.Target.title(), b.Run.Start.UTC().Format("2006-01-02 15:04"), Number(sum.Compared, "request"))
	all := []Statement{{Topic: "baseline", Kind: StatementSummary, Text: compared + ": " + r.countChanges() + ".", ShortText: compared + "."}}
	if r.Stop != nil && slices.ContainsFunc(r.changes(), entry.Fails) {
		all = append(all, Statement{
			Topic: "baseline-unconfirmed", Kind: StatementSummary,
			Text: "The run has ended before it could confirm all changes, so some may be due to chance. Repeat it before you accept any.",
		})
	}

	all = append(all, r.unsentStatements(sum.NotSent)...)

	var parts []string
	add := func(count int, thing, rest string) {
		if count > 0 {
			parts = append(parts, Number(count, thing)+rest)
		}
	}

	missing := b.Run.Cases - sum.Compared - sum.NotSent
	if b.Run.IsNarrowed {
		missing = sum.Undecided
		parts = append(parts, "the rest of the baseline, which --select leaves out")
	}
	add(sum.NotInBaseline, "new request", "")
	add(newChecks, "new check", "")
	add(missing, "request", " of the baseline without an answer now")
	add(goneChecks, "check", " of the baseline without a result now")
	if len(parts) == 0 {
		return all
	}

	text := "Not compared: " + plaintext.JoinWithAnd(parts) + "."
	if version := b.Run.ToolVersion; sum.NotInBaseline+newChecks > 0 && version != "" && version != r.Tool.Version {
		text += " The baseline is from nacos-tck " + version + ": to compare everything, test the last good build again with --out."
	}
	return append(all, Statement{Topic: "not-compared", Kind: StatementSummary, Text: text, Details: checks})
}

// unsentStatements count the cases that were never sent, and name the routes of which no case was.
func (r *Run) unsentStatements(unsent int) []Statement {
	if unsent == 0 {
		return nil
	}

	var routes []string
	for _, c := range r.Checks {
		if c.Baseline != nil && c.Baseline.NotSent > 0 && c.Baseline.Route != "" {
			routes = append(routes, c.Baseline.Route)
		}
	}
	routes = slices.DeleteFunc(routes, r.hasComparedCaseOf)
	slices.Sort(routes)
	routes = slices.Compact(routes)

	text := fmt.Sprintf("Not compared: %s that could not be sent, because the server refuses the set-up.", Number(unsent, "request"))
	if len(routes) > 0 {
		text += fmt.Sprintf(" So %s got no request:", Number(len(routes), "endpoint"))
	}
	return []Statement{{Topic: "not-sent", Kind: StatementSummary, Text: text, Details: routes}}
}

// hasComparedCaseOf reports whether any check has compared a case of a route. Several checks can share a route.
func (r *Run) hasComparedCaseOf(route string) bool {
	return slices.ContainsFunc(r.Checks, func(c CheckResult) bool {
		return c.Baseline != nil && c.Baseline.Compared > 0 && c.Baseline.Route == route
	})
}

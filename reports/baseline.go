package reports

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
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

// addErrors gives the new errors of the run to their checks.
func (r *Run) addErrors(end *End) {
	if end == nil || end.Errors == nil {
		return
	}

	for _, d := range end.Errors.Differences {
		if at := slices.IndexFunc(r.Checks, func(c CheckResult) bool { return c.ID == d.Check }); at >= 0 {
			r.Checks[at].addDifferences([]Difference{d})
		}
	}
}

// compareWith makes the run fail for what has changed since the baseline, and for nothing else. The expectations have been applied.
func (r *Run) compareWith(b *Baseline, expectations []Expectation, confirmation Confirmation) {
	r.Baseline = new(b.Run)
	r.Baseline.HasBase = confirmation.HasBase
	r.Suspects = confirmation.Suspects
	isStrict := slices.Contains(r.Selection.Tiers, "strict")
	used := map[Acceptance]bool{}

	for i := range r.Checks {
		c := &r.Checks[i]
		before := b.Verdicts[c.ID]
		c.Select = "--select " + c.ID // the command has the other flags, which must be those of the baseline
		c.Expectation = b.standingAgainstOld(*c)
		c.addDifferences(c.differenceOfVerdict(before, expectations))
		c.applyDecisions(confirmation.suspectsOf(c.ID))
		if c.Expectation.Status == Unexpected {
			c.BaselineSymptoms = b.Symptoms[c.ID]
		}
		if c.Baseline == nil {
			c.listFindings()
			continue
		}

		for j := range c.Baseline.Differences {
			d := &c.Baseline.Differences[j]
			accepting := changes.Accepting(*d, b.Accepted)
			for _, a := range accepting {
				d.Accepted = a.Reason
				used[a] = true
			}
			d.Fails = len(accepting) == 0 && (d.Kind == ChangedBehaviour || isStrict)
		}
		c.doubtUndecided()
		c.listFindings()
		c.failForDifferences()
	}

	unused := lists.Filter(b.Accepted, func(a Acceptance) bool { return !used[a] })
	r.UntestedAcceptances = r.untested(b, unused)

	markBlocked(r.Checks) // the statements count the findings
	r.Statements = slices.Concat(r.Statements, r.baselineStatements(b), b.withoutSymptoms(), b.withoutValues(), r.unusedStatements(unused))
}

// differenceOfVerdict returns the changes of a verdict that are no failures by themselves.
func (c *CheckResult) differenceOfVerdict(before Verdict, expectations []Expectation) []Difference {
	// A known defect need not show in every run. The cases of a check of the sweep say more exactly what has changed.
	mayPass := slices.ContainsFunc(expectations, func(e Expectation) bool { return e.MayPass && e.Covers(c.ID) })
	hasCases := c.Baseline != nil && c.Baseline.Compared+c.Baseline.NotSent > 0

	// A known failure of a permission does not excuse an API that asks for no login at all.
	hasApplied := before == Pass || (before == Fail && c.Obstacle == ObstacleOpenAPI)

	switch {
	case hasApplied && c.Verdict == Inapplicable && c.Code != NoRequest && !c.cannotBeCompared():
		return []Difference{{
			Case: c.ID, Kind: ChangedBehaviour, Cause: "A check that has passed no longer applies", Detail: c.Reason, Value: c.Code,
			IsInapplicable: true, IsOpenAccess: c.Obstacle == ObstacleOpenAPI, Route: c.OpenRoute,
		}}
	case failed(before) && c.Verdict == Pass && !mayPass && !hasCases:
		return []Difference{{Case: c.ID, Kind: FailureGone, Cause: "A check no longer fails", Detail: c.Sentence, Value: string(Pass)}}
	}
	return nil
}

// cannotBeCompared reports whether the run, and not the server, keeps a check from applying: the check is not selected,
// it now has other cases than the baseline, or the flags allow no server with other settings.
func (c CheckResult) cannotBeCompared() bool {
	const sweepArea = "sweep"
	hasOtherCases := c.Baseline != nil && c.Baseline.NotInBaseline+c.Baseline.NotSent > 0
	return c.Unselected || hasOtherCases || (c.Area == sweepArea && c.Obstacle == ObstacleSetting)
}

// hasOnlyKeptAnswers reports whether a run without a baseline has no verdict, but has made a baseline.
func (r *Run) hasOnlyKeptAnswers() bool {
	return r.Baseline == nil && r.Summary.Ran() == 0 && slices.ContainsFunc(r.Checks, func(c CheckResult) bool { return c.Code == AnswersKept })
}

// addDifferences also makes the comparison a copy, because it belongs to the log.
func (c *CheckResult) addDifferences(more []Difference) {
	if c.Baseline == nil && len(more) == 0 {
		return
	}

	var copied BaselineComparison
	if c.Baseline != nil {
		copied = *c.Baseline
	}
	copied.Differences = slices.Concat(copied.Differences, more)
	c.Baseline = &copied
}

// doubtUndecided keeps an excused failure from hiding the undecided cases of its check.
func (c *CheckResult) doubtUndecided() {
	isExcused := c.Expectation.Excuse == ExcuseFailedInBaseline || c.Expectation.Excuse == ExcuseCleared
	if c.Baseline.Undecided == 0 || !isExcused {
		return
	}

	c.Verdict = Inconclusive
	c.Reason = "the server was too slow for " + number(c.Baseline.Undecided, "case")
	c.Deviation = nil
	c.Expectation = Standing{Status: Unexpected}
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
			checks = append(checks, fmt.Sprintf("%s is %s, and %s: %s", c.ID, c.Verdict, noResultInBaseline, c.found()))
		case before == "" && groupOf(c) != "" && !hasCases:
			newChecks++
		case before != "" && isLeftOut && r.Stop == nil && !(b.Run.IsNarrowed && c.isUnselected()):
			goneChecks++
			checks = append(checks, fmt.Sprintf("%s has not run now: %s", c.ID, c.Reason))
		}
	}

	all := []Statement{{
		Topic: "baseline", Kind: StatementSummary,
		Text: fmt.Sprintf("Compared with the baseline %s of %s UTC, in %s: %s.", b.Run.Target.title(), b.Run.Start.UTC().Format("2006-01-02 15:04"),
			number(sum.Compared, "case"), r.countChanges()),
	}}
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
			parts = append(parts, number(count, thing)+rest)
		}
	}

	missing := b.Run.Cases - sum.Compared - sum.NotSent
	if b.Run.IsNarrowed {
		missing = sum.Undecided
		parts = append(parts, "the rest of the baseline, which --select leaves out")
	}
	add(sum.NotInBaseline, "new case", "")
	add(newChecks, "new check", "")
	add(missing, "case", " of the baseline without an answer now")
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

	text := fmt.Sprintf("Not compared: %s that could not be sent, because the server refuses the set-up.", number(unsent, "case"))
	if len(routes) > 0 {
		text += fmt.Sprintf(" So %s had no case:", number(len(routes), "route"))
	}
	return []Statement{{Topic: "not-sent", Kind: StatementSummary, Text: text, Details: routes}}
}

// hasComparedCaseOf reports whether any check has compared a case of a route. Several checks can share a route.
func (r *Run) hasComparedCaseOf(route string) bool {
	return slices.ContainsFunc(r.Checks, func(c CheckResult) bool {
		return c.Baseline != nil && c.Baseline.Compared > 0 && c.Baseline.Route == route
	})
}

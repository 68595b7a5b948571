package chaos

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file repeats a finding on its own: on a new cluster, the same faults meet many copies of its item.
//
// Copies can confirm a finding, and can show that the old build has it as often. They never clear a finding by not showing it,
// because that finding may need the rest of the workload. Nor do they clear what other writes or other faults have shown: a finding can
// have two causes that look alike.

// mostCopied is the number of findings that get copies. Each needs a cluster, and a build with more findings is broken anyway.
const mostCopied = 5

// copied is a finding with the scenario that repeats it.
type copied struct {
	finding reports.Problem
	// original is the sighting whose item the scenario copies.
	original reports.Sighting
	scenario scenario.Scenario
	// isSevere is true if the original or one of its copies on the new build is severe. Only severe copies count then.
	isSevere bool
}

func isSevere(s reports.Sighting) bool {
	return !decision.IsRepeatable(s.Check, []reports.Symptom{s.Symptom})
}

// bestSighting prefers a sighting that needs no fault, then the simplest item, and then the sighting with the most items.
func bestSighting(sightings []reports.Sighting) reports.Sighting {
	return slices.MinFunc(sightings, func(a, b reports.Sighting) int {
		itemA := a.Violation.Recipe
		itemB := b.Violation.Recipe

		return cmp.Or(
			lists.FalseFirst(!a.NeedsNoFault(), !b.NeedsNoFault()),
			lists.FalseFirst(itemA == reports.Recipe{}, itemB == reports.Recipe{}),
			lists.FalseFirst(readback.DependsOnMoment(itemA), readback.DependsOnMoment(itemB)),
			lists.FalseFirst(itemA.Then != "", itemB.Then != ""),
			cmp.Compare(len(b.Violation.Items), len(a.Violation.Items)),
		)
	})
}

// inLongEnoughScenarios leaves out the gaps that come three minutes after a registration, if their scenario is planned to be shorter.
// Such a scenario has shown the gap only because slow starts have delayed it, and can pass on a faster machine. If that leaves
// nothing, all sightings stay.
func inLongEnoughScenarios(sightings []reports.Sighting, scenarios []scenario.Scenario) []reports.Sighting {
	expiry := invariant.LimitsOf(fixtures.DefaultLine).CopyExpiry

	kept := lists.Filter(sightings, func(s reports.Sighting) bool {
		found, _ := named(scenarios, s.Scenario)
		return !s.Violation.Signature.Given.Has(invariant.AtCopyExpiry) || Options{}.Length(found) >= expiry
	})
	if len(kept) == 0 {
		return sightings
	}
	return kept
}

// copiesOf returns false for a finding that no item of the read-back shows.
func copiesOf(finding reports.Problem, number int, scenarios []scenario.Scenario) (_ copied, exists bool) {
	withItem := lists.Filter(finding.Sightings, func(s reports.Sighting) bool { return s.Violation.Recipe != reports.Recipe{} })
	if len(withItem) == 0 {
		return copied{}, false
	}

	// The sightings begin with the worst kind.
	worst := lists.Filter(withItem, func(s reports.Sighting) bool { return s.Kind() == withItem[0].Kind() })
	original := bestSighting(inLongEnoughScenarios(worst, scenarios))
	whole, exists := named(scenarios, original.Scenario)
	if !exists {
		return copied{}, false
	}

	s := scenario.Scenario{
		Name: fmt.Sprintf("%s-copies-%d", original.Scenario, number), Description: finding.Title + ".",
		Copies: &readback.Copies{Count: readback.MostCopies, Item: original.Violation.Recipe},
	}

	if !original.NeedsNoFault() {
		s.Steps = whole.Steps
		s.Workload = lists.Filter(whole.Workload, func(e workload.Extra) bool { return e == workload.RaftSnapshot })
	}
	return copied{finding: finding, original: original, scenario: s, isSevere: isSevere(original)}, true
}

// named returns the scenario of a name. The area of a check that concerns the whole run names none.
func named(scenarios []scenario.Scenario, name string) (_ scenario.Scenario, exists bool) {
	i := slices.IndexFunc(scenarios, func(s scenario.Scenario) bool { return s.Name == name })
	if i < 0 {
		return scenario.Scenario{}, false
	}
	return scenarios[i], true
}

// runCopies repeats the remaining findings on the new build. The old build gets the copies that have shown their finding again.
func (c control) runCopies(ctx context.Context) error {
	again := c.options.Again
	if again == nil {
		return nil
	}

	var all []copied
	for i, finding := range decision.Assemble(c.log).Problems() {
		if one, exists := copiesOf(finding, i+1, c.options.Scenarios); exists && len(all) < mostCopied {
			all = append(all, one)
		}
	}

	onNew, err := c.runOnCopies(ctx, all, again.Run, again.Notify, "")
	if err != nil {
		return fmt.Errorf("the tested build: %w", err)
	}

	for i, one := range all {
		all[i].isSevere = one.isSevere || c.hasNewLoss(one, onNew)
	}

	var onOld *reports.Run
	if base := c.options.Base; base != nil {
		shown := lists.Filter(all, func(one copied) bool { return one.rateIn(onNew).Shown > 0 })
		if onOld, err = c.runOnCopies(ctx, shown, base.Run, base.Notify, " on the old build"); err != nil {
			return fmt.Errorf("the old build: %w", err)
		}
	}

	for _, one := range all {
		c.countCopies(one, onNew, onOld, len(all))
	}
	return nil
}

// runOnCopies returns nil if there is nothing to run.
func (c control) runOnCopies(ctx context.Context, all []copied, run FurtherRun, notify func(string), where string) (*reports.Run, error) {
	if len(all) == 0 || ctx.Err() != nil {
		return nil, nil
	}

	o := c.options
	o.Select = nil
	o.Labels = ""

	var names []string
	for _, one := range all {
		o.Scenarios = append(slices.Clip(o.Scenarios), one.scenario)
		names = append(names, one.scenario.Name)
	}
	if notify != nil {
		notify(fmt.Sprintf("repeating %s with copies of one item each%s: %s", reports.Number(len(all), "finding"), where, strings.Join(names, ", ")))
	}

	result, err := run(ctx, RunOfCopies, o.onBase(names))
	if err != nil {
		return nil, err
	}
	return result, errorOfBase(result)
}

// sightingsIn returns all that the copies have shown in a run, which may be nil. Their count is 0 if they have had no verdict.
func (one copied) sightingsIn(run *reports.Run) (_ []reports.Sighting, copies int) {
	if run == nil {
		return nil, 0
	}

	check := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == readBackRequirement+"."+one.scenario.Name })
	timeline := slices.IndexFunc(run.Timelines, func(t reports.TimelineResult) bool { return t.Area == one.scenario.Name })
	if check < 0 || timeline < 0 || !isAttempt(run.Checks[check], run) {
		return nil, 0
	}
	return reports.SightingsOf(run.Checks[check], run.Checks[check].Symptoms), run.Timelines[timeline].Copies
}

// hasNewLoss reports whether the copies have shown a severe form of their finding that is no known failure of the original check.
// A few such copies would otherwise count as the rare return of a delay.
func (c control) hasNewLoss(one copied, onNew *reports.Run) bool {
	sightings, _ := one.sightingsIn(onNew)

	return slices.ContainsFunc(sightings, func(s reports.Sighting) bool {
		asOriginal := reports.CheckResult{ID: one.original.Check, Verdict: reports.Fail, Symptoms: []reports.Symptom{s.Symptom}}
		return s.Kind() == one.original.Kind() && isSevere(s) && len(unmatched(asOriginal, c.log)) > 0
	})
}

// rateIn counts the copies that show the finding in a run, which may be nil.
func (one copied) rateIn(run *reports.Run) reports.Frequency {
	sightings, copies := one.sightingsIn(run)

	var items []int
	for _, s := range sightings {
		if s.Kind() == one.original.Kind() && (isSevere(s) || !one.isSevere) {
			items = append(items, s.Violation.Items...)
		}
	}
	return reports.Frequency{Shown: len(lists.Unique(items)), Of: copies}
}

// countCopies stores the counts of a finding, and what they decide.
func (c control) countCopies(one copied, runOfNew, runOfOld *reports.Run, findings int) {
	onNew := one.rateIn(runOfNew)
	onOld := one.rateIn(runOfOld)
	c.outcome.Copies = append(c.outcome.Copies, reports.CopiedFinding{
		Title: one.finding.Title, Scenario: one.original.Scenario, Recipe: one.original.Violation.Recipe, New: onNew, Old: onOld,
	})
	if onNew.Shown == 0 {
		return
	}

	evidence := decision.Evidence{New: onNew, Control: onOld, IsHarmKnown: onOld.Shown > 0, IsLast: true, Findings: findings}
	evidence.Control.Of = max(onOld.Of, 1)
	if one.isSevere {
		evidence.Severity = decision.Loss
	}
	outcome := decision.Decide(evidence)

	ofOld, _ := one.sightingsIn(runOfOld)
	isCleared := func(s reports.Sighting) bool {
		return one.recreates(s) && slices.ContainsFunc(ofOld, func(old reports.Sighting) bool { return isAsBad(old, s) })
	}

	// The copies say nothing about other invariants.
	for _, s := range lists.Filter(one.finding.Sightings, func(s reports.Sighting) bool { return len(s.Violation.Items) > 0 }) {
		switch suspect := c.suspectOf(s.Check); {
		case outcome.Fails() && s.Kind() == one.original.Kind():
			c.confirmed[s.Check] = true
			suspect.Decision = outcome
			suspect.New = onNew
			suspect.Old = cmp.Or(onOld, suspect.Old)
		case outcome == reports.DecisionKnown && isCleared(s):
			c.outcome.Excuses = append(c.outcome.Excuses, excusesOfCopies(s, isCleared)...)
			suspect.New = onNew
			suspect.Old = onOld
		}
	}
}

// recreates reports whether the copies have had the writes and the faults of a sighting.
func (one copied) recreates(s reports.Sighting) bool {
	recipe := s.Violation.Recipe
	recipe.Read = one.original.Violation.Recipe.Read

	hasSameFaults := s.NeedsNoFault() == one.original.NeedsNoFault() && (s.NeedsNoFault() || s.Scenario == one.original.Scenario)
	return hasSameFaults && recipe == one.original.Violation.Recipe
}

// isAsBad reports whether a sighting has the data of another sighting wrong in the same ways, at as many nodes and for as long.
func isAsBad(s, other reports.Sighting) bool {
	found := s.Violation.Signature
	limits := reports.Signature{Wrong: found.Wrong, Nodes: found.Nodes, Lasts: found.Lasts}

	return s.Kind() == other.Kind() && limits.Covers(other.Violation.Signature) && (isSevere(s) || !isSevere(other))
}

// excusesOfCopies returns none for a symptom that also has other violations.
func excusesOfCopies(s reports.Sighting, isCleared func(reports.Sighting) bool) []reports.Expectation {
	all := reports.SightingsOf(reports.CheckResult{ID: s.Check, Area: s.Scenario}, []reports.Symptom{s.Symptom})
	if len(lists.Filter(all, isCleared)) < len(all) {
		return nil
	}
	return []reports.Expectation{{Check: s.Check, Verdict: reports.Fail, Symptom: decision.Known(s.Symptom)}}
}

// Reproduction has the scenarios that repeat one finding.
type Reproduction struct {
	// Number is that of the finding in the report.
	Number    int
	Scenarios []scenario.Scenario
	// Flags are those without which a run of the scenarios would leave out the finding, or excuse it.
	Flags []string
}

// Reproductions returns the scenarios for each violation that fails a run. Those are the copies of its item if they have shown it
// again, and the scenario that has found it if they have not. Copies that have not run come beside that scenario.
func Reproductions(run *reports.Run, scenarios []scenario.Scenario) (all []Reproduction) {
	for i, finding := range run.Problems() {
		if finding.Checks[0].Verdict != reports.Fail {
			continue
		}

		check := finding.Checks[0]
		if len(finding.Sightings) > 0 {
			best := bestSighting(inLongEnoughScenarios(finding.Sightings, scenarios))
			check = run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == best.Check })]
		}
		found, exists := named(scenarios, check.Area)
		if !exists {
			continue
		}
		whole := scenario.Scenario{Name: found.Name, Description: found.Description, Workload: found.Workload, Copies: found.Copies, Steps: found.Steps}

		one, hasCopies := copiesOf(finding, i+1, scenarios)
		tried := slices.IndexFunc(run.Copies, func(c reports.CopiedFinding) bool {
			return c.New.Of > 0 && c.Scenario == one.original.Scenario && c.Recipe == one.original.Violation.Recipe
		})

		r := Reproduction{Number: i + 1, Scenarios: []scenario.Scenario{whole}}
		switch {
		case !hasCopies || whole.Copies != nil:
			r.Flags = flagsForStrict(check)
		case tried < 0:
			r.Scenarios = []scenario.Scenario{one.scenario, whole}
		case run.Copies[tried].New.Shown > 0:
			r.Scenarios = []scenario.Scenario{one.scenario}
		}

		if run.Selection.Defects {
			r.Flags = append(r.Flags, "--defects")
		}
		all = append(all, r)
	}
	return all
}

// flagsForStrict selects an invariant that a default run leaves out.
func flagsForStrict(c reports.CheckResult) []string {
	if i, _ := invariantOf(c); i.Tier != "strict" {
		return nil
	}
	return []string{"--select", c.ID}
}

// copiesStatements says how often the copies have shown each finding.
func copiesStatements(run *reports.Run) []reports.Statement {
	s := reports.Statement{Topic: "copies", Kind: reports.StatementWarning, Text: "These findings were repeated on their own, with copies of one item:"}
	for _, c := range run.Copies {
		counts := fmt.Sprintf("%d of %d copies", c.New.Shown, c.New.Of)
		switch {
		case c.New.Of == 0:
			counts = "the copies have had no verdict"
		case c.New.Shown == 0:
			counts += ", so it is rare, or needs the whole workload"
		case c.Old.Of > 0:
			counts += fmt.Sprintf("; old build %d of %d", c.Old.Shown, c.Old.Of)
		}
		s.Details = append(s.Details, c.Title+": "+counts)
	}

	if len(s.Details) == 0 {
		return nil
	}
	return []reports.Statement{s}
}

package chaos

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file repeats a finding on its own: on a new cluster, the same faults meet many copies of its item.
//
// Copies can confirm a finding, and can show that the old build has it as often. They never clear a finding by not showing it,
// because that finding may need the rest of the workload.

// mostCopied is the number of findings that get copies. Each needs a cluster, and a build with more findings is broken anyway.
const mostCopied = 5

// copied is a finding with the scenario that repeats it.
type copied struct {
	finding reports.Problem
	// original is the sighting whose item the scenario copies.
	original reports.Sighting
	scenario scenario.Scenario
}

// bestSighting prefers a sighting that needs no fault, and then the sighting with the most items.
func bestSighting(sightings []reports.Sighting) reports.Sighting {
	return slices.MinFunc(sightings, func(a, b reports.Sighting) int {
		return cmp.Or(lists.FalseFirst(!a.NeedsNoFault(), !b.NeedsNoFault()), cmp.Compare(len(b.Violation.Items), len(a.Violation.Items)))
	})
}

// copiesOf returns false for a finding that no item of the read-back shows.
func copiesOf(finding reports.Problem, number int, scenarios []scenario.Scenario) (_ copied, exists bool) {
	withItem := lists.Filter(finding.Sightings, func(s reports.Sighting) bool { return s.Violation.Recipe != reports.Recipe{} })
	if len(withItem) == 0 {
		return copied{}, false
	}

	// The sightings begin with the worst kind.
	original := bestSighting(lists.Filter(withItem, func(s reports.Sighting) bool { return s.Kind() == withItem[0].Kind() }))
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
	return copied{finding, original, s}, true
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

	var onOld *reports.Run
	if base := c.options.Base; base != nil {
		shown := lists.Filter(all, func(one copied) bool { return one.rateIn(onNew).Shown > 0 })
		if onOld, err = c.runOnCopies(ctx, shown, base.Run, base.Notify, " on the old build"); err != nil {
			return fmt.Errorf("the old build: %w", err)
		}
	}

	for _, one := range all {
		c.countCopies(one, one.rateIn(onNew), one.rateIn(onOld), len(all))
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

// rateIn counts the copies that show the finding in a run, which may be nil. A milder form does not count.
func (one copied) rateIn(run *reports.Run) reports.Frequency {
	if run == nil {
		return reports.Frequency{}
	}

	check := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == readBackRequirement+"."+one.scenario.Name })
	timeline := slices.IndexFunc(run.Timelines, func(t reports.TimelineResult) bool { return t.Area == one.scenario.Name })
	if check < 0 || timeline < 0 || !isAttempt(run.Checks[check], run) {
		return reports.Frequency{}
	}

	var items []int
	for _, s := range reports.SightingsOf(run.Checks[check], run.Checks[check].Symptoms) {
		if s.Kind() == one.original.Kind() && (s.Symptom.IsLasting || !one.original.Symptom.IsLasting) {
			items = append(items, s.Violation.Items...)
		}
	}
	return reports.Frequency{Shown: len(lists.Unique(items)), Of: run.Timelines[timeline].Copies}
}

// countCopies stores the counts of a finding, and what they decide.
func (c control) countCopies(one copied, onNew, onOld reports.Frequency, findings int) {
	c.outcome.Copies = append(c.outcome.Copies, reports.CopiedFinding{
		Title: one.finding.Title, Scenario: one.original.Scenario, Recipe: one.original.Violation.Recipe, New: onNew, Old: onOld,
	})
	if onNew.Shown == 0 {
		return
	}

	evidence := decision.Evidence{New: onNew, Control: onOld, IsHarmKnown: onOld.Shown > 0, IsLast: true, Findings: findings}
	evidence.Control.Of = max(onOld.Of, 1)
	if !decision.IsRepeatable(one.original.Check, []reports.Symptom{one.original.Symptom}) {
		evidence.Severity = decision.Loss
	}
	outcome := decision.Decide(evidence)

	// The copies say nothing about other invariants, nor about other kinds of violations.
	isCopied := func(s reports.Sighting) bool { return len(s.Violation.Items) > 0 && s.Kind() == one.original.Kind() }
	for _, s := range lists.Filter(one.finding.Sightings, isCopied) {
		switch suspect := c.suspectOf(s.Check); {
		case outcome.Fails():
			c.confirmed[s.Check] = true
			suspect.Decision = outcome
			suspect.New = onNew
			suspect.Old = cmp.Or(onOld, suspect.Old)
		case outcome == reports.DecisionKnown:
			c.outcome.Excuses = append(c.outcome.Excuses, excusesOfCopies(s, isCopied)...)
			suspect.New = onNew
			suspect.Old = onOld
		}
	}
}

// excusesOfCopies returns none for a symptom that also has other violations.
func excusesOfCopies(s reports.Sighting, isCopied func(reports.Sighting) bool) []reports.Expectation {
	all := reports.SightingsOf(reports.CheckResult{}, []reports.Symptom{s.Symptom})
	if len(lists.Filter(all, isCopied)) < len(all) {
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

		name := finding.Checks[0].Area
		if len(finding.Sightings) > 0 {
			name = bestSighting(finding.Sightings).Scenario
		}
		found, exists := named(scenarios, name)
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
			r.Flags = flagsForStrict(finding.Checks[0], name)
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
func flagsForStrict(c reports.CheckResult, area string) []string {
	if i, _ := invariantOf(c); i.Tier != "strict" {
		return nil
	}
	return []string{"--select", c.Requirement + "." + area}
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

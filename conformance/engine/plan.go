package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Reason codes of checks that a plan skips.
const (
	NotSelected          = "selection"   // the user selected others
	NotInTier            = "tier"        // its tier was not selected
	SkippedAsSlow        = "slow"        // it needs a slow group, and those were not selected
	SkippedAsDestructive = "destructive" // it changes the whole target, and that was not allowed
	NotHarmless          = "harm"        // it makes a write that would harm this target
	NotDefects           = "defects"     // it shows a known defect, and those were not asked for
	NotInBudget          = "budget"      // its scenarios do not fit into the time given
)

// Plan contains the checks and scenarios of a run. NewPlan makes it.
type Plan[E any] struct {
	options Options
	checks  []plannedCheck
	phases  [][]Scenario[E] // scenarios of one phase run in parallel, the phases of one target in sequence
	areas   map[string]string
	// spared has the forbidden writes for which checks were skipped.
	spared []string
}

type plannedCheck struct {
	Check
	area        string
	labels      []string
	notRun, why string
}

// NewPlan chooses the checks and schedules their scenarios. It fails if the suites are not valid, or if a part of the selection
// matches nothing.
func NewPlan[E any](suites []Suite[E], o Options) (*Plan[E], error) {
	if err := Validate(suites); err != nil {
		return nil, fmt.Errorf("the suites are not valid:\n%w", err)
	}
	p := &Plan[E]{options: o, areas: map[string]string{}}
	timelines := map[string]Scenario[E]{}
	count := 0
	for _, suite := range suites {
		count += len(suite.Checks)
		for _, t := range suite.Scenarios {
			timelines[t.ID] = t
			p.areas[t.ID] = suite.Area
		}
	}

	p.checks = make([]plannedCheck, 0, count)
	for _, suite := range suites {
		for _, c := range suite.Checks {
			p.checks = append(p.checks, plannedCheck{Check: c, area: suite.Area, labels: labels(suite.Area, c, timelines)})
		}
	}
	if err := p.choose(timelines); err != nil {
		return nil, err
	}
	p.phases = withCopies(phases(p.selected(suites), o), o)
	p.fitBudget()
	return p, nil
}

// labels returns the labels of a check for label expressions.
func labels[E any](area string, c Check, timelines map[string]Scenario[E]) []string {
	all := []string{"area:" + area, "level:" + strings.ToLower(string(c.Rule.Level))}
	if c.Rule.Tier != "" {
		all = append(all, "tier:"+c.Rule.Tier)
	}
	for _, id := range c.Scenarios {
		t := timelines[id]
		all = append(all, "class:"+string(t.Class))
		if t.Group != "" {
			all = append(all, "time:slow", "group:"+t.Group)
		}
	}
	all = append(all, c.Labels...)
	slices.Sort(all)
	return slices.Compact(all)
}

// choose skips the checks that are not selected or not allowed.
func (p *Plan[E]) choose(timelines map[string]Scenario[E]) error {
	picked, err := chosen(p.checks, p.options)
	if err != nil {
		return err
	}
	for i := range p.checks {
		c := &p.checks[i]
		if !picked[c.ID] {
			c.skip(NotSelected, "not selected")
			continue
		}
		if slices.Contains(c.Labels, reports.LabelDefect) && !p.options.asksForDefect(c.ID) {
			c.skip(NotDefects, "official servers of this line fail it; --defects runs it")
		}
		if !p.options.hasTier(c.Check) {
			c.skip(NotInTier, fmt.Sprintf("its tier is %s; --tier %s runs it", c.Rule.Tier, c.Rule.Tier))
		}
		for _, id := range c.Scenarios {
			t := timelines[id]
			if t.Group == Optional && !p.options.All {
				c.skip(SkippedAsSlow, "its scenario is optional; --all runs it")
			}
			runsBeside := p.options.Waits && t.Need == NeedsTime
			if t.Group != "" && !p.options.All && !runsBeside {
				c.skip(SkippedAsSlow, "it takes more than a minute; --all runs it")
			}
			if t.Class.ChangesWholeTarget() && !p.options.Destructive {
				c.skip(SkippedAsDestructive, "changes the whole server; run it with --destructive, or on a server that nacos-tck starts")
			}
			for _, write := range t.Writes {
				if reason, isForbidden := p.options.Forbidden[write]; isForbidden && c.runs() {
					c.skip(NotHarmless, reason)
					p.spared = append(p.spared, write)
				}
			}
		}
	}
	return nil
}

// skip keeps the first reason.
func (c *plannedCheck) skip(code, why string) {
	if c.notRun == "" {
		c.notRun = code
		c.why = why
	}
}

func (c *plannedCheck) runs() bool { return c.notRun == "" && c.Rule.Applies }

// selected returns the scenarios that a chosen check reads, in the order of the suites.
func (p *Plan[E]) selected(suites []Suite[E]) []Scenario[E] {
	read := map[string]bool{}
	for _, c := range p.checks {
		if c.runs() {
			for _, id := range c.Scenarios {
				read[id] = true
			}
		}
	}
	var wanted []Scenario[E]
	for _, suite := range suites {
		for _, t := range suite.Scenarios {
			if read[t.ID] {
				wanted = append(wanted, t)
			}
		}
	}
	return wanted
}

// featuresOfChecks returns the features that only the chosen checks of a scenario need, not the scenario itself.
func (p *Plan[E]) featuresOfChecks(scenario string) []string {
	var features []string
	for _, c := range p.checks {
		if c.runs() && slices.Contains(c.Scenarios, scenario) {
			features = append(features, c.Features...)
		}
	}
	slices.Sort(features)
	return slices.Compact(features)
}

// Writes returns the kinds of writes that the run makes, and the forbidden ones for which it skips checks. Both can have repetitions.
func (p *Plan[E]) Writes() (made, leftOut []string) {
	for _, scenario := range slices.Concat(p.phases...) {
		made = append(made, scenario.Writes...)
	}
	return made, p.spared
}

// Checks returns all checks, including skipped ones.
func (p *Plan[E]) Checks() []Check {
	checks := make([]Check, 0, len(p.checks))
	for _, c := range p.checks {
		checks = append(checks, c.Check)
	}
	return checks
}

// Record returns the plan as the log contains it.
func (p *Plan[E]) Record() reports.Plan {
	record := reports.Plan{
		Checks: make([]reports.PlannedCheck, 0, len(p.checks)), Requirements: requirementsOf(p.Checks()),
		Timelines: []reports.PlannedTimeline{}, Lasts: p.estimator().left(),
	}
	for _, c := range p.checks {
		record.Checks = append(record.Checks, c.record())
	}
	for _, phase := range p.phases {
		for _, t := range phase {
			record.Timelines = append(record.Timelines, reports.PlannedTimeline{
				ID: t.ID, Area: p.areas[t.ID], About: t.Description, Class: string(t.Class), Group: t.Group, Lasts: t.Duration,
				Server: t.Server.name(),
			})
		}
	}
	return record
}

// requirementsOf returns each requirement of the checks once.
func requirementsOf(checks []Check) []reports.Requirement {
	var all []reports.Requirement
	known := map[string]bool{}
	for _, c := range checks {
		if !known[c.Requirement] && len(c.Rule.Sources) > 0 {
			known[c.Requirement] = true
			all = append(all, reports.Requirement{ID: c.Requirement, Tier: c.Rule.Tier, Sources: c.Rule.Sources})
		}
	}
	return all
}

func (c *plannedCheck) record() reports.PlannedCheck {
	return reports.PlannedCheck{
		ID: c.ID, Area: c.area, Requirement: c.Requirement, Level: c.Rule.Level, Sentence: c.Rule.Description,
		Violation: c.Rule.Violation, Expected: c.Rule.Expected, Window: c.Rule.Window, Reads: c.Scenarios, Labels: c.labels,
		Applies: c.Rule.Applies, NotRun: c.notRun, Why: c.why,
	}
}

package list

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// requirement is one entry of the list of requirements.
type requirement struct {
	ID       string   `json:"id"`
	Level    string   `json:"level"`
	Tier     string   `json:"tier"`
	Sentence string   `json:"sentence"`
	Expected string   `json:"expected,omitempty"`
	Sources  []string `json:"sources"`
	Checks   []string `json:"checks,omitempty"`
	// Unchecked is the reason for having no checks.
	Unchecked string `json:"unchecked,omitempty"`
}

// Requirements lists what a server of the line, or a client, must do.
func Requirements(o Options, out io.Writer) error {
	areas, err := requirements.Load()
	if o.Client {
		areas, err = requirements.LoadForClients()
	}
	if err != nil {
		return err
	}
	var all []requirement
	for _, area := range areas {
		for _, r := range area.Requirements {
			value := r.On(o.Line)
			if o.Client {
				value = r.ForClient()
			}
			if value.Expected != "" {
				expected := value.Qualified(value.Expected)
				all = append(all, requirement{r.ID, r.Level, string(r.Tier), r.Description, expected, r.Sources, r.Checks, r.NotTested})
			}
		}
	}
	return Show(o, out, all, func(r requirement) []string { return []string{r.ID, r.Level, r.Tier, r.Sentence} })
}

// Checks lists the checks with their levels and labels.
func Checks(o Options, out io.Writer) error {
	plan, err := o.plan()
	if err != nil && len(o.Select) > 0 {
		return exit.With(reports.ExitUsage, err)
	}
	if err != nil {
		return err
	}

	selected := slices.DeleteFunc(plan.Checks, func(c reports.PlannedCheck) bool { return c.NotRun == engine.NotSelected })
	return Show(o, out, selected, func(c reports.PlannedCheck) []string {
		return []string{c.ID, string(c.Level), strings.Join(c.Labels, " ")}
	})
}

// Scenarios lists the scenarios that a run records.
func Scenarios(o Options, out io.Writer) error {
	plan, err := o.plan()
	if err != nil {
		return err
	}
	return Show(o, out, plan.Timelines, func(t reports.PlannedTimeline) []string {
		return []string{t.ID, t.Class, reports.Duration(t.Lasts), t.About}
	})
}

// plan returns the plan of a run with all checks, or with those of Select.
func (o Options) plan() (reports.Plan, error) {
	if o.Client {
		return clients.Plan(engine.Options{Select: o.Select, All: true})
	}
	plan, err := conformance.Plan(conformance.Options{
		Options: engine.Options{Select: o.Select, All: true, Destructive: true, Defects: true},
		Source:  fixtures.NewRemote(&fixtures.Target{Line: o.Line, Nodes: []*fixtures.Target{{}, {}}}),
		SDK:     nacossdk.SDK{}, Sweep: true,
	})
	if err != nil {
		return reports.Plan{}, err
	}
	return plan.Record(), nil
}

// Mutants lists the deliberately broken servers of the line.
func Mutants(o Options, out io.Writer) error {
	var all []mutants.Mutant
	for _, m := range mutants.All() {
		if string(m.Line) == o.Line {
			all = append(all, m)
		}
	}
	return Show(o, out, all, func(m mutants.Mutant) []string {
		return []string{m.ID, fmt.Sprintf("%d checks", len(m.Kills)), m.Description}
	})
}

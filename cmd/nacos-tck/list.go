package main

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// listFlags are the flags of all lists.
type listFlags struct {
	line string
	json bool
}

func newList() *cobra.Command {
	var f listFlags
	var selection selectionFlags
	c := &cobra.Command{
		Use:   "list",
		Short: "List what a run would test, requirements, checks, scenarios, and defects of Nacos",
		Long: `List what a run with the same flags would test, how long it would take, and why it leaves out the rest.

There are lists of:

  requirements  what a server must do, one sentence each
  checks        tests for the requirements; use their ids with --select
  timelines     the scenarios that a run records for the checks
  defects       what released versions of Nacos do wrong
  mutants       deliberately broken servers, and the checks that must detect them
  lines         differences between Nacos versions`,
		Example: `  nacos-tck list --all --line 3.0
  nacos-tck list checks
  nacos-tck list requirements --json
  nacos-tck list lines --diff 1.4 2.5`,
		Args: onlyCommands,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := f.check(); err != nil {
				return err
			}
			return exit.Defect(listPlan(f, &selection, c.OutOrStdout()))
		},
	}
	addFlags(c, "Tests", selection.register)
	c.PersistentFlags().StringVar(&f.line, "line", fixtures.DefaultLine, "`line` of Nacos to list ("+strings.Join(fixtures.Lines(), ", ")+")")
	c.PersistentFlags().BoolVar(&f.json, "json", false, "print JSON")
	for _, list := range []struct {
		name, about string
		write       func(listFlags, io.Writer) error
	}{
		{"requirements", "what a server must do", listRequirements},
		{"checks", "the tests for the requirements", listChecks},
		{"timelines", "the scenarios that a run records", listTimelines},
		{"defects", "what released versions of Nacos do wrong", listDefects},
		{"mutants", "deliberately broken servers", listMutants},
	} {
		c.AddCommand(&cobra.Command{
			Use: list.name, Short: "List " + list.about, Args: noArguments("choose the release line with --line"),
			RunE: func(c *cobra.Command, _ []string) error {
				if err := f.check(); err != nil {
					return err
				}
				return exit.Defect(list.write(f, c.OutOrStdout()))
			},
		})
	}
	c.AddCommand(newListLines(&f))
	return c
}

func (f listFlags) check() error {
	if err := fixtures.CheckLine(f.line); err != nil {
		return exit.Usage("--line: %w", err)
	}
	return nil
}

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

func listRequirements(f listFlags, out io.Writer) error {
	areas, err := requirements.Load()
	if err != nil {
		return err
	}
	var all []requirement
	for _, area := range areas {
		for _, r := range area.Requirements {
			if value := r.Lines[f.line]; value.Expected != "" {
				all = append(all, requirement{r.ID, r.Level, string(r.Tier), r.Description, value.Expected, r.Sources, r.Checks, r.NotTested})
			}
		}
	}
	return show(f, out, all, func(r requirement) []string { return []string{r.ID, r.Level, r.Tier, r.Sentence} })
}

func listChecks(f listFlags, out io.Writer) error {
	plan, err := f.plan()
	if err != nil {
		return err
	}
	return show(f, out, plan.Checks, func(c reports.PlannedCheck) []string {
		return []string{c.ID, string(c.Level), strings.Join(c.Labels, " ")}
	})
}

func listTimelines(f listFlags, out io.Writer) error {
	plan, err := f.plan()
	if err != nil {
		return err
	}
	return show(f, out, plan.Timelines, func(t reports.PlannedTimeline) []string {
		return []string{t.ID, t.Class, reports.Duration(t.Lasts), t.About}
	})
}

// plan returns the plan of a run with all checks.
func (f listFlags) plan() (reports.Plan, error) {
	plan, err := conformance.Plan(conformance.Options{
		Options: engine.Options{All: true, Destructive: true, Defects: true},
		Source:  fixtures.NewRemote(&fixtures.Target{Line: f.line, Nodes: []*fixtures.Target{{}, {}}}),
		SDK:     nacossdk.SDK{},
	})
	if err != nil {
		return reports.Plan{}, err
	}
	return plan.Record(), nil
}

func listMutants(f listFlags, out io.Writer) error {
	var all []mutants.Mutant
	for _, m := range mutants.All() {
		if string(m.Line) == f.line {
			all = append(all, m)
		}
	}
	return show(f, out, all, func(m mutants.Mutant) []string {
		return []string{m.ID, fmt.Sprintf("%d checks", len(m.Kills)), m.Description}
	})
}

func writeJSON(out io.Writer, value any) error {
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(value)
}

// show prints the entries as JSON, or as a table.
func show[T any](f listFlags, out io.Writer, entries []T, columns func(T) []string) error {
	if f.json {
		return writeJSON(out, append([]T{}, entries...))
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, entry := range entries {
		fmt.Fprintln(table, strings.Join(columns(entry), "\t"))
	}
	return table.Flush()
}

package list

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Plan prints what a run would test and how long it would take, and why it leaves out the rest.
func Plan(o Options, selection engine.Options, out io.Writer) error {
	plan, subject, err := o.planOf(selection)
	if err != nil {
		return exit.Usage("%w", err)
	}
	if o.JSON {
		return cli.WriteJSON(out, plan)
	}
	runs := map[string]int{}
	leftOut := map[string]int{}
	for _, c := range plan.Checks {
		switch {
		case c.NotRun == engine.NotSelected:
			leftOut[c.Why]++
		case !c.Applies:
			leftOut["needs a login, a cluster or another set-up, or does not apply to line "+o.Line]++
		case c.NotRun != "":
			leftOut[c.Why]++
		default:
			runs[c.Area]++
		}
	}
	fmt.Fprintf(out, "A run against %s takes about %s.\n\nChecks that run:\n", subject, reports.Duration(plan.Lasts))
	printCounts(out, runs)
	if len(leftOut) > 0 {
		fmt.Fprintln(out, "\nChecks that do not run, and why:")
		printCounts(out, leftOut)
	}
	fmt.Fprintln(out, "\nFor details: nacos-tck list --help")
	return nil
}

// planOf returns the plan for a selection, and what such a run tests.
func (o Options) planOf(selection engine.Options) (plan reports.Plan, subject string, err error) {
	if o.Client {
		plan, err = clients.Plan(selection)
		return plan, "a correct client", err
	}
	made, err := conformance.Plan(conformance.Options{
		Options: selection, Source: fixtures.NewRemote(&fixtures.Target{Line: o.Line}), SDK: nacossdk.SDK{}, Sweep: true,
	})
	if err != nil {
		return reports.Plan{}, "", err
	}
	return made.Record(), "a server of line " + o.Line, nil
}

// printCounts prints names with their numbers, the largest first.
func printCounts(out io.Writer, counts map[string]int) {
	names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
	for _, name := range names {
		fmt.Fprintf(table, "%d\t  %s\n", counts[name], name)
	}
	table.Flush()
}

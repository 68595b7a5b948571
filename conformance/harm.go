package conformance

import (
	"context"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

// risks are the reasons against the kinds of writes that may harm a target.
type risks map[harm.Write]*harm.Risk

func risksOf(ctx context.Context, deployment harm.Deployment, source fixtures.Source) risks {
	found := risks{}
	for _, write := range harm.Writes() {
		// Nothing is lost with a server that ends with the run. A certain risk counts there too, because other checks need
		// nodes that restart.
		if risk := deployment.RiskOf(write); risk.IsCertain() || risk != nil && !source.IsDisposable() {
			found[write] = risk
		}
	}

	if source.IsDisposable() {
		return found
	}
	if risk := harm.RiskOfManyConfigs(ctx, fixtures.HTTPOptionsOf(source.Target().All())); risk != nil {
		found[harm.ManyConfigs] = risk
	}
	return found
}

// reasons returns the reason against each kind of write.
func (r risks) reasons() map[string]string {
	reasons := map[string]string{}
	for write, risk := range r {
		reasons[string(write)] = risk.Reason()
	}
	return reasons
}

// forbidden returns the writes to leave out, each with the reason for its checks. Only the user can allow those that are risks.
func (r risks) forbidden(o Options) map[string]string {
	if o.Destructive {
		return o.Forbidden
	}
	reasons := r.reasons()
	for write := range reasons {
		reasons[write] += "; --destructive runs it"
	}
	maps.Copy(reasons, o.Forbidden)
	return reasons
}

// refusal returns an error if no run is safe: the warm-up and nearly all scenarios register instances.
func (r risks) refusal(o Options) error {
	if risk := r[harm.EphemeralNaming]; risk != nil && !o.Destructive {
		return risk
	}
	return nil
}

// statements say which harmful writes a plan leaves out, or makes on the user's request.
func (r risks) statements(plan *engine.Plan[*fixtures.Target]) (statements []reports.Statement) {
	made, leftOut := plan.Writes()
	for _, write := range append(harm.Writes(), harm.ManyConfigs) {
		switch risk := r[write]; {
		case risk == nil:
		case slices.Contains(made, string(write)) && risk.IsCertain():
			statements = append(statements, reports.Statement{
				Topic: "harm", Kind: reports.StatementWarning,
				Text: "This run may have damaged the server, as --destructive allows: " + risk.Reason() + ".",
			})
		case write == harm.ManyConfigs && slices.Contains(leftOut, string(write)): // whole areas are missing, and the user can often help
			statements = append(statements, reports.Statement{
				Topic: "harm", Kind: reports.StatementWarning, Details: []string{"To run them, " + risk.Remedy + ". --destructive accepts the risk."},
				Text: "The checks that change configurations were left out to protect the server: " + risk.Reason() + ".",
			})
		case slices.Contains(leftOut, string(write)):
			statements = append(statements, reports.Statement{
				Topic: "harm", Kind: reports.StatementNote,
				Text: "Some checks were left out to protect the server: " + risk.Reason() + ".",
			})
		}
	}
	return statements
}

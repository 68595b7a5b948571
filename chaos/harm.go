package chaos

import (
	"context"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

// riskOfConfigs returns why the run must not change configurations, or nil.
func (o Options) riskOfConfigs(ctx context.Context) *harm.Risk {
	outlastsRun := o.Cluster != nil && o.StartNew == nil && o.Cluster.Nodes()[0].Undo != nil
	if !outlastsRun || o.ReadOnly || o.Disposable {
		return nil
	}

	nodes := fixtures.HTTPOptionsOf(o.Cluster.Nodes())
	if o.Upgrade != nil {
		return harm.RiskOfManyConfigsBeforeRestart(ctx, nodes)
	}
	return harm.RiskOfManyConfigs(ctx, nodes)
}

// reasonAgainstConfigs is empty if the run may change configurations.
func (o Options) reasonAgainstConfigs() string {
	if o.configRisk == nil {
		return ""
	}
	return o.configRisk.Reason() + "; --disposable allows it"
}

func (o Options) harmStatements() []reports.Statement {
	if o.configRisk == nil {
		return nil
	}
	return []reports.Statement{{
		Topic: "harm", Kind: reports.StatementWarning, Details: []string{"To test them, " + o.configRisk.Remedy + ". --disposable accepts the risk."},
		Text: "Publications of configurations were left out to protect the servers: " + o.configRisk.Reason() + ".",
	}}
}

package conformance

import (
	"context"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// deployment is what the nodes of a target show about themselves before a run.
type deployment struct {
	shown      harm.Deployment
	conditions requirements.Deployment
	risks      risks
	// overload is the certain risk of a run for a cluster that is slow, nil if there is none.
	overload *harm.Risk
}

func deploymentOf(ctx context.Context, source fixtures.Source) deployment {
	target := source.Target()
	if target.HTTP == "" && target.GRPC == "" { // a plan for a release, without a server
		return deployment{}
	}
	shown := harm.Examine(ctx, fixtures.HTTPOptionsOf(target.All()))
	d := deployment{shown: shown, conditions: requirements.DeploymentWith(target, shown), risks: risksOf(ctx, shown, source)}
	if risk := shown.RiskOf(harm.ManyServices); risk.IsCertain() {
		d.overload = risk
	}
	return d
}

// disturbances returns the value for engine.Options.Disturbed. A node that has started before the others loads their instances 30 s
// later, which replaces its own newer ones. No API shows that this is still to come.
// Source: nacos 2.2.3 core/distributed/distro/task/load/DistroLoadDataTask.java; measured on 2.2.3
func disturbances(target *fixtures.Target) map[string]string {
	if target.Cluster == nil {
		return nil
	}
	return map[string]string{string(harm.EphemeralNaming): "the nodes of a cluster can replace each other's instances after a start"}
}

// carefulMaxLive is how many scenarios run at once on a cluster that an overload can damage.
const carefulMaxLive = 64

// maxLive returns the value for engine.Options.MaxLive.
func (d deployment) maxLive(o Options) int {
	if d.overload != nil && o.MaxLive == 0 {
		return carefulMaxLive
	}
	return o.MaxLive
}

// refusalAfter returns an error if the warm-up has shown a cluster to be so slow that the scenarios could damage it.
func (d deployment) refusalAfter(warm warmth, o Options) error {
	isSlow := !warm.steady || warm.answer > steadyAnswer
	if d.overload != nil && isSlow && !o.Destructive && !o.Source.IsDisposable() {
		refusal := *d.overload
		refusal.IsOfLoad = true
		refusal.Remedy = "try again when this one answers faster, or " + refusal.Remedy
		return &refusal
	}
	return nil
}

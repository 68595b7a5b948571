package conformance

import (
	"context"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
)

// deployment is what the nodes of a target show about themselves before a run.
type deployment struct {
	conditions requirements.Deployment
	risks      risks
}

func deploymentOf(ctx context.Context, source fixtures.Source) deployment {
	target := source.Target()
	if target.HTTP == "" && target.GRPC == "" { // a plan for a release, without a server
		return deployment{}
	}
	shown := harm.Examine(ctx, fixtures.HTTPOptionsOf(target.All()))
	return deployment{conditions: requirements.DeploymentWith(target, shown), risks: risksOf(shown, source)}
}

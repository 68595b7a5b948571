package restore

import (
	"context"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file is for servers that have little more than the APIs for clients, such as r-nacos.

// hasNamingOfV2 asks for two routes, because r-nacos has the namespaces of v2 and nothing else of it.
func (p *planner) hasNamingOfV2(ctx context.Context) bool {
	if p.Send(ctx, api.V2.ListNamespaces()).Namespaces() == nil {
		return false
	}

	return snapshot.IsNacos(p.found.Version()) || !p.Send(ctx, api.V2.ListServices(api.Service{})).LacksRoute()
}

// ignoresDetails reports whether the server answers requests for details and betas as it answers clients. For a server without
// configurations, it asks for a beta that does not exist: Nacos answers with status 200 and no data, r-nacos with 404. A failure
// counts as the latter, because such a server would release a beta to all clients.
func (p *planner) ignoresDetails(ctx context.Context) bool {
	if len(p.found.Configs) > 0 || p.IsV3() || snapshot.IsNacos(p.found.Version()) {
		return p.found.Lacks(snapshot.PartConfigDetails)
	}

	return p.Send(ctx, p.API.GetBeta(api.Config{DataID: "nacos-tck-unused"})).Status != http.StatusOK
}

// fitBasicServer keeps a publication from a server that would acknowledge it, and then give clients the wrong content.
func (p *planner) fitBasicServer(step *Step, c seed.Config) {
	if !p.hasBasicConfigs {
		return
	}

	var details []string
	for _, name := range snapshot.AttributesOfPart(snapshot.PartConfigDetails) {
		if p.wanted[step.Key].Attributes[name] != "" {
			details = append(details, name)
		}
	}

	switch {
	case c.Beta != "":
		step.Obstacle = "the server has no betas, and would release this content to all clients"
	case snapshot.DataKeyOf(c) != "" && !c.Decrypted:
		step.Obstacle = "it is encrypted, and the server stores no data key"
	case len(details) > 0 && step.Fields == nil:
		step.Remark = "the server may drop its " + strings.Join(details, ", ")
	}
}

// blockNotShown plans a step that cannot be taken for each durable item that the server has no API for.
func (p *planner) blockNotShown(notShown []compare.NotShown) {
	for _, n := range notShown {
		if n.Fields == nil && n.Kind != snapshot.Ephemeral {
			p.steps = append(p.steps, Step{Key: n.Key, Obstacle: "the server has no API that shows it"})
		}
	}
}

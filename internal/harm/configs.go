package harm

import (
	"context"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The row of ManyConfigs needs facts that Examine does not find. They cost a search of the database and a request that is no GET, which
// the commands that only read must not send.

type allowance struct{}

// AllowManyConfigs returns a context in which ManyConfigs is no risk. It is for a user who has allowed harm, and for the parts of a run
// that has already decided about its writes.
func AllowManyConfigs(ctx context.Context) context.Context {
	return context.WithValue(ctx, allowance{}, true)
}

// RiskOfManyConfigs returns why a run must not change many configurations on servers that outlast it, or nil. The run must end with
// Compact, and no node may restart before that.
func RiskOfManyConfigs(ctx context.Context, nodes []wire.HTTPOptions) *Risk {
	return riskOfManyConfigs(ctx, nodes, func(d Deployment) Fact { return lacksSnapshot(ctx, d, nodes) })
}

// RiskOfManyConfigsBeforeRestart is RiskOfManyConfigs for a run during which the nodes restart, so that its snapshot would come too late.
func RiskOfManyConfigsBeforeRestart(ctx context.Context, nodes []wire.HTTPOptions) *Risk {
	risk := riskOfManyConfigs(ctx, nodes, func(Deployment) Fact { return Yes })
	if risk != nil {
		risk.Effect = hidesConfigs + ", and the nodes restart during this run"
		risk.Remedy = "use an external database"
	}
	return risk
}

// riskOfManyConfigs stops at the first fact that rules the harm out.
func riskOfManyConfigs(ctx context.Context, nodes []wire.HTTPOptions, lacksSnapshot func(Deployment) Fact) *Risk {
	// A server without HTTP is no release of Nacos.
	if ctx.Value(allowance{}) != nil || len(nodes) == 0 || nodes[0].Address == "" {
		return nil
	}

	d := Examine(ctx, nodes)
	if d.RiskOf(ManyConfigs) != nil {
		d.nacos = isNacos(ctx, d, nodes[0])
	}
	if d.RiskOf(ManyConfigs) != nil {
		d.configsOfOthers = hasConfigsOfOthers(ctx, nodes[0])
	}
	if d.RiskOf(ManyConfigs) != nil {
		d.noSnapshot = lacksSnapshot(d)
	}
	return d.RiskOf(ManyConfigs)
}

// isNacos tells Nacos from other implementations, which do not have the defect. Every release shows its version and its start mode to
// anybody. A state that is refused or fails can be the work of a gateway, and says nothing.
func isNacos(ctx context.Context, d Deployment, node wire.HTTPOptions) Fact {
	if d.StoresConfigsWithRaft() {
		return Yes
	}

	isHidden := slices.ContainsFunc(d.Versions, isOfNacos)
	for _, v := range []*api.Version{api.V1, api.V3} {
		a := members.Ask(ctx, node, v.GetState())
		if version, _ := a.Content()["version"].(string); version != "" {
			return factOf(isOfNacos(version) && members.StartMode(a.Content()) != "")
		}
		isHidden = isHidden || (a.Status != http.StatusOK && a.Status != http.StatusNotFound && !a.LacksRoute())
	}

	if isHidden {
		return Unknown
	}
	return No
}

func isOfNacos(version string) bool {
	_, isVersion := release.Parse(version)
	return !isVersion || release.Compare(version, "1.0.0") >= 0
}

// hasConfigsOfOthers searches all namespaces, also those that no list has. It is No only if the answer is complete, and agrees with the
// counts in the list of namespaces.
func hasConfigsOfOthers(ctx context.Context, node wire.HTTPOptions) Fact {
	for _, v := range []*api.Version{api.V3, api.V1} {
		search := v.SearchConfigs(api.Config{Namespace: "*", Group: "*", DataID: "*"}, "")
		page := members.Ask(ctx, node, search)
		total, isCounted := page.Count()
		if !isCounted {
			continue
		}

		rows := page.Items()
		if slices.ContainsFunc(rows, isOfOthers) {
			return Yes
		}

		namespaces := members.Ask(ctx, node, v.ListNamespaces()).Namespaces()
		inNamespaces := 0
		for _, n := range namespaces {
			inNamespaces += n.Configs
		}
		if len(namespaces) > 0 && len(rows) >= max(total, inNamespaces) {
			return No
		}
	}
	return Unknown
}

// isOfOthers is false for a row in a list of configurations that a run has written.
func isOfOthers(row map[string]any) bool {
	return !slices.ContainsFunc([]string{"dataId", "group", "groupName", "tenant", "namespaceId"}, func(property string) bool {
		name, _ := row[property].(string)
		return redact.IsOfTests(name)
	})
}

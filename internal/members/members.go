// Package members asks the nodes of a cluster about their members, over whichever API they have.
package members

import (
	"cmp"
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// answerTime is the time limit of a request.
const answerTime = 5 * time.Second

var versions = []*api.Version{api.V3, api.V2, api.V1}

// Ask sends a request to a node, on a new connection.
func Ask(ctx context.Context, node wire.HTTPOptions, r api.Request) api.Answer {
	return api.HTTPAnswer(node.Send(ctx, r.HTTPRequest, answerTime))
}

// List returns the members that a node knows, nil if it does not say.
func List(ctx context.Context, node wire.HTTPOptions) []api.Member {
	for _, v := range versions {
		a := Ask(ctx, node, v.ListMembers())
		if all := a.Members(); len(all) > 0 || a.IsMissing() {
			addMissingGroups(ctx, node, all)
			return all
		}
	}
	return nil
}

// Healthy returns the sorted addresses of the members over which a node distributes instances.
func Healthy(ctx context.Context, node wire.HTTPOptions) []string {
	healthy, _ := ByHealth(List(ctx, node))
	return healthy
}

// ByHealth divides a member list into the addresses of Healthy and the others.
func ByHealth(listed []api.Member) (healthy, others []string) {
	for _, m := range listed {
		if m.State == "UP" || m.State == "SUSPICIOUS" {
			healthy = append(healthy, m.Address)
		} else {
			others = append(others, m.Address)
		}
	}
	return healthy, others
}

// Self returns the member that answers, and the version of the API in which it does. That is nil if the node does not say.
func Self(ctx context.Context, node wire.HTTPOptions) (api.Member, *api.Version) {
	for _, v := range versions {
		a := Ask(ctx, node, v.GetSelf())
		if m := a.Self(); m.Address != "" {
			return m, v
		}
		if a.IsMissing() {
			break
		}
	}
	return api.Member{}, nil
}

// Only returns the address of the member that answers, or "" if several do, as behind a load balancer.
func Only(ctx context.Context, node wire.HTTPOptions) string {
	const repeats = 7
	first, v := Self(ctx, node)
	for range repeats {
		if v == nil || Ask(ctx, node, v.GetSelf()).Self().Address != first.Address {
			return ""
		}
	}
	return first.Address
}

// State returns what a node says about its version and its settings, nil if it does not.
func State(ctx context.Context, node wire.HTTPOptions) map[string]any {
	state, _ := readState(ctx, node)
	return state
}

// StartMode returns "standalone" or "cluster" for the State of a node, and "" if that does not say.
func StartMode(state map[string]any) string {
	mode, _ := state["startup_mode"].(string)
	formerMode, _ := state["standalone_mode"].(string)
	return cmp.Or(mode, formerMode)
}

// The values of StartMode.
const (
	StandaloneMode = "standalone"
	ClusterMode    = "cluster"
)

func readState(ctx context.Context, node wire.HTTPOptions) (state map[string]any, answers bool) {
	for _, v := range []*api.Version{api.V1, api.V3} {
		a := Ask(ctx, node, v.GetState())
		if a.IsMissing() {
			return nil, false
		}
		if version, _ := a.Content()["version"].(string); version != "" {
			return a.Content(), true
		}
	}
	return nil, true
}

// Version returns the version that a node reports now, "" if it does not.
func Version(ctx context.Context, node wire.HTTPOptions) string {
	state, answers := readState(ctx, node)
	if version, shown := state["version"].(string); shown || !answers {
		return version
	}
	self, _ := Self(ctx, node)
	return self.Version
}

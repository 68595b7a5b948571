package members

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// CheckNamed returns an error unless some nodes are known to be all members of one cluster. A server that has no API for members counts
// as a single server.
func CheckNamed(ctx context.Context, nodes []wire.HTTPOptions) error {
	all, err := listedByAny(ctx, nodes)
	if err != nil || len(all) == 0 {
		return err
	}

	// An address can be a tunnel, or a second name of a node, so each node says which member it is.
	named := map[string]bool{}
	for _, node := range nodes {
		self := Only(ctx, node)
		if self == "" && lacksRoute(ctx, node, (*api.Version).GetSelf) {
			self = node.Address
		}
		if !slices.Contains(all, self) {
			return fmt.Errorf("expected %s to be one of the members %s, found a load balancer, another server or no answer",
				node.Address, strings.Join(all, ","))
		}
		named[self] = true
	}
	if len(named) < len(all) {
		return fmt.Errorf("expected all of the members %s, found %d of them", strings.Join(all, ","), len(named))
	}

	return nil
}

// listedByAny returns the members that any of the nodes knows, nil for single servers.
func listedByAny(ctx context.Context, nodes []wire.HTTPOptions) (all []string, err error) {
	isKnown := func(address string) bool { return slices.Contains(all, address) }
	for _, node := range nodes {
		listed := slices.Concat(ByHealth(List(ctx, node)))
		switch {
		case len(listed) == 0 && mayHaveMembers(ctx, node):
			return nil, fmt.Errorf("expected the member list of %s, found none", node.Address)
		case len(all) > 0 && !slices.ContainsFunc(listed, isKnown):
			return nil, fmt.Errorf("expected only the members %s, found %s of another cluster", strings.Join(all, ","), node.Address)
		case len(listed) > 1:
			all = append(all, slices.DeleteFunc(listed, isKnown)...)
		}
	}

	return all, nil
}

// mayHaveMembers is for a node that has shown no member list.
func mayHaveMembers(ctx context.Context, node wire.HTTPOptions) bool {
	if mode := StartMode(State(ctx, node)); mode != "" {
		return mode != StandaloneMode
	}

	return !lacksRoute(ctx, node, (*api.Version).ListMembers)
}

// lacksRoute reports whether a node has a request in no version of the API.
func lacksRoute(ctx context.Context, node wire.HTTPOptions, request func(*api.Version) api.Request) bool {
	return !slices.ContainsFunc(versions, func(v *api.Version) bool { return !Ask(ctx, node, request(v)).LacksRoute() })
}

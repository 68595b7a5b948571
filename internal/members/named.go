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
	var all []string
	for _, node := range nodes {
		listed := slices.Concat(ByHealth(List(ctx, node)))
		if len(listed) == 0 && mayHaveMembers(ctx, node) {
			return fmt.Errorf("expected the member list of %s, found none", node.Address)
		}

		isKnown := func(address string) bool { return slices.Contains(all, address) }
		if len(all) > 1 && !slices.ContainsFunc(listed, isKnown) {
			return fmt.Errorf("expected only the members %s, found %s of another cluster", strings.Join(all, ","), node.Address)
		}
		if len(listed) > len(all) {
			all = listed
		}
	}
	if len(all) <= 1 {
		return nil
	}

	// An address can be a tunnel, or a second name of a node, so each node says which member it is.
	named := map[string]bool{}
	for _, node := range nodes {
		self := Only(ctx, node)
		if self == "" {
			return fmt.Errorf("expected %s to be one of the members %s, found a load balancer or no answer", node.Address, strings.Join(all, ","))
		}
		named[self] = true
	}
	if len(named) < len(all) {
		return fmt.Errorf("expected all of the members %s, found %d of them", strings.Join(all, ","), len(named))
	}

	return nil
}

// mayHaveMembers is for a node that has shown no member list.
func mayHaveMembers(ctx context.Context, node wire.HTTPOptions) bool {
	if mode := StartMode(State(ctx, node)); mode != "" {
		return mode != StandaloneMode
	}

	return slices.ContainsFunc(versions, func(v *api.Version) bool { return !Ask(ctx, node, v.ListMembers()).LacksRoute() })
}

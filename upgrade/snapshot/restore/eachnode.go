package restore

import (
	"context"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
)

// isShownOnlyAtOneNode reports whether a step changes the metadata of a service's cluster in Nacos 1.x. Only the node that takes such a
// write shows it.
//
// Source: nacos 1.4.8 Cluster.update assigns a private field, and getMetadata reads the field of the superclass; seen on three nodes.
func (r *Plan) isShownOnlyAtOneNode(s Step) bool {
	if s.Kind != snapshot.Cluster || !release.Is1x(r.found.Version()) {
		return false
	}

	seen := s.guard.seen.Attributes
	wanted := r.items[s.Key].Attributes
	for _, attributes := range []snapshot.Attributes{seen, wanted} {
		for name := range attributes {
			if strings.HasPrefix(name, snapshot.MetadataPrefix) && seen[name] != wanted[name] {
				return true
			}
		}
	}

	return false
}

// repeatAtOtherNodes sends the write of a step to each node after the first node.
func (r *Plan) repeatAtOtherNodes(ctx context.Context, s Step) error {
	isAsSeenOrWritten := func(now snapshot.Item) bool {
		now.Count = 1 // a cluster with default settings is no item
		return isBetween(now, s.guard.seen, r.items[s.Key])
	}

	for _, node := range r.nodes[1:] {
		c := r.connect(node)
		err := c.write(ctx, s.write, s.guard, isAsSeenOrWritten, client.ReplicationTime)
		c.close()
		if err != nil {
			return fmt.Errorf("at %s: %w", node.HTTP, err)
		}
	}

	return nil
}

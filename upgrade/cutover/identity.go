package cutover

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// One server has the same data under each of its names, so a comparison with itself would say that it can be switched off.

// Identity is what a node says about itself. Servers in separate networks can have one address, but hardly at the same millisecond.
type Identity struct {
	// Name is the address at which the node was asked.
	Name string
	// Member is the address of the node in its cluster, or empty if the node does not show it.
	Member, Version string
	// Refreshed is the time at which the node last updated its own entry, in milliseconds, or 0.
	//
	// Source: nacos 3.2.2 ServerMemberManager.update.
	Refreshed float64
}

// Identify asks each node with GET requests.
func Identify(ctx context.Context, nodes []*fixtures.Target) (all []Identity) {
	for _, node := range nodes {
		id := Identity{Name: node.HTTP}
		if _, v := members.Self(ctx, node.HTTPOptions()); v != nil {
			a := members.Ask(ctx, node.HTTPOptions(), v.GetSelf())
			info, _ := a.Content()["extendInfo"].(map[string]any)
			id.Member = a.Self().Address
			id.Version = a.Self().Version
			id.Refreshed, _ = info["lastRefreshTime"].(float64)
		}
		all = append(all, id)
	}

	return all
}

// Identities has the nodes of both sides. A node can update its entry at any time, so the old nodes are asked before and after the
// new nodes.
type Identities struct{ OldBefore, New, OldAfter []Identity }

// Check returns an error if a node is on both sides.
func (ids Identities) Check() error {
	for _, node := range ids.New {
		if slices.ContainsFunc(ids.OldBefore, func(old Identity) bool { return old.Name == node.Name }) {
			return fmt.Errorf("expected two clusters, found %s in both", node.Name)
		}

		before := slices.IndexFunc(ids.OldBefore, func(old Identity) bool { return old.precedes(node) })
		if before >= 0 && slices.ContainsFunc(ids.OldAfter, node.precedes) {
			return fmt.Errorf("expected two clusters, found that %s and %s both lead to the server %s: correct the name or the tunnel",
				ids.OldBefore[before].Name, node.Name, plaintext.Line(node.Member))
		}
	}

	return nil
}

// precedes reports whether two identities can be an earlier and a later answer of one node.
func (id Identity) precedes(later Identity) bool {
	return id.Member == later.Member && id.Version == later.Version && id.Refreshed != 0 && id.Refreshed <= later.Refreshed
}

// mayOverlap reports whether a node could be on both sides although Check has not found it.
func (ids Identities) mayOverlap() bool {
	for _, node := range ids.New {
		for _, old := range slices.Concat(ids.OldBefore, ids.OldAfter) {
			if node.Member == "" || old.Member == "" || (node.Member == old.Member && min(node.Refreshed, old.Refreshed) == 0) {
				return true
			}
		}
	}

	return false
}

// mayBeOne reports whether neither the identities nor the snapshots tell the two sides apart.
func (c Clusters) mayBeOne() bool {
	hasOtherVersion := c.Old.Version() != c.New.Version() && c.Old.Version() != "" && c.New.Version() != ""
	hasOtherTimes := !maps.Equal(c.Old.Modified, c.New.Modified)
	hasOtherClients := len(c.Old.ClientHosts()) == 0 && len(c.New.ClientHosts()) > 0

	return c.Identities.mayOverlap() && !hasOtherVersion && !hasOtherTimes && !hasOtherClients
}

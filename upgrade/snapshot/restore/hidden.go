package restore

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
)

// MayHideUpdates reports whether a node lists a persistent instance of the snapshot with other values, as it does with the known defect
// update-hidden-after-restart.
func (r *Plan) MayHideUpdates() bool {
	isChanged := func(c compare.Change) bool {
		return c.Kind == snapshot.Instance && c.How == snapshot.Changed && c.IsLoss()
	}

	return slices.ContainsFunc(r.Diff.Changes, isChanged) || len(r.disputedInstances()) > 0
}

// disputedInstances returns the persistent instances of the snapshot that all nodes have, with different values.
func (r *Plan) disputedInstances() map[snapshot.Key]bool {
	keys := map[snapshot.Key]bool{}
	for _, d := range r.Diff.DisagreedAfter {
		if isOfInstanceValues(d) && r.items[snapshot.KeyOfDisagreement(d)].Count > 0 {
			keys[snapshot.KeyOfDisagreement(d)] = true
		}
	}

	return keys
}

func isOfInstanceValues(d seed.Disagreement) bool {
	return snapshot.Kind(d.Kind) == snapshot.Instance && snapshot.How(d.How) == snapshot.Changed
}

// readDisputed returns the attributes that each node shows for the disputed instances. It leaves out an instance that a node does not show.
func (r *Plan) readDisputed(ctx context.Context, p *planner) map[snapshot.Key][]snapshot.Attributes {
	keys := r.disputedInstances()
	shown := map[snapshot.Key][]snapshot.Attributes{}
	for _, node := range r.nodes {
		c := client.New(node, r.options.Rate)
		c.API = p.API
		items := capture.NewItemReader(c, node, p.found.Version(), nil)
		for key := range keys {
			it, isFound := items.Read(ctx, key).Get(func(cause error) {
				r.Diff.UnreadAfter = append(r.Diff.UnreadAfter, seed.Unread{
					Part: snapshot.PartServices, Namespace: key.Namespace, Name: key.Name, Node: node.HTTP, Cause: snapshot.Failed, Answer: cause.Error(),
				})
			})
			shown[key] = append(shown[key], it.Attributes)
			if !isFound {
				delete(keys, key)
				delete(shown, key)
			}
		}
		connection{client: c, items: items}.close()
	}

	return shown
}

// droppedAtSomeNodes is dropped for a disputed instance: no node may have a value that the snapshot lacks.
func (p *planner) droppedAtSomeNodes(key snapshot.Key, was snapshot.Attributes) (names []string) {
	for _, is := range p.disputed[key] {
		for name, value := range is {
			if was[name] != value {
				return nil
			}
		}

		for name := range was {
			if is[name] == "" && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)

	return names
}

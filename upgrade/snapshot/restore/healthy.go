package restore

import (
	"maps"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// A provider that moves deregisters its persistent instance at the old cluster, and registers it at the new cluster. The data then looks
// as after a deletion, so only the user can say what becomes of a healthy instance.

// Choice is what a catch-up does with the healthy persistent instances that the snapshot lacks. Without a choice, each copied instance
// among them is a conflict.
type Choice string

const (
	// Keep records that the instances belong to the server.
	Keep Choice = "keep"
	// Delete treats the instances like all other items.
	Delete Choice = "delete"
)

const stillHealthy = "the snapshot no longer has it, but it is healthy on the server: " +
	"add --healthy-instances keep if its provider has moved, or else --healthy-instances delete"

func isHealthyInstance(key snapshot.Key, it snapshot.Item) bool {
	return key.Kind == snapshot.Instance && it.Count > 0 && !it.IsUnhealthy && it.Attributes[snapshot.HealthyAttribute] == ""
}

// movedInstances returns the instances that Keep is for. A provider can move to a new address, so they need not have been copied.
func (p *planner) movedInstances(source snapshot.Snapshot) map[snapshot.Key]bool {
	if p.healthy != Keep {
		return nil
	}

	items := source.Items()
	moved := map[snapshot.Key]bool{}
	for key, it := range p.present {
		if isHealthyInstance(key, it) && items[key].Count == 0 && snapshot.WasRead(source.About(), key) {
			moved[key] = true
		}
	}

	return moved
}

// recordMoved takes the kept instances out of the copied items, so that no later catch-up deletes them while they are unhealthy.
func (c *Copy) recordMoved(r *Plan) {
	for key := range r.moved {
		c.moved[key] = true
		delete(c.items, key)
	}

	maps.DeleteFunc(c.moved, func(key snapshot.Key, _ bool) bool { return r.items[key].Count > 0 })
}

// HasMoved reports whether the user has kept a persistent instance that only the target has.
func (c *Copy) HasMoved(key snapshot.Key) bool { return c.moved[key] }

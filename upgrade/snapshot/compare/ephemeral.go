package compare

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// goneAddresses returns the ephemeral instances that each service has lost.
func (c *comparison) goneAddresses() map[snapshot.Key][]string {
	current := c.after.ServicesByKey()
	gone := map[snapshot.Key][]string{}
	for _, s := range c.before.Services {
		key := snapshot.ServiceKey(snapshot.Ephemeral, s, "")
		now := snapshot.EphemeralOf(current[key.Owner()])
		for _, member := range slices.Sorted(maps.Keys(snapshot.EphemeralOf(s))) {
			if _, stays := now[member]; !stays {
				gone[key] = append(gone[key], member)
			}
		}
	}

	return gone
}

// compareEphemeralSettings compares the ephemeral instances that both snapshots have. No API says whether a client or an operator has
// made a setting.
func (c *comparison) compareEphemeralSettings() {
	current := c.after.ServicesByKey()
	for _, s := range c.before.Services {
		now := snapshot.EphemeralOf(current[snapshot.ServiceKey(snapshot.Service, s, "")])
		for member, old := range snapshot.EphemeralOf(s) {
			instance, stays := now[member]
			was := snapshot.Item{Attributes: snapshot.InstanceAttributes(old), Count: 1}
			is := snapshot.Item{Attributes: snapshot.InstanceAttributes(instance), Count: 1}
			if !stays || len(was.Attributes)+len(is.Attributes) == 0 {
				continue
			}

			c.diff.Compared[snapshot.EphemeralSettings]++
			if d, differs := compareItem(snapshot.ServiceKey(snapshot.EphemeralSettings, s, member), was, is); differs {
				c.differences = append(c.differences, d)
			}
		}
	}
}

// noteOtherAddresses names the ephemeral instances that only the first of two deployments has, where the second has no fewer.
func (c *comparison) noteOtherAddresses() {
	positions := map[snapshot.Key]int{}
	for i, d := range c.differences {
		positions[d.Key] = i
	}

	for key, addresses := range c.goneAddresses() {
		was, is := c.old[key], c.now[key]
		detail := "only in the first: " + some(addresses)
		switch {
		case is.Count == was.Count:
			c.differences = append(c.differences, difference{Key: key, how: snapshot.Changed, detail: detail, was: was, is: is})
		case is.Count > was.Count && was.Count > 0:
			d := &c.differences[positions[key]]
			d.detail = joinDetails(d.detail, detail)
		}
	}
}

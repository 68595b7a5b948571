package snapshot

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// CompareInUse is Compare for two snapshots of the same server, whose clients went on between them. It excuses what they have
// published, and the instances and services that come and go. A deletion stays a loss, because a script can cause it as well as a
// client; the change says who made it. Of the disagreements between nodes, it keeps those that are new.
func CompareInUse(ctx context.Context, before, after Snapshot, node *fixtures.Target, rate int) Diff {
	d := Compare(before, after)
	c := newClient(node, rate)
	defer c.close()
	_ = c.chooseVersion(ctx) // without an answer, no history is found
	d.excusePublications(ctx, historyReader{client: c, before: before, after: after, old: before.configsByKey(), migrated: map[Key]bool{}})
	d.excuseDepartures(before, after)
	d.countFailedChecks(after)
	d.countNewAdministrators(before, after)
	for i, change := range d.Changes {
		if change.Kind == User && change.How == Changed { // it is the same deployment, even if its nodes have new addresses
			d.Changes[i].Excuse = ""
		}
	}
	d.DisagreedAfter = slices.DeleteFunc(slices.Clone(d.DisagreedAfter), func(now seed.Disagreement) bool {
		isCopy := Kind(now.Kind) == Ephemeral && How(now.How) != Missing // nodes keep copies of dead instances for minutes
		return isCopy || slices.ContainsFunc(d.DisagreedBefore, func(was seed.Disagreement) bool { return keyOf(was) == keyOf(now) })
	})
	return d
}

func (s Snapshot) configsByKey() map[Key]seed.Config {
	configs := map[Key]seed.Config{}
	for _, c := range s.Configs {
		if c.Tag == "" {
			configs[configKey(c)] = c
		}
	}
	return configs
}

func (d *Diff) excusePublications(ctx context.Context, h historyReader) {
	current := h.after.configsByKey()
	published := map[Key]bool{}
	for i := range d.Changes {
		switch c := &d.Changes[i]; {
		case !c.IsLoss():
		case c.losesKey: // a script that copies the content leaves a publication too, but no client can decrypt it
		case c.Kind == Config:
			h.explain(ctx, c)
			published[c.Key] = c.Republished
		case c.Kind == Beta && c.How == Missing && published[c.owner()]: // configurations come first
			if ContentHash(h.old[c.Key]) == ContentHash(current[c.owner()]) {
				c.Excuse = "a client has released it meanwhile"
				c.Republished = true
				c.isOfUse = true
			}
		}
	}
	d.Changes = slices.DeleteFunc(d.Changes, func(c Change) bool {
		// The move drops tags. Only another content can be the work of a client.
		isUnexplained := h.migrated[c.Key] && c.How == Changed && c.IsLoss() && ContentHash(h.old[c.Key]) != ContentHash(current[c.Key])
		if isUnexplained {
			d.UnreadAfter = append(d.UnreadAfter, seed.Unread{
				Part: partConfigs, Namespace: c.Namespace, Name: c.Name, Cause: unexplained,
				Answer: c.Detail + ", and Nacos 3 does not show whether a client has published it before the move to public",
			})
		}
		return isUnexplained
	})
}

// few is the number of clients that may leave, and of configurations that they may publish, however small a deployment is.
const few = 2

// excuseDepartures allows a tenth of the ephemeral instances to leave, or a few clients with all their instances. A service that has
// no instance left is a loss in any case, because its callers fail.
func (d *Diff) excuseDepartures(before, after Snapshot) {
	fewer := 0
	for _, c := range d.Changes {
		if c.Kind == Ephemeral && c.How == New {
			fewer -= c.Count
		} else if c.Kind == Ephemeral {
			fewer += c.Count
		}
	}
	excuse := ""
	if fewer*10 <= d.Compared[Ephemeral] {
		excuse = "clients come and go, and the server has at least nine tenths of the earlier number"
	} else if fewer <= instancesOfFewClients(before, after) {
		excuse = "clients come and go, and only one or two have left"
	}
	for i := range d.Changes {
		switch c := &d.Changes[i]; {
		case !c.IsLoss():
		case c.Kind == Ephemeral && c.How == Changed:
			c.Excuse = excuse
			c.isOfUse = true
		case c.expires:
			c.Excuse = "gone, but it had no instances, and servers remove empty services"
			c.isOfUse = true
		}
	}
}

// instancesOfFewClients counts the ephemeral instances of the addresses that no service has any more. It returns 0 if these addresses
// are more than a few, or more than those that stay.
func instancesOfFewClients(before, after Snapshot) (count int) {
	old := before.ephemeralAddresses()
	now := after.ephemeralAddresses()
	if fewer := len(old) - len(now); fewer > few || fewer > len(now) {
		return 0
	}
	for _, s := range before.Services {
		for _, i := range ephemeralOf(s) {
			if !now[addressOf(i)] {
				count++
			}
		}
	}
	return count
}

// countFailedChecks takes back the excuse of the persistent instances that have become unhealthy, if they are many or the last of their
// service. Then the new nodes probably cannot reach them.
func (d *Diff) countFailedChecks(after Snapshot) {
	failed := 0
	for _, c := range d.Changes {
		if c.isUnhealthy {
			failed++
		}
	}
	areMany := failed > few && failed*10 > d.Compared[Instance]
	services := after.servicesByKey()
	for i, c := range d.Changes {
		if c.isUnhealthy && (areMany || countHealthy(services[c.owner()].Instances) == 0) {
			d.Changes[i].Excuse = ""
		}
	}
}

// countNewAdministrators counts a new administrator as a change, if the servers had an administrator before. No API creates a second one,
// but the schema files before 2.4 do, with a well-known password.
func (d *Diff) countNewAdministrators(before, after Snapshot) {
	if !slices.ContainsFunc(before.Roles, func(r seed.Role) bool { return r.Role == administratorRole }) {
		return
	}
	for i, c := range d.Changes {
		if c.Kind == User && c.How == New && slices.Contains(after.Roles, seed.Role{Role: administratorRole, User: c.Name}) {
			d.Changes[i].countAsChanged("it is new, and may do everything, as " + administratorRole)
		}
	}
}

func (c *Change) countAsChanged(detail string) {
	c.How = Changed
	c.Detail = detail
	c.isUnwanted = true
}

// Frozen returns the comparison for a time in which changes were frozen: what clients have done is a loss too.
func (d Diff) Frozen() Diff {
	d.Changes = slices.Clone(d.Changes)
	for i := range d.Changes {
		c := &d.Changes[i]
		// An old backup or the files of one node can bring back what had been deleted. Clients make none of these kinds by running.
		if c.How == New && slices.Contains([]Kind{Instance, Config, Beta, Namespace, User}, c.Kind) {
			c.countAsChanged("it is new, although changes were frozen")
		}
		if c.isOfUse {
			if c.Republished {
				c.Detail += "; " + c.Excuse
			}
			c.Detail = strings.TrimPrefix(c.Detail, "; ")
			c.Excuse = ""
			c.Republished = false
		}
	}
	return d
}

func (d Diff) countRepublished() map[Kind]int {
	counts := map[Kind]int{}
	for _, c := range d.Changes {
		if c.Republished {
			counts[c.Kind]++
		}
	}
	return counts
}

// Republished counts what clients have published meanwhile: "3 of 50 configurations". It is empty for none.
func (d Diff) Republished() string { return d.shares(d.countRepublished()) }

// HasManyRepublished reports whether more configurations were published than people edit during an upgrade: more than ten, or more than
// a few that are more than a tenth of all.
func (d Diff) HasManyRepublished() bool {
	const most = 10
	count := d.countRepublished()[Config]
	return count > most || count > few && count*10 > d.Compared[Config]
}

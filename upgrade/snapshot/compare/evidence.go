package compare

import (
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// evidence is what can explain a difference, beside the two states of its item.
type evidence struct {
	isSameDeployment bool
	// oldRelease names the release of the first snapshot.
	oldRelease string
	// hasAdministrator is true if any user of the second snapshot is one.
	hasAdministrator bool
	// grantedNothing has the permissions that had no effect on the old release.
	grantedNothing map[snapshot.Key]bool
	// replaced has the roles and permissions whose users may do the same as before.
	replaced map[snapshot.Key]bool
	// unserved describes the items that clients no longer get as they are stored.
	unserved map[snapshot.Key]string
	// usage is nil unless the snapshots are of one deployment in use.
	usage *usage
}

func (c *comparison) evidence(u *usage) evidence {
	return evidence{
		isSameDeployment: c.isSameDeployment,
		oldRelease:       snapshot.MoveBetween(c.before, c.after).OldName,
		hasAdministrator: len(administrators(c.after)) > 0,
		grantedNothing:   c.permissionsWithoutEffect(),
		replaced:         c.replacedRights(),
		unserved:         newMismatches(c.before, c.after),
		usage:            u,
	}
}

func administrators(s snapshot.Snapshot) map[string]bool {
	users := map[string]bool{}
	for _, r := range s.Roles {
		if r.Role == seed.AdministratorRole {
			users[r.User] = true
		}
	}

	return users
}

// usage is what the clients of a deployment have done between two snapshots.
type usage struct {
	isFrozen bool
	// histories has the configurations that differ. now has all items of the second snapshot.
	histories map[snapshot.Key]history
	now       snapshot.Items
	// broughtBack has the new configurations and betas that are older than the first snapshot.
	broughtBack map[snapshot.Key]bool
	// furtherAdministrators has the administrators of the second snapshot, if the first snapshot already had one.
	furtherAdministrators map[string]bool

	// ephemeral counts the ephemeral instances of the first snapshot, and departed how many fewer there are now.
	ephemeral, departed int
	// ofFewClients is the result of instancesOfFewClients.
	ofFewClients int

	// persistent counts the persistent instances of the first snapshot, and failedChecks the ones that have become unhealthy.
	persistent, failedChecks int
	// healthyServices have a healthy instance in the second snapshot.
	healthyServices map[snapshot.Key]bool
}

func (c *comparison) usage(histories map[snapshot.Key]history, isFrozen bool) *usage {
	u := &usage{
		isFrozen: isFrozen, histories: histories, now: c.now,
		ephemeral: c.diff.Compared[snapshot.Ephemeral], ofFewClients: instancesOfFewClients(c.before, c.after),
		persistent: c.diff.Compared[snapshot.Instance], healthyServices: map[snapshot.Key]bool{},
	}

	if len(administrators(c.before)) > 0 {
		u.furtherAdministrators = administrators(c.after)
	}

	for key, service := range c.after.ServicesByKey() {
		u.healthyServices[key] = snapshot.CountHealthy(service.Instances) > 0
	}

	for _, d := range c.differences {
		if d.Kind == snapshot.Ephemeral {
			u.departed += d.was.Count - d.is.Count
		}
		if d.isOfHealthCheck() && d.is.IsUnhealthy {
			u.failedChecks++
		}
	}

	return u
}

// few is the number of clients that may leave, and of configurations that they may publish, however small a deployment is.
const few = 2

// reasonForDepartures allows a tenth of the ephemeral instances to leave, or a few clients with all their instances. It is not for a
// service that has no instance left, because the callers of that service fail.
func (u *usage) reasonForDepartures() Reason {
	switch {
	case u.departed*10 <= u.ephemeral:
		return FewInstancesLeft
	case u.departed <= u.ofFewClients:
		return FewClientsLeft
	}

	return Unexplained
}

// instancesOfFewClients counts the ephemeral instances of the addresses that no service has any more. It returns 0 if these addresses
// are more than a few, or more than the addresses that stay.
func instancesOfFewClients(before, after snapshot.Snapshot) (count int) {
	old := before.EphemeralAddresses()
	now := after.EphemeralAddresses()
	if fewer := len(old) - len(now); fewer > few || fewer > len(now) {
		return 0
	}

	for _, s := range before.Services {
		for _, i := range snapshot.EphemeralOf(s) {
			if !now[snapshot.AddressOf(i)] {
				count++
			}
		}
	}

	return count
}

// seemsUnreachable reports whether a persistent instance has become unhealthy as one of many, or as the last of its service. Then the
// new nodes probably cannot reach it.
func (u *usage) seemsUnreachable(d difference) bool {
	if u == nil || !d.is.IsUnhealthy {
		return false
	}

	areMany := u.failedChecks > few && u.failedChecks*10 > u.persistent

	return areMany || !u.healthyServices[d.Owner()]
}

// historyOf returns the zero value if no history of the item was read.
func (u *usage) historyOf(key snapshot.Key) history {
	if u == nil {
		return history{}
	}

	return u.histories[key]
}

// wasPublished reports whether a client has edited a configuration, or has ended a beta by releasing its content.
func (u *usage) wasPublished(d difference) bool {
	if !u.historyOf(d.Owner()).isEdit() {
		return false
	}

	isReleased := d.how == snapshot.Missing && d.was.Attributes["content"] == u.now[d.Owner()].Attributes["content"]

	return d.Kind == snapshot.Config || (d.Kind == snapshot.Beta && isReleased)
}

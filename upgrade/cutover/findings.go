package cutover

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// finding is a reason against a yes.
type finding struct {
	// It is about one item with a key, or else about a whole kind of data.
	key   snapshot.Key
	kind  string
	cause cause
	text  string
}

// name is how --accept-loss names the item.
func (f finding) name() string { return cmp.Or(f.kind, plaintext.Line(f.key.String())) }

func (c Clusters) findings(d compare.Diff) []finding {
	all := slices.Concat(c.lostSettings(), c.failedChecks(), c.differences(d), c.passwords(), c.unlisted())
	for _, each := range d.DisagreedAfter {
		if key := snapshot.KeyOfDisagreement(each); key.Kind != snapshot.Ephemeral {
			all = append(all, finding{key: key, cause: nodesDisagree, text: "in the new cluster: " + snapshot.DescribeDisagreement(each)})
		}
	}
	if slices.ContainsFunc(d.NotCompared(), isOfUnreadableBetas) {
		all = append(all, finding{kind: "betas", cause: unreadableBetas, text: "betas: " + capture.UnreadableBetas})
	}
	if c.LacksRecord {
		text := "whether both clusters have dropped copied settings: this machine has no record of a restore between these addresses"
		if len(c.OtherRecords) > 0 {
			text += ", only " + plaintext.List(c.OtherRecords, ", and ", 3)
		}
		all = append(all, finding{kind: "record of copies", cause: noRecord, text: text})
	}

	return all
}

func isOfUnreadableBetas(u seed.Unread) bool { return u.Answer == capture.UnreadableBetas }

// passwords finds the copied users who cannot log in. The same password has another hash each time that it is set, so only the record
// of the restore that has created a user can tell a random password from a chosen one. No restore creates an administrator.
func (c Clusters) passwords() (all []finding) {
	oldHashes := map[string]string{}
	for _, u := range c.Old.Users {
		oldHashes[u.Name] = snapshot.FingerprintOf(u)
	}

	for _, u := range c.New.Users {
		key := snapshot.Key{Kind: snapshot.User, Name: u.Name}
		oldHash, isOfOld := oldHashes[u.Name]
		hash := snapshot.FingerprintOf(u)
		random, wasCreated := c.RandomPasswords[u.Name]
		isAdministrator := slices.Contains(c.New.Roles, seed.Role{Role: seed.AdministratorRole, User: u.Name})

		switch {
		case hash != "" && hash == random:
			all = append(all, finding{key: key, cause: randomPassword, text: key.String() + ": still has the random password of the restore"})
		case hash != "" && (hash == oldHash || random != ""): // the old password is back, or somebody has set a password
		case wasCreated || (isOfOld && !isAdministrator):
			all = append(all, finding{key: key, cause: unknownPassword, text: "whether " + key.String() + " still has the random password of a restore"})
		}
	}

	return all
}

func (c Clusters) lostSettings() (all []finding) {
	for _, s := range c.Expired {
		text := s.String() + ": copied earlier, and now gone from both clusters"
		if s.IsOnEmptyService {
			text = s.String() + ": gone from the old cluster, and the new cluster drops them unless a provider registers"
		}

		switch {
		case !s.IsLost:
		case len(s.Fields) == 0:
			all = append(all, finding{key: s.Key, cause: lostWithoutValues, text: text})
		default:
			all = append(all, finding{key: s.Key, cause: lostWithValues, text: text + ": " + strings.Join(s.Fields, ", ")})
		}
	}

	return all
}

// failedChecks finds the instances that consumers would lose. A comparison of snapshots excuses the result of a health check, because
// time passes between its sides. Here both clusters check the same instance at the same time.
func (c Clusters) failedChecks() (all []finding) {
	old := c.Old.Items()
	failed := c.New.Items()
	maps.DeleteFunc(failed, func(key snapshot.Key, it snapshot.Item) bool {
		wasHealthy := old[key].Count > 0 && !old[key].IsUnhealthy && old[key].Attributes[snapshot.HealthyAttribute] == ""
		return !it.IsUnhealthy || !wasHealthy
	})

	for _, key := range slices.SortedFunc(maps.Keys(failed), snapshot.CompareKeys) {
		all = append(all, finding{key: key, cause: failedCheck, text: key.String() + ": healthy only at the old cluster"})
	}

	return all
}

func (c Clusters) differences(d compare.Diff) (all []finding) {
	oldServices := c.Old.ServicesByKey()
	belongsToNew := c.movedItems()
	for _, s := range c.Expired {
		belongsToNew[s.Key] = true
	}

	for _, change := range d.Changes {
		_, isOfOldService := oldServices[change.Owner()]
		switch {
		case change.Kind == snapshot.Service && change.How == snapshot.Changed && change.IsLoss(): // clients do not get what is stored
			all = append(all, finding{key: change.Key, cause: notServed, text: change.String()})
		case change.Kind == snapshot.Ephemeral || change.Kind == snapshot.Service: // they come and go with the clients
		case change.Kind == snapshot.Settings && !isOfOldService: // the old cluster has removed the service that its clients have left
		case change.How == snapshot.New && (compare.IsBuiltInAdministrator(change.Key) || belongsToNew[change.Key]):
		case change.How == snapshot.New || change.IsLoss():
			all = append(all, finding{key: change.Key, cause: c.causeOf(change), text: change.String() + sides[change.How]})
		}
	}

	return all
}

var sides = map[snapshot.How]string{snapshot.New: ": only the new cluster has it", snapshot.Missing: ": only the old cluster has it"}

// causeOf begins with the changes that no catch-up repairs.
func (c Clusters) causeOf(change compare.Change) cause {
	switch {
	case change.Reason == compare.NotServed:
		return notServed
	case change.Kind == snapshot.Access:
		return otherAccess
	case change.Kind == snapshot.Role && change.Member == seed.AdministratorRole && change.How == snapshot.Missing:
		return missingAdministrator
	case c.isOfNewAdministrator(change.Key):
		return newAdministrator
	case change.IsMadeUnhealthy:
		return madeUnhealthy
	case change.How == snapshot.New && change.Kind == snapshot.Instance:
		return newInstance
	case change.How == snapshot.New:
		return newItem
	}

	return notCopied
}

// isOfNewAdministrator reports whether an item is a user who is an administrator only at the new cluster, or that role.
func (c Clusters) isOfNewAdministrator(key snapshot.Key) bool {
	role := seed.Role{Role: seed.AdministratorRole, User: key.Name}
	isUserOrRole := key.Kind == snapshot.User || key == snapshot.RoleKey(role)

	return isUserOrRole && slices.Contains(c.New.Roles, role) && !slices.Contains(c.Old.Roles, role)
}

// movedItems returns the instances that the user has kept, and their settings. Those settings count only while the old cluster has an
// instance for them, because servers drop them with the last instance.
func (c Clusters) movedItems() map[snapshot.Key]bool {
	moved := map[snapshot.Key]bool{}
	mark := func(s seed.Service, i seed.Instance, hasMoved bool) {
		moved[snapshot.InstanceKey(s, i)] = hasMoved
		moved[snapshot.ClusterKey(s, i)] = hasMoved
		moved[snapshot.ServiceKey(snapshot.Settings, s, "")] = hasMoved
	}

	for _, s := range c.New.Services {
		for _, i := range s.Instances {
			if c.HasMoved(snapshot.InstanceKey(s, i)) {
				mark(s, i, true)
			}
		}
	}
	for _, s := range c.Old.Services {
		for _, i := range s.Instances {
			mark(s, i, false)
		}
	}

	return moved
}

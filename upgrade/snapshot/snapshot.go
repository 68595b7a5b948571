// Package snapshot is the state of a server as a seed: its items, its file, and what it lacks. The packages below it have one job each:
//
//   - capture reads a snapshot from the nodes of any server.
//   - served reads its items again as clients do.
//   - compare finds the differences between two snapshots, and decides which are losses.
//   - restore creates what a server lacks of a snapshot.
//
// The tests that capture, restore and compare together are in this folder. The package restore also has tables of its own decisions.
//
// stored.yaml lists what Nacos stores, and a test compares that table with the official schemas. A new kind of item needs its row in
// items.go, and its plan in restore/planner.go.
package snapshot

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Snapshot is the state of a server.
type Snapshot struct {
	seed.Seed
	// Modified has the time of each configuration, in milliseconds on the clock of the server. Files do not have it.
	Modified map[Key]int64
	// CheckPasswords has the hashes of the passwords of health checks. Files do not have them, because a short password can be guessed.
	CheckPasswords map[Key]string
	// Skipped has the names for which items were left out, once for each item. Files do not have them.
	Skipped []string
	// LargestContent is the size of the largest configuration in bytes. Files do not have it.
	LargestContent int
}

// IsBackup reports whether the snapshot has only the items that a restore has overwritten or deleted.
func (s Snapshot) IsBackup() bool { return len(s.About().Replaced) > 0 }

// Version returns the version of the server whose items the snapshot has, "" if it is not known.
func (s Snapshot) Version() string {
	if nodes := s.About().Nodes; len(nodes) > 0 {
		return nodes[0].Version
	}
	return ""
}

// Addresses returns those of the nodes that were read.
func (s Snapshot) Addresses() (addresses []string) {
	for _, n := range s.About().Nodes {
		addresses = append(addresses, n.Address)
	}

	return addresses
}

// NamespaceIDs returns all namespaces that have services or configurations.
func (s Snapshot) NamespaceIDs() (ids []string) {
	for _, service := range s.Services {
		ids = append(ids, NamespaceID(service.Namespace))
	}
	for _, c := range s.Configs {
		ids = append(ids, NamespaceID(c.Namespace))
	}
	return generic.SortedSet(ids)
}

// NamespaceID spells the default namespace as naming and Nacos 3 do. For configurations before 3.0, and in seeds, it is empty.
func NamespaceID(id string) string { return cmp.Or(id, api.DefaultNamespace) }

// OmitDefault returns a name as seeds have it.
func OmitDefault(name, byDefault string) string {
	if name == byDefault {
		return ""
	}
	return name
}

// Without returns the snapshot without the items of which skip chooses a name, and adds these names to Skipped.
func (s Snapshot) Without(skip func(name string) bool) Snapshot {
	s.Skipped = slices.Clone(s.Skipped)
	skips := func(names ...string) bool {
		chosen := slices.IndexFunc(names, skip)
		if chosen >= 0 {
			s.Skipped = append(s.Skipped, names[chosen])
		}
		return chosen >= 0
	}

	s.Namespaces = deleted(s.Namespaces, func(n seed.Namespace) bool { return skips(n.ID) })
	s.Services = deleted(s.Services, func(each seed.Service) bool { return skips(each.Namespace, each.Group, each.Name) })
	s.Configs = deleted(s.Configs, func(c seed.Config) bool { return skips(c.Namespace, c.Group, c.DataID) })
	s.Users = deleted(s.Users, func(u seed.User) bool { return skips(u.Name) })
	s.Roles = deleted(s.Roles, func(r seed.Role) bool { return skips(r.Role, r.User) })
	s.Permissions = deleted(s.Permissions, func(p seed.Permission) bool { return skips(p.Role) })
	return s
}

// deleted is slices.DeleteFunc on a copy.
func deleted[T any](all []T, isChosen func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), isChosen)
}

// Within returns the snapshot with the services and configurations of some namespaces, or as it is for none.
func (s Snapshot) Within(namespaces []string) Snapshot {
	if len(namespaces) == 0 {
		return s
	}
	outside := func(id string) bool { return !slices.Contains(namespaces, NamespaceID(id)) }
	s.Services = slices.DeleteFunc(slices.Clone(s.Services), func(each seed.Service) bool { return outside(each.Namespace) })
	s.Configs = slices.DeleteFunc(slices.Clone(s.Configs), func(c seed.Config) bool { return outside(c.Namespace) })
	return s
}

// IsNacos reports whether a server reports the version of a release of Nacos.
func IsNacos(version string) bool { return release.Compare(version, "1.0.0") >= 0 }

// IsBefore reports whether a server is known to be older than a release.
func IsBefore(version, other string) bool {
	return IsNacos(version) && release.Compare(version, other) < 0
}

// FirstListingDescriptions is the first release whose list of namespaces has their descriptions.
const FirstListingDescriptions = "2.2.0"

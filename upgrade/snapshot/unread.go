package snapshot

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Hides reports whether there may be data that was not read. A server without an API for accounts, switches, betas, clusters or the
// details of configurations has none.
func Hides(u seed.Unread) bool {
	ofEveryServer := []string{PartAll, PartNamespaces, PartServices, PartDisabled, PartConfigs, PartConfigTypes}
	return u.Cause != Unsupported || slices.Contains(ofEveryServer, u.Part)
}

// Unread returns the data that the server did not show. That does not include the clients, which are not compared.
func (s Snapshot) Unread() []seed.Unread {
	return slices.DeleteFunc(slices.Clone(s.About().Unread), func(u seed.Unread) bool { return u.Part == PartClients })
}

// IsComplete reports whether all data of the server was read.
func (s Snapshot) IsComplete() bool { return !slices.ContainsFunc(s.Unread(), Hides) }

// HasAllConfigs reports whether the snapshot has every configuration that the server lists, also those with the tenant "public".
func (s Snapshot) HasAllConfigs() bool {
	isOfConfigs := func(u seed.Unread) bool { return u.Part == PartConfigs || u.Part == PartAll }
	return !s.IsOfFirstFormat() && s.About().OnlyNamespaces == nil && !slices.ContainsFunc(s.Unread(), isOfConfigs)
}

var partNames = map[string]string{
	PartAll:              "all data",
	PartConfigs:          "configurations",
	PartUnlistedConfigs:  "configurations in namespaces that were never created",
	PartUnlistedServices: "services in namespaces that were never created",
	PartRaftGroups:       "the Raft groups, without which services may be outdated or missing",
	PartVersion:          "the version of the server",
	PartClientReads:      "what clients get for",
	PartDataKeys:         "data key of",
	PartClusters:         "settings of clusters",
	PartDisabled:         "disabled instances of",
	PartConfigDetails:    "details of configurations, such as tags and descriptions",
	PartConfigTypes:      "types of configurations",
}

// NameOfUnread says what was not read.
func NameOfUnread(u seed.Unread) string {
	what := cmp.Or(partNames[u.Part], u.Part)
	if u.Name != "" {
		what += " " + u.Name
	}
	if u.Namespace != "" {
		what += " in " + u.Namespace
	}
	if u.Node != "" {
		what += " at " + u.Node
	}
	return plaintext.Line(what)
}

// DescribeUnread says what was not read, and what to do about it.
func DescribeUnread(u seed.Unread) string {
	what := NameOfUnread(u)
	switch u.Cause {
	case Forbidden:
		return what + ": not allowed; log in as an administrator with --user"
	case Unsupported:
		return what + ": the server does not have this API"
	}
	return what + ": " + u.Answer
}

// The causes in seed.Unread.
const (
	Forbidden   = "forbidden"
	Unsupported = "unsupported"
	Failed      = "failed"
	// Hidden is for an API that seems to be missing, although the release of the server has it.
	Hidden = "hidden"
	// Unexplained is only in comparisons: an item differs, and its history is not known.
	Unexplained = "unexplained"
	// Unsaved is only in comparisons: the file has a format without this part.
	Unsaved = "unsaved"
)

// WasRead reports whether a snapshot would have the item if the server had it.
func WasRead(about seed.Snapshot, key Key) bool {
	if key.Namespace != "" && about.OnlyNamespaces != nil && !slices.Contains(about.OnlyNamespaces, RealNamespace(key.Namespace)) {
		return false
	}
	if len(about.Nodes) > 0 && about.Format < CurrentFormat && isNewInFormat(key) {
		return false
	}
	return !slices.ContainsFunc(about.Unread, func(u seed.Unread) bool {
		return HidesItem(u, key)
	})
}

// IsInDoubt reports whether a read has failed, at any node, that could have shown an item or other values of that item.
func IsInDoubt(about seed.Snapshot, key Key) bool {
	return slices.ContainsFunc(about.Unread, func(u seed.Unread) bool {
		u.Node = ""
		lacksAttributes := u.Part == PartVersion || (key.Kind == Config && AttributesOfPart(u.Part) != nil)

		return u.Cause != Unsupported && (lacksAttributes || mayBeOutdated(u, key.Kind) || HidesItem(u, key))
	})
}

// mayBeOutdated reports whether the items of a kind were read from Raft groups that are not known to work.
func mayBeOutdated(u seed.Unread, kind Kind) bool {
	return u.Part == PartRaftGroups && (kind.Part() == PartServices || kind == Switch)
}

// SearchFor returns the part that finds the items of a kind in namespaces that were never created, "" for a kind without namespaces.
func SearchFor(kind Kind) string {
	switch kind.Part() {
	case PartServices:
		return PartUnlistedServices
	case PartConfigs, PartBetas:
		return PartUnlistedConfigs
	}

	return ""
}

// isNewInFormat reports whether snapshots of the first format lack an item.
func isNewInFormat(key Key) bool {
	if key.Kind == Switch {
		known, _ := findSwitch(key)
		return known.isNew
	}
	return key.Namespace == TenantPublic
}

// The parts of a state, in seed.Unread.
const (
	PartAll         = "all"
	PartNamespaces  = "namespaces"
	PartServices    = "services"
	PartConfigs     = "configs"
	PartBetas       = "betas"
	PartDataKeys    = "dataKeys"
	PartUsers       = "users"
	PartRoles       = "roles"
	PartPermissions = "permissions"
	PartSwitches    = "switches"
	PartClients     = "clients"

	// PartVersion decides how permissions and some attributes are read. PartClientReads has the reads over the APIs for clients.
	PartVersion     = "version"
	PartClientReads = "clientReads"

	// PartRaftGroups is whether the groups work that have the services and the switches.
	PartRaftGroups = "raftGroups"

	// These parts are the searches over all namespaces. After a failure, OnlyNamespaces says which items the snapshot has.
	PartUnlistedConfigs  = "unlistedConfigs"
	PartUnlistedServices = "unlistedServices"

	// Only a server that has no more than the APIs for clients lacks these parts.
	PartClusters      = "clusters"
	PartDisabled      = "disabledInstances"
	PartConfigDetails = "configDetails"
	PartConfigTypes   = "configTypes"
)

// Covers reports whether an item is among those that were not read.
func Covers(u seed.Unread, part, namespace, name string) bool {
	inPart := u.Part == part || u.Part == PartAll || (u.Part == PartConfigs && part == PartBetas)
	return inPart && (u.Namespace == "" || u.Namespace == namespace) && (u.Name == "" || u.Name == name)
}

// HidesItem reports whether the first node may have an item that it did not show.
func HidesItem(u seed.Unread, key Key) bool {
	part := key.Kind.Part()
	if slices.Contains(kindsOfPart[u.Part], key.Kind) {
		part = u.Part
	}

	return u.Node == "" && Covers(u, part, key.Namespace, key.Name)
}

// kindsOfPart has the parts that are only some of the items of a service.
var kindsOfPart = map[string][]Kind{PartClusters: {Cluster}, PartDisabled: {Instance, Ephemeral}}

// AttributesOfPart returns the attributes of configurations that a part consists of. The other parts consist of whole items.
func AttributesOfPart(part string) []string {
	switch part {
	case PartConfigDetails:
		return []string{"appName", "desc", "effect", DataKeyAttribute, "schema", "tags", "use"}
	case PartConfigTypes:
		return []string{"type"}
	}

	return nil
}

// Concerns reports whether items of a kind were not read whole.
func Concerns(u seed.Unread, kind Kind) bool {
	lacksAttributes := kind == Config && AttributesOfPart(u.Part) != nil
	lacksNamespaces := u.Part == SearchFor(kind) && Hides(u)
	lacksItems := lacksNamespaces || slices.Contains(kindsOfPart[u.Part], kind) || mayBeOutdated(u, kind)

	return lacksAttributes || lacksItems || Covers(u, kind.Part(), u.Namespace, u.Name)
}

// Lacks reports whether the first node has no API for a part.
func (s Snapshot) Lacks(part string) bool {
	return slices.ContainsFunc(s.About().Unread, func(u seed.Unread) bool { return u.Part == part && u.Node == "" && u.Cause == Unsupported })
}

package snapshot

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Hides reports whether there may be data that was not read. A server without an API for accounts, switches or betas has none.
func Hides(u seed.Unread) bool {
	return u.Cause != Unsupported || slices.Contains([]string{partAll, partNamespaces, partServices, partConfigs}, u.Part)
}

// Unread returns the data that the server did not show. That does not include the clients, which are not compared.
func (s Snapshot) Unread() []seed.Unread {
	return slices.DeleteFunc(slices.Clone(s.about().Unread), func(u seed.Unread) bool { return u.Part == partClients })
}

// IsComplete reports whether all data of the server was read.
func (s Snapshot) IsComplete() bool { return !slices.ContainsFunc(s.Unread(), Hides) }

// HasAllConfigs reports whether the snapshot has every configuration that the server lists, also those with the tenant "public".
func (s Snapshot) HasAllConfigs() bool {
	isOfConfigs := func(u seed.Unread) bool { return u.Part == partConfigs || u.Part == partAll }
	return !s.isOfFirstFormat() && s.about().OnlyNamespaces == nil && !slices.ContainsFunc(s.Unread(), isOfConfigs)
}

// IsComplete reports whether all data of the first snapshot was compared.
func (d Diff) IsComplete() bool { return len(d.NotCompared()) == 0 }

// NewlyUnread returns the parts that only the first snapshot has.
func (d Diff) NewlyUnread() []seed.Unread {
	return slices.DeleteFunc(slices.Clone(d.UnreadAfter), func(u seed.Unread) bool {
		return slices.ContainsFunc(d.UnreadBefore, func(before seed.Unread) bool { return covers(before, u.Part, u.Namespace, u.Name) })
	})
}

// NotCompared returns the parts that either snapshot lacks, and that may have data.
func (d Diff) NotCompared() []seed.Unread {
	parts := d.NewlyUnread()
	for _, u := range d.UnreadBefore {
		if Hides(u) {
			parts = append(parts, u)
		}
	}
	return parts
}

// DescribeUnread says what was not read, and what to do about it.
func DescribeUnread(u seed.Unread) string {
	what := map[string]string{partAll: "all data", partConfigs: "configurations", partDataKeys: "data key of"}[u.Part]
	if what == "" {
		what = u.Part
	}
	if u.Name != "" {
		what += " " + u.Name
	}
	if u.Namespace != "" {
		what += " in " + u.Namespace
	}
	if u.Node != "" {
		what += " at " + u.Node
	}
	switch u.Cause {
	case Forbidden:
		return what + ": not allowed; log in as an administrator with --user"
	case Unsupported:
		return what + ": the server does not have this API"
	}
	return what + ": " + u.Answer
}

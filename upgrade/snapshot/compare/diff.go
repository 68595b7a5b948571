package compare

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Diff is the comparison of two snapshots.
type Diff struct {
	Changes []Change `json:"changes"`
	// Compared counts the items of the first snapshot that the second one could have shown.
	Compared map[snapshot.Kind]int `json:"compared"`
	// UnreadBefore and UnreadAfter were not compared.
	UnreadBefore []seed.Unread `json:"unreadBefore,omitempty"`
	UnreadAfter  []seed.Unread `json:"unreadAfter,omitempty"`
	// DisagreedBefore and DisagreedAfter are the differences between the nodes of each snapshot.
	DisagreedBefore []seed.Disagreement `json:"disagreedBefore,omitempty"`
	DisagreedAfter  []seed.Disagreement `json:"disagreedAfter,omitempty"`
	// NotShown is the data of the first snapshot for which the second server has no API. It was not compared.
	NotShown []NotShown `json:"notShown,omitempty"`
	snapshot.Omissions
}

// NotShown is an item, or some of its fields.
type NotShown struct {
	snapshot.Key
	// Fields is empty for the whole item.
	Fields []string `json:"fields,omitempty"`
}

func (n NotShown) String() string {
	if len(n.Fields) == 0 {
		return n.Key.String()
	}

	return n.Key.String() + ": its " + strings.Join(n.Fields, ", ")
}

// Of returns the part of a comparison that concerns some kinds.
func (d Diff) Of(chosen func(snapshot.Kind) bool) Diff {
	otherPart := func(u seed.Unread) bool {
		return !slices.ContainsFunc(snapshot.Kinds(), func(k snapshot.Kind) bool { return chosen(k) && snapshot.Concerns(u, k) })
	}
	otherKind := func(each seed.Disagreement) bool { return !chosen(snapshot.Kind(each.Kind)) }
	part := Diff{
		Changes:         slices.DeleteFunc(slices.Clone(d.Changes), func(c Change) bool { return !chosen(c.Kind) }),
		Compared:        maps.Clone(d.Compared),
		UnreadBefore:    slices.DeleteFunc(slices.Clone(d.UnreadBefore), otherPart),
		UnreadAfter:     slices.DeleteFunc(slices.Clone(d.UnreadAfter), otherPart),
		DisagreedBefore: slices.DeleteFunc(slices.Clone(d.DisagreedBefore), otherKind),
		DisagreedAfter:  slices.DeleteFunc(slices.Clone(d.DisagreedAfter), otherKind),
		NotShown:        slices.DeleteFunc(slices.Clone(d.NotShown), func(n NotShown) bool { return !chosen(n.Kind) }),
		Omissions:       d.Omissions,
	}
	maps.DeleteFunc(part.Compared, func(k snapshot.Kind, _ int) bool { return !chosen(k) })
	return part
}

// Shortened keeps a number of losses of each kind, and as many other changes and disagreements.
func (d Diff) Shortened(most int) Diff {
	type class struct {
		kind   snapshot.Kind
		isLoss bool
	}
	counts := map[class]int{}
	d.Changes = slices.DeleteFunc(slices.Clone(d.Changes), func(c Change) bool {
		its := class{kind: c.Kind, isLoss: c.IsLoss()}
		counts[its]++
		return counts[its] > most
	})
	d.NotShown = d.NotShown[:min(len(d.NotShown), most)]
	for _, list := range []*[]seed.Disagreement{&d.DisagreedBefore, &d.DisagreedAfter} {
		byKind := map[string]int{}
		*list = slices.DeleteFunc(slices.Clone(*list), func(each seed.Disagreement) bool {
			byKind[each.Kind]++
			return byKind[each.Kind] > most
		})
	}
	return d
}

// HasLoss reports whether any change is a loss.
func (d Diff) HasLoss() bool { return slices.ContainsFunc(d.Changes, Change.IsLoss) }

// Losses counts the items that are lost in one way: "8 of 8 persistent instances, 1 of 3 configurations". It is empty for none.
func (d Diff) Losses(how snapshot.How) string {
	counts := map[snapshot.Kind]int{}
	for _, c := range d.Changes {
		effect := c.How
		if c.Kind == snapshot.Ephemeral { // those that are fewer are missing
			effect = snapshot.Missing
		}
		if c.IsLoss() && effect == how {
			counts[c.Kind] += c.Count
		}
	}
	if counts[snapshot.Instance] > 0 { // a service is lost with its instances
		delete(counts, snapshot.Service)
	}
	return d.shares(counts)
}

// Kept counts the items that were compared, and that are neither missing nor changed, with or without an excuse.
func (d Diff) Kept() map[snapshot.Kind]int {
	kept := maps.Clone(d.Compared)
	for _, c := range d.Changes {
		if !c.Reason.isOfNewItem() && kept[c.Kind] > 0 {
			kept[c.Kind] = max(kept[c.Kind]-c.Count, 0)
		}
	}
	return kept
}

// shares relates numbers of items to those that were compared.
func (d Diff) shares(counts map[snapshot.Kind]int) string {
	var parts []string
	for _, kind := range snapshot.Kinds() {
		switch count := counts[kind]; {
		case count == 0:
		case kind == snapshot.Switch || kind == snapshot.Access || count > d.Compared[kind]: // the first snapshot had only defaults
			parts = append(parts, kind.Count(count))
		default:
			parts = append(parts, fmt.Sprint(count, " of ", kind.Count(d.Compared[kind])))
		}
	}
	return strings.Join(parts, ", ")
}

// IsComplete reports whether all data of the first snapshot was compared.
func (d Diff) IsComplete() bool { return len(d.NotCompared()) == 0 }

// NewlyUnread returns the parts that only the first snapshot has.
func (d Diff) NewlyUnread() []seed.Unread {
	return slices.DeleteFunc(slices.Clone(d.UnreadAfter), func(u seed.Unread) bool {
		return slices.ContainsFunc(d.UnreadBefore, func(before seed.Unread) bool { return snapshot.Covers(before, u.Part, u.Namespace, u.Name) })
	})
}

// NotCompared returns the parts that either snapshot lacks, and that may have data.
func (d Diff) NotCompared() []seed.Unread {
	parts := d.NewlyUnread()
	for _, u := range d.UnreadBefore {
		if snapshot.Hides(u) {
			parts = append(parts, u)
		}
	}
	if len(parts) == 0 { // the second server can fail in a part for which the first has no API
		return slices.DeleteFunc(slices.Clone(d.UnreadAfter), func(u seed.Unread) bool { return !snapshot.Hides(u) })
	}

	return parts
}

func (d Diff) countRepublished() map[snapshot.Kind]int {
	counts := map[snapshot.Kind]int{}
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
	count := d.countRepublished()[snapshot.Config]
	return count > most || (count > few && count*10 > d.Compared[snapshot.Config])
}

// NoLongerShown counts the items of the first snapshot that the servers did not show for the second one: "1 of 561 configurations".
// It is empty for none.
func NoLongerShown(before, after snapshot.Snapshot) string {
	all := map[snapshot.Kind]int{}
	unread := map[snapshot.Kind]int{}
	now := after.Items()
	for key, was := range before.WithoutAIRegistry(nil).Items() {
		all[key.Kind] += was.Count
		if _, found := now[key]; !found && key.Kind != snapshot.Access && !snapshot.WasRead(after.About(), key) {
			unread[key.Kind] += was.Count
		}
	}
	var parts []string
	for _, kind := range snapshot.Kinds() {
		if unread[kind] > 0 {
			parts = append(parts, fmt.Sprint(unread[kind], " of ", kind.Count(all[kind])))
		}
	}
	return strings.Join(parts, ", ")
}

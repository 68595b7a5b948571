package snapshot

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// How is how an item differs in the second snapshot.
type How string

const (
	Missing How = "missing"
	Changed How = "changed"
	New     How = "new"
)

// Change is an item that differs.
type Change struct {
	Key
	How How `json:"how"`
	// Detail names the attributes that differ. It has no contents, data keys or values of metadata, which can be secrets.
	Detail string `json:"detail,omitempty"`
	// Count is 1, or the number by which the ephemeral instances of a service differ.
	Count int `json:"count"`
	// Excuse says why the change is no loss.
	Excuse string `json:"excuse,omitempty"`
	// Republished is true if the excuse is that a client has published the configuration meanwhile.
	Republished bool `json:"republished,omitempty"`

	// expires is true if the item comes and goes by itself.
	expires bool
	// losesKey is true if a configuration or beta has the same content, but no longer the data key that belongs to it.
	losesKey bool
	// losesAttribute is true if an attribute that had a value has its default now.
	losesAttribute bool
	// isOfUse is true if the excuse is that clients have gone on working.
	isOfUse bool
	// isUnwanted is true for a new item that counts as a change.
	isUnwanted bool
	// isReplaced is true for a missing role or permission whose users have kept their rights.
	isReplaced bool
	// isOfHealthCheck is true if only the result of a health check differs. isUnhealthy is the new result.
	isOfHealthCheck, isUnhealthy bool
}

// IsLoss reports whether something of the first snapshot is missing or changed without an excuse.
func (c Change) IsLoss() bool { return c.How != New && c.Excuse == "" }

func (c Change) String() string {
	text := c.Key.String()
	for _, remark := range []string{c.Detail, c.Excuse} {
		if remark != "" {
			text += ": " + remark
		}
	}
	return text
}

// Diff is the comparison of two snapshots.
type Diff struct {
	Changes []Change `json:"changes"`
	// Compared counts the items of the first snapshot that the second one could have shown.
	Compared map[Kind]int `json:"compared"`
	// UnreadBefore and UnreadAfter were not compared.
	UnreadBefore []seed.Unread `json:"unreadBefore,omitempty"`
	UnreadAfter  []seed.Unread `json:"unreadAfter,omitempty"`
	// DisagreedBefore and DisagreedAfter are the differences between the nodes of each snapshot.
	DisagreedBefore []seed.Disagreement `json:"disagreedBefore,omitempty"`
	DisagreedAfter  []seed.Disagreement `json:"disagreedAfter,omitempty"`
	Omissions
}

// Compare returns what is missing, changed or new in the second snapshot.
func Compare(before, after Snapshot) Diff {
	before = before.withoutAIRegistry(nil)
	old := before.items()
	after = after.withoutAIRegistry(old)
	now := after.items()
	a, b := before.about(), after.about()
	d := Diff{
		Changes: []Change{}, Compared: map[Kind]int{}, UnreadBefore: before.Unread(), UnreadAfter: after.Unread(),
		DisagreedBefore: a.Disagreements, DisagreedAfter: b.Disagreements,
	}
	d.omitHidden(before, after, old, now)
	d.omitUnsavedDataKeys(before, after, old, now)
	followMoves(old, now)
	d.comparePermissions(before, after)
	isPermission := func(key Key, _ item) bool { return key.Kind == Permission }
	maps.DeleteFunc(old, isPermission)
	maps.DeleteFunc(now, isPermission)
	for key, was := range old {
		is, found := now[key]
		if !found && (key.Kind == Access || !wasRead(b, key)) {
			continue
		}
		d.Compared[key.Kind] += was.count
		if c, differs := compareItem(key, was, is); differs {
			c.Excuse = cmp.Or(c.Excuse, excuse(c, after))
			d.Changes = append(d.Changes, c)
		}
	}
	for key, is := range now {
		if _, found := old[key]; !found && key.Kind != Access && wasRead(a, key) {
			d.Changes = append(d.Changes, newItem(key, is))
		}
	}
	d.compareEphemeral(before, after)
	d.compareUsers(before, after)
	slices.SortFunc(d.Changes, func(a, b Change) int { return compareKeys(a.Key, b.Key) })
	return d
}

// wasRead reports whether a snapshot would have the item if the server had it.
func wasRead(about seed.Snapshot, key Key) bool {
	if key.Namespace != "" && about.OnlyNamespaces != nil && !slices.Contains(about.OnlyNamespaces, realNamespace(key.Namespace)) {
		return false
	}
	if len(about.Nodes) > 0 && about.Format < CurrentFormat && isNewInFormat(key) {
		return false
	}
	return !slices.ContainsFunc(about.Unread, func(u seed.Unread) bool {
		return u.Node == "" && covers(u, key.Kind.part(), key.Namespace, key.Name)
	})
}

// isNewInFormat reports whether snapshots of the first format lack an item.
func isNewInFormat(key Key) bool {
	if key.Kind == Switch {
		known, _ := findSwitch(key)
		return known.isNew
	}
	return key.Namespace == TenantPublic
}

// compareItem gets the zero value for an item that is missing.
func compareItem(key Key, was, is item) (c Change, differs bool) {
	c = Change{Key: key, How: Changed, Count: 1, expires: was.expires}
	switch {
	case key.Kind == Ephemeral:
		c.Detail = fmt.Sprintf("%d before, %d now", was.count, is.count)
		c.Count = was.count - is.count
		if is.count == 0 {
			c.How = Missing
		} else if c.Count < 0 {
			c.How = New
			c.Count = -c.Count
		}
		return c, c.Count != 0
	case is.count == 0:
		c.How = Missing
		if key.Kind == Switch {
			known, _ := findSwitch(key)
			c.Detail = strings.TrimSpace(fmt.Sprintf("%s before, now the default %s", was.attributes["value"], known.byDefault))
		}
		return c, true
	}
	c.Detail = differences(was.attributes, is.attributes)
	c.expires = false
	if c.Detail == "" && was.isUnhealthy != is.isUnhealthy {
		c.Detail = fmt.Sprintf("healthy was %t, is %t", !was.isUnhealthy, !is.isUnhealthy)
		c.Excuse = "its health check decides that"
		c.isOfHealthCheck = true
		c.isUnhealthy = is.isUnhealthy
	}
	for name := range was.attributes {
		c.losesAttribute = c.losesAttribute || is.attributes[name] == ""
	}
	oldKey := was.attributes[dataKey]
	c.losesKey = oldKey != "" && oldKey != is.attributes[dataKey] && was.attributes["content"] == is.attributes["content"]
	return c, c.Detail != ""
}

// newItem counts a switch as changed, because it had its default before.
func newItem(key Key, is item) Change {
	c := Change{Key: key, How: New, Count: is.count, expires: is.expires}
	switch key.Kind {
	case Switch:
		c.How = Changed
		c.Detail = "the default before, now " + is.attributes["value"]
	case Ephemeral:
		c.Detail = fmt.Sprintf("0 before, %d now", is.count)
	}
	return c
}

func differences(was, is attributes) string {
	if maps.Equal(was, is) {
		return ""
	}
	show := func(value string) string { return plaintext.Cut(cmp.Or(value, "the default"), 60) }
	var all []string
	for _, name := range sortedSet(slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))) {
		switch {
		case was[name] == is[name]:
		case name == dataKey:
			all = append(all, describeDataKey(was[name], is[name]))
		case name == "content" || name == "headers" || name == checkPassword || strings.HasPrefix(name, metadataPrefix):
			all = append(all, name+" differs")
		default:
			all = append(all, fmt.Sprintf("%s was %s, is %s", name, show(was[name]), show(is[name])))
		}
	}
	return strings.Join(all, "; ")
}

// excuse returns why a difference is to be expected between two servers, or "".
func excuse(c Change, after Snapshot) string {
	isAdministrator := c.Name == administrator && (c.Kind == User || c.Kind == Role && c.Member == administratorRole)
	switch {
	case c.Kind == Service && c.expires:
		return "gone, but it had no persistent instances, and servers remove empty services"
	case isAdministrator && !slices.ContainsFunc(after.Roles, func(r seed.Role) bool { return r.Role == administratorRole }):
		return "missing, because since 2.4 a new server has no administrator until you create one"
	case c.Kind == Access:
		name := strings.TrimPrefix(c.Name, "to ")
		ofClients := slices.ContainsFunc(anonymousReads(), func(r anonymousRead) bool { return r.name == name && r.ofClients })
		if !ofClients && after.about().Anonymous[name] == refused {
			return "only administrators need that, and Nacos 3 asks them to log in"
		}
	}
	return ""
}

// Of returns the part of a comparison that concerns some kinds.
func (d Diff) Of(chosen func(Kind) bool) Diff {
	otherPart := func(u seed.Unread) bool {
		return !slices.ContainsFunc(Kinds(), func(k Kind) bool { return chosen(k) && covers(u, k.part(), u.Namespace, u.Name) })
	}
	otherKind := func(each seed.Disagreement) bool { return !chosen(Kind(each.Kind)) }
	part := Diff{
		Changes:         slices.DeleteFunc(slices.Clone(d.Changes), func(c Change) bool { return !chosen(c.Kind) }),
		Compared:        maps.Clone(d.Compared),
		UnreadBefore:    slices.DeleteFunc(slices.Clone(d.UnreadBefore), otherPart),
		UnreadAfter:     slices.DeleteFunc(slices.Clone(d.UnreadAfter), otherPart),
		DisagreedBefore: slices.DeleteFunc(slices.Clone(d.DisagreedBefore), otherKind),
		DisagreedAfter:  slices.DeleteFunc(slices.Clone(d.DisagreedAfter), otherKind),
		Omissions:       d.Omissions,
	}
	maps.DeleteFunc(part.Compared, func(k Kind, _ int) bool { return !chosen(k) })
	return part
}

// Shortened keeps a number of losses of each kind, and as many other changes and disagreements.
func (d Diff) Shortened(most int) Diff {
	type class struct {
		kind   Kind
		isLoss bool
	}
	counts := map[class]int{}
	d.Changes = slices.DeleteFunc(slices.Clone(d.Changes), func(c Change) bool {
		its := class{kind: c.Kind, isLoss: c.IsLoss()}
		counts[its]++
		return counts[its] > most
	})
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
func (d Diff) Losses(how How) string {
	counts := map[Kind]int{}
	for _, c := range d.Changes {
		effect := c.How
		if c.Kind == Ephemeral { // those that are fewer are missing
			effect = Missing
		}
		if c.IsLoss() && effect == how {
			counts[c.Kind] += c.Count
		}
	}
	if counts[Instance] > 0 { // a service is lost with its instances
		delete(counts, Service)
	}
	return d.shares(counts)
}

// Kept counts the items that were compared, and that are neither missing nor changed, with or without an excuse.
func (d Diff) Kept() map[Kind]int {
	kept := maps.Clone(d.Compared)
	for _, c := range d.Changes {
		if c.How != New && !c.isUnwanted && kept[c.Kind] > 0 {
			kept[c.Kind] = max(kept[c.Kind]-c.Count, 0)
		}
	}
	return kept
}

// shares relates numbers of items to those that were compared.
func (d Diff) shares(counts map[Kind]int) string {
	var parts []string
	for _, kind := range Kinds() {
		switch count := counts[kind]; {
		case count == 0:
		case kind == Switch || kind == Access || count > d.Compared[kind]: // the first snapshot had only defaults
			parts = append(parts, kind.Count(count))
		default:
			parts = append(parts, fmt.Sprint(count, " of ", kind.Count(d.Compared[kind])))
		}
	}
	return strings.Join(parts, ", ")
}

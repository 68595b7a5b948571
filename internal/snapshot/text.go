package snapshot

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Counts describes numbers of items: "8 persistent instances, 1 configuration".
func Counts(counts map[Kind]int) string {
	var parts []string
	for _, kind := range Kinds() {
		if counts[kind] > 0 && kind != Access {
			parts = append(parts, kind.Count(counts[kind]))
		}
	}
	if len(parts) == 0 {
		return "no data"
	}
	return strings.Join(parts, ", ")
}

// DescribeDisagreement says how a node differs from the first one.
func DescribeDisagreement(d seed.Disagreement) string {
	switch How(d.How) {
	case Missing:
		return fmt.Sprintf("%s: missing at %s", keyOf(d), d.Node)
	case New:
		return fmt.Sprintf("%s: %s has more than the first node", keyOf(d), d.Node)
	}
	return fmt.Sprintf("%s: from the first node to %s: %s", keyOf(d), d.Node, d.Detail)
}

// table is text with a label before each line.
type table struct{ strings.Builder }

func (t *table) add(label, text string) { fmt.Fprintf(t, "%-10s %s\n", label, plaintext.Line(text)) }

// counts takes one service at a time, because the items of all instances at once would double the memory of a snapshot.
func (s Snapshot) counts() map[Kind]int {
	counts := map[Kind]int{}
	count := func(some items) {
		for key, it := range some {
			counts[key.Kind] += it.count
		}
	}
	ofService := items{}
	for _, service := range s.Services {
		clear(ofService)
		ofService.addService(service)
		count(ofService)
	}
	s.Services = nil
	count(s.items())
	return counts
}

// Text summarizes a snapshot for a terminal.
func (s Snapshot) Text() string {
	var t table
	s = s.withoutAIRegistry(nil)
	about := s.about()
	for _, n := range about.Nodes {
		t.add("node", n.Address+" "+n.Version)
	}
	t.add("data", Counts(s.counts()))
	for _, c := range s.Configs {
		if c.TenantPublic {
			t.add("note", configKey(c).String()+": it is not in the default namespace until Nacos 3 merges the two")
		} else if c.Decrypted && c.Content != "" {
			t.add("note", configKey(c).String()+": the server stores it encrypted, but the file has its plain text")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(about.Anonymous)) {
		t.add("anonymous", name+": "+about.Anonymous[name])
	}
	for _, c := range about.Clients {
		t.add("clients", fmt.Sprintf("%d of %s over %s", c.Count, c.Version, c.Protocol))
	}
	for _, d := range about.Disagreements {
		t.add("disagree", DescribeDisagreement(d))
	}
	if about.OnlyNamespaces != nil {
		t.add("not read", "other namespaces than "+strings.Join(about.OnlyNamespaces, ", "))
	}
	for _, u := range about.Unread {
		t.add("not read", DescribeUnread(u))
	}
	return t.String() + "\n" + s.Omissions().lines("Not saved")
}

// Text lists the differences for a terminal.
func (d Diff) Text() string {
	var t table
	for _, how := range []How{Missing, Changed, New} {
		for _, c := range d.Changes {
			if c.How == how && c.Excuse == "" {
				t.add(string(how), c.String())
			}
		}
	}
	for _, c := range d.Changes {
		if c.Excuse != "" {
			t.add("note", c.String())
		}
	}
	for _, each := range d.DisagreedBefore {
		t.add("disagree", "in the first: "+DescribeDisagreement(each))
	}
	for _, each := range d.DisagreedAfter {
		t.add("disagree", "in the second: "+DescribeDisagreement(each))
	}
	for _, u := range d.UnreadBefore {
		t.add("not read", "in the first: "+DescribeUnread(u))
	}
	for _, u := range d.UnreadAfter {
		t.add("not read", "in the second: "+DescribeUnread(u))
	}
	if t.Len() > 0 {
		t.WriteString("\n")
	}
	if lost := d.Losses(Missing); lost != "" {
		fmt.Fprintf(&t, "Missing: %s.\n", lost)
	}
	if changed := d.Losses(Changed); changed != "" {
		fmt.Fprintf(&t, "Changed: %s.\n", changed)
	}
	if !d.HasLoss() {
		fmt.Fprintf(&t, "Nothing is missing or changed of what was compared: %s.\n", Counts(d.Kept()))
	}
	if len(d.DisagreedAfter) > 0 {
		t.WriteString("The nodes of the second do not agree.\n")
	}
	return t.String() + d.lines("Not compared")
}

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
		return fmt.Sprintf("%s: missing at %s", KeyOfDisagreement(d), d.Node)
	case New:
		return fmt.Sprintf("%s: %s has more than the first node", KeyOfDisagreement(d), d.Node)
	}
	return fmt.Sprintf("%s: from the first node to %s: %s", KeyOfDisagreement(d), d.Node, d.Detail)
}

// Table is text with a label before each line.
type Table struct{ strings.Builder }

// Add appends a line, whose text can be a user's.
func (t *Table) Add(label, text string) { fmt.Fprintf(t, "%-10s %s\n", label, plaintext.Line(text)) }

// counts takes one service at a time, because the items of all instances at once would double the memory of a snapshot.
func (s Snapshot) counts() map[Kind]int {
	counts := map[Kind]int{}
	count := func(some Items) {
		for key, it := range some {
			counts[key.Kind] += it.Count
		}
	}
	ofService := Items{}
	for _, service := range s.Services {
		clear(ofService)
		ofService.addService(service)
		count(ofService)
	}
	s.Services = nil
	count(s.Items())
	return counts
}

// Text summarizes a snapshot for a terminal.
func (s Snapshot) Text() string {
	var t Table
	s = s.WithoutAIRegistry(nil)
	about := s.About()
	for _, n := range about.Nodes {
		t.Add("node", n.Address+" "+n.Version)
	}
	t.Add("data", Counts(s.counts()))
	for _, c := range s.Configs {
		if c.TenantPublic {
			t.Add("note", KeyOf(c).String()+": it is not in the default namespace until Nacos 3 merges the two")
		} else if c.Decrypted && c.Content != "" {
			t.Add("note", KeyOf(c).String()+": the server stores it encrypted, but the file has its plain text")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(about.Anonymous)) {
		t.Add("anonymous", name+": "+about.Anonymous[name])
	}
	for _, c := range about.Clients {
		t.Add("clients", fmt.Sprintf("%d of %s over %s", c.Count, c.Version, c.Protocol))
	}
	if hosts := s.ClientHosts(); len(hosts) > 0 {
		t.Add("clients", fmt.Sprintf("hosts over HTTP: %d, over gRPC: %d; the file lists them as inventory",
			len(s.ClientHosts(OverHTTP)), len(s.ClientHosts(OverGRPC))))
	}
	for _, d := range about.Disagreements {
		t.Add("disagree", DescribeDisagreement(d))
	}
	if about.OnlyNamespaces != nil {
		t.Add("not read", "other namespaces than "+strings.Join(about.OnlyNamespaces, ", "))
	}
	for _, u := range about.Unread {
		t.Add("not read", DescribeUnread(u))
	}
	return t.String() + "\n" + s.Omissions().Line("Not saved")
}

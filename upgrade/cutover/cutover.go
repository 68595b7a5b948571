// Package cutover decides from snapshots of two clusters whether the old cluster can be switched off.
package cutover

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// Answer says whether the old cluster can be switched off.
type Answer string

const (
	Yes     Answer = "yes"
	No      Answer = "no"
	Unknown Answer = "unknown"
)

// Clusters is what is known of both sides.
type Clusters struct {
	// Old and New have inventories of their clients.
	Old, New snapshot.Snapshot
	// Unread describes what else could not be read, such as the clients of members that were not named.
	Unread []string
	// RandomPasswords is as restore.Copy.RandomPasswords.
	RandomPasswords map[string]string
	// Unlisted has what was counted in the database of the old cluster.
	Unlisted Counts
	// UnlistedNames names those items by their kind, if embedded storage shows them.
	UnlistedNames map[string][]string
	// HasMoved reports whether the user has kept a persistent instance that only the new cluster has.
	HasMoved   func(snapshot.Key) bool
	Identities Identities

	// Expired has the copied settings that the old cluster has dropped.
	Expired []restore.ExpiredSetting
	// LacksRecord is true if this machine knows of no copy between these addresses. OtherRecords describes the copies that it knows.
	LacksRecord  bool
	OtherRecords []string
	// SaveLost writes lost settings to a file, and returns the command that puts them back.
	SaveLost func([]snapshot.Key) (command string, err error)
	// Accepted names the items whose loss the user accepts.
	Accepted []string
}

// Result is an answer with its reasons.
type Result struct {
	Answer Answer `json:"answer"`
	// Clients are left at the old cluster.
	Clients []seed.ClientHost `json:"clients"`
	// CutOff names the consumers that do not see the providers at the other cluster.
	CutOff []string `json:"cutOff"`
	// Differences are in the durable data, in the health of instances, and between earlier copies and the new cluster.
	Differences []string `json:"differences"`
	// Accepted has the differences that the user has accepted, which do not count.
	Accepted []string `json:"accepted"`
	// Remedies say what to do about the clients and the differences.
	Remedies []string `json:"remedies"`
	// Unread is what the servers did not show, and NotVisible what no server can show.
	Unread     []string `json:"unread"`
	NotVisible []string `json:"notVisible"`
}

// Decide answers yes only if clients get the same at the new cluster, and the old cluster has shown that it has no client.
func Decide(c Clusters) Result {
	d := compare.Snapshots(c.Old, c.New)
	r := Result{
		Answer: Yes, Clients: append([]seed.ClientHost{}, c.Old.ClientHosts()...),
		CutOff:      append(cutOff(c.Old, c.New, "old"), cutOff(c.New, c.Old, "new")...),
		Differences: []string{}, Accepted: []string{}, Remedies: []string{}, Unread: c.unread(d), NotVisible: c.notVisible(d),
	}

	var open []finding
	for _, f := range c.findings(d) {
		if remedies[f.cause].isAcceptable && slices.Contains(c.Accepted, f.name()) {
			r.Accepted = append(r.Accepted, f.text)
			continue
		}

		if remedies[f.cause].isDoubt {
			r.Unread = append(r.Unread, f.text)
		} else {
			r.Differences = append(r.Differences, f.text)
		}
		open = append(open, f)
	}

	if len(r.Clients) > 0 {
		r.Remedies = append(r.Remedies, moveClients)
	}
	r.Remedies = append(r.Remedies, c.remediesFor(open)...)

	switch {
	case len(r.Clients)+len(r.Differences) > 0:
		r.Answer = No
	case len(r.Unread) > 0:
		r.Answer = Unknown
	}

	return r
}

func (c Clusters) unread(d compare.Diff) []string {
	lines := append([]string{}, c.Old.UnseenClients()...)
	lines = append(lines, c.Unread...)
	if c.mayBeOne() {
		lines = append(lines, "whether the two sides are different servers: neither their members, nor their data or clients tell them apart")
	}

	for _, u := range d.NotCompared() {
		if !isOfUnreadableBetas(u) {
			lines = append(lines, snapshot.DescribeUnread(u))
		}
	}
	for _, u := range d.UnreadBefore {
		if !snapshot.Hides(u) && c.Old.Version() == "" {
			lines = append(lines, snapshot.NameOfUnread(u)+": the old cluster shows neither this API nor its version, so a gateway may close both")
		}
	}
	for _, m := range c.New.About().Mismatches {
		if m.Symptom == snapshot.GetsError {
			lines = append(lines, snapshot.KeyOfMismatch(m).String()+": "+snapshot.DescribeMismatch(m))
		}
	}
	for _, each := range d.DisagreedBefore { // the comparison has only the state of the first node
		lines = append(lines, "in the old cluster: "+snapshot.DescribeDisagreement(each))
	}

	return slices.Compact(lines)
}

func (c Clusters) notVisible(d compare.Diff) []string {
	lines := []string{
		"clients that only read or publish over HTTP, that follow only what neither cluster has, or that are not running now; " +
			"the access log of the old cluster shows most of them",
		"whether the passwords of users are the same: log in at the new cluster with each account",
	}

	omitted := slices.DeleteFunc(slices.Clone(d.Omitted), func(name string) bool { // these are counted, or are findings
		return slices.ContainsFunc(c.Old.UnlistedKinds(), func(kind snapshot.UnlistedKind) bool { return kind.Name == name })
	})
	if len(omitted) > 0 {
		lines = append(lines, strings.Join(omitted, "; "))
	}

	return lines
}

// cutOff describes the services that have subscribers at one cluster, and providers that only the other cluster has.
func cutOff(here, other snapshot.Snapshot, name string) []string {
	const most = 5

	consumers := map[string][]string{}
	for _, h := range here.ClientHosts() {
		for _, service := range h.Subscribes {
			consumers[service] = append(consumers[service], h.Address)
		}
	}

	lines := []string{}
	services := here.ServicesByKey()
	for _, s := range other.Services {
		key := snapshot.ServiceKey(snapshot.Service, s, "")
		service := snapshot.InventoryName(key)
		seen := snapshot.EphemeralOf(services[key])
		unseen := snapshot.EphemeralOf(s)
		maps.DeleteFunc(unseen, func(member string, _ seed.Instance) bool {
			_, isSeen := seen[member]
			return isSeen
		})

		if len(unseen) > 0 && len(consumers[service]) > 0 {
			lines = append(lines, fmt.Sprintf("%s, at the %s cluster: sees %d of %d providers of %s, and not %s",
				plaintext.List(slices.Compact(consumers[service]), ", ", most), name, len(seen), len(seen)+len(unseen),
				snapshot.ShortName(service), plaintext.List(slices.Sorted(maps.Keys(unseen)), ", ", most)))
		}
	}

	return lines
}

// Text returns the result for a terminal. The answer comes last, where a long list does not hide it.
func (r Result) Text() string {
	var t snapshot.Table
	add := func(label string, lines []string) {
		for _, line := range lines {
			t.Add(label, line)
		}
	}

	for _, h := range r.Clients {
		t.Add("client", snapshot.DescribeHost(h))
	}
	add("cut off", r.CutOff)
	add("differs", r.Differences)
	add("accepted", r.Accepted)
	add("not read", r.Unread)
	add("not seen", r.NotVisible)
	add("to do", r.Remedies)

	return t.String() + "\nCan the old cluster be switched off? " + r.conclusion() + "\n"
}

func (r Result) conclusion() string {
	switch r.Answer {
	case Yes:
		data := "the data is equal"
		if len(r.Accepted) > 0 {
			data += " apart from what you have accepted"
		}
		return "Yes: " + data + ", and no client is seen there. Check what was not seen, and keep its data for a rollback."
	case Unknown:
		return `Not known: no client and no difference was found, but see the lines "not read".`
	}

	text := "No."
	if len(r.Clients) > 0 {
		text += fmt.Sprintf(" Hosts with clients there: %d.", len(r.Clients))
	}
	if len(r.Differences) > 0 {
		text += fmt.Sprintf(" Differences: %d.", len(r.Differences))
	}

	return text + ` Follow the lines "to do", and ask again.`
}

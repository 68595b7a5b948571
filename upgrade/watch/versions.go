package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// examineVersions needs no change of version in a rehearsal, where nacos-tck itself has replaced the program.
func examineVersions(r *Record, s Stop) invariant.Result {
	var each []string
	for _, n := range s.Nodes {
		each = append(each, n.Name+": "+r.versionBefore(n)+" → "+n.label())
	}
	found := strings.Join(each, ", ")
	isRehearsal := r.Start.Steps > 0
	switch upgraded := r.upgradedNodes(s); {
	case r.failure() != "":
		return result(reports.Inconclusive, "not-exercised", "the upgrade did not work: %s (%s)", r.failure(), found)
	case len(s.down()) > 0:
		return result(reports.Fail, "down", "not all nodes have come back: %s", found)
	case !isRehearsal && len(r.stoppedAgain()) > 0:
		return result(reports.Fail, "stopped-again", "after the end of the upgrade, these nodes ran and then refused or dropped connections: %s\n"+
			"Look for a crash in their logs, or in a tunnel to them. If your command was still at work, let it wait for the last node.",
			some(r.stoppedAgain()))
	case isRehearsal && len(r.Stops) < r.Start.Steps && upgraded == len(s.Nodes):
		return result(reports.Inconclusive, "not-exercised", "the rehearsal ended after %d of %d steps", len(r.Stops), r.Start.Steps)
	case !isRehearsal && slices.ContainsFunc(s.Nodes, func(n Node) bool { return n.Version == "" }):
		return unreadBecause(reports.ObstacleNoAdministrator, "not all nodes report their version; Nacos 3 may need --user for that: "+found)
	case upgraded == len(s.Nodes) && len(s.Nodes) < len(r.Start.Nodes):
		return unreadBecause("", fmt.Sprintf("the cluster had %d members, and the nodes no longer show all of them; name all in --target: %s",
			len(r.Start.Nodes), found))
	case upgraded == len(s.Nodes):
		return passed
	case upgraded > 0:
		return result(reports.Fail, "partial", "only %d of %d nodes have the new version: %s", upgraded, len(s.Nodes), found)
	case r.Start.To != "":
		return result(reports.Fail, "other-version", "no node has version %s: %s", r.Start.To, found)
	case !slices.ContainsFunc(r.Start.Nodes, func(n Node) bool { return n.Version != "" }):
		return result(reports.Inconclusive, "unread", "no node reported its version before the upgrade: name the new one with --to")
	}
	return result(reports.Fail, "not-upgraded",
		"nothing was upgraded: %s\nIf the old version is right, as after a rollback, name it with --to.", found)
}

// upgradedNodes counts the nodes that have the new version.
func (r *Record) upgradedNodes(s Stop) (count int) {
	to := cmp.Or(r.Start.To, s.missedVersion())
	if to == "" {
		var changed bool
		if to, changed = r.newVersion(s); !changed && r.Start.Steps == 0 {
			return 0
		}
	}
	for _, n := range s.Nodes {
		if !n.Down && release.Matches(n.Version, to) {
			count++
		}
	}
	return count
}

// newVersion returns the newest version that a node has changed to. If none has changed, it returns that of the first node.
func (r *Record) newVersion(s Stop) (version string, changed bool) {
	for _, n := range s.Nodes {
		before := r.versionBefore(n)
		if n.Version != "" && before != unknown && before != n.label() && (!changed || release.Compare(n.Version, version) > 0) {
			version = n.Version
			changed = true
		}
	}
	if !changed && len(s.Nodes) > 0 {
		version = s.Nodes[0].Version
	}
	return version, changed
}

// versionBefore returns that of all nodes for a node with a new address.
func (r *Record) versionBefore(n Node) string {
	if i := slices.IndexFunc(r.Start.Nodes, func(old Node) bool { return old.Name == n.Name }); i >= 0 {
		return r.Start.Nodes[i].label()
	}
	return versionsOf(r.Start.Nodes)
}

const unknown = "unknown"

func (n Node) label() string {
	if n.Down {
		return "down"
	}
	return cmp.Or(release.Name(n.Version), unknown)
}

// down names the nodes that do not answer.
func (s Stop) down() (names []string) {
	for _, n := range s.Nodes {
		if n.Down {
			names = append(names, n.Name)
		}
	}
	return names
}

// missedVersion returns the version of a step in which a node has not come back, so that perhaps none reports it.
func (s Stop) missedVersion() string {
	if len(s.down()) == 0 {
		return ""
	}
	return release.Name(s.To)
}

func (s Stop) label() string { return cmp.Or(s.missedVersion(), versionsOf(s.Nodes)) }

// versionsOf names the versions of the nodes that run: "2.5.1", or "2.0.4 and 2.5.1".
func versionsOf(nodes []Node) string {
	var labels []string
	for _, n := range nodes {
		if !n.Down {
			labels = append(labels, n.label())
		}
	}
	slices.Sort(labels)
	return cmp.Or(strings.Join(slices.Compact(labels), " and "), "down")
}

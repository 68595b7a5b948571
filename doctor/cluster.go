package doctor

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	oldModeTitle  = "The cluster is still in the mode of 1.x, in which it refuses to register and list instances over gRPC."
	oldModeAdvice = "Upgrade and start all nodes, and remove others from cluster.conf: the cluster then changes its mode by itself. If it " +
		"has no nodes of 1.x and no data of them, end the mode with PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false."
)

// checkCluster reads what the server knows about its members.
func (x *examination) checkCluster(ctx context.Context) {
	node := x.target.HTTPOptions()
	x.members = members.List(ctx, node)
	if len(x.members) == 0 {
		x.notShown(ctx, "the members of the cluster and their Raft groups", (*api.Version).ListMembers)
		return
	}
	x.examined("members and Raft groups")
	x.memberStates()
	x.raftGroups()
	x.upgradeMode(ctx, node)
	if !x.reachesSeveralMembers(ctx) {
		return
	}
	if len(x.members) == 1 {
		x.add(Problem, "load-balancer", "Requests reach several servers that are not one cluster, so clients see different data.",
			"Different servers answer at "+x.target.HTTP+", and list only themselves as members.",
			"Start them as a cluster (not with -m standalone), or run only one.")
		return
	}
	x.add(Note, "load-balancer", "Requests reach several nodes of a cluster.", "The nodes are "+lists.Enumerate(addressesOf(x.members))+".",
		"Forward the gRPC port as TCP. Better give clients the addresses of all nodes, and name those here.")
}

// reachesSeveralMembers reports whether different servers answer at the address. A request without an answer proves nothing.
func (x *examination) reachesSeveralMembers(ctx context.Context) bool {
	const repeats = 7
	node := x.target.HTTPOptions()
	first, v := members.Self(ctx, node)
	if v == nil {
		return false
	}
	for range repeats {
		if next := members.Ask(ctx, node, v.GetSelf()).Self().Address; next != "" && next != first.Address {
			return true
		}
	}
	return false
}

func addressesOf(all []api.Member) []string {
	var addresses []string
	for _, m := range all {
		addresses = append(addresses, m.Address)
	}
	return addresses
}

func (x *examination) memberStates() {
	var versions []string
	for _, m := range x.members {
		if m.State != "UP" && m.State != "" {
			x.add(Problem, "member-state", fmt.Sprintf("The node %s of the cluster is %s.", m.Address, m.State), "The member list says so.",
				"Start the node, or let the other nodes reach its main port and the ports 1000 and 1001 above and 1000 below it. "+
					"If it does not exist, correct cluster.conf; nacos.inetutils.ip-address sets the address that a node gives itself.")
		}
		if m.Version != "" {
			versions = lists.AppendNew(versions, m.Version)
		}
	}
	if len(versions) > 1 {
		x.add(Note, "mixed-versions", "The nodes of the cluster have different versions.", "They have "+strings.Join(versions, ", ")+".",
			"Finish the upgrade: until then, nodes can differ in what they accept and list.")
	}
}

// raftGroups names the groups that cannot store anything.
func (x *examination) raftGroups() {
	if x.hasUnreadableRaftLog() {
		return
	}

	states := members.DescribeGroups(members.StoppedGroupsIn(x.members))
	// A node that has lost the majority goes on naming the last leader.
	down := lists.Filter(x.members, func(m api.Member) bool { return m.State == "DOWN" })
	hasRaft := slices.ContainsFunc(x.members, func(m api.Member) bool { return len(m.RaftGroups) > 0 })
	if hasRaft && 2*len(down) >= len(x.members) {
		states = append(states, fmt.Sprintf("%d of %d nodes are down, so there is no majority", len(down), len(x.members)))
	}
	if len(states) == 0 {
		x.doubtfulGroups()
		return
	}
	x.add(Problem, "raft-leader", "A Raft group has no leader, so persistent instances can be missing, and changes cannot be stored.",
		"The member list shows that "+lists.Enumerate(states)+".",
		"Start more than half of the nodes, and let them reach each other 1000 below the main port. If the address of a node has "+
			"changed, start it with its old address (nacos.inetutils.ip-address), and take a snapshot. Only then move the folder "+
			"data/protocol away, which loses the persistent instances, and restore them at the new address.")
}

func (x *examination) doubtfulGroups() {
	for _, m := range x.members {
		if doubt := members.DoubtfulGroups(m); doubt != "" && m.State != "DOWN" {
			x.addUncertain(unanswered, "It is not known whether all Raft groups work.", doubt+".",
				`Look for "become leader" or "onStartFollowing" of that group in alipay-jraft.log, or restart the node.`)
		}
	}
}

// hasUnreadableRaftLog explains nodes that have kept the Raft log of another release. The general advice for a stopped group would lose
// their persistent instances.
func (x *examination) hasUnreadableRaftLog() bool {
	var stopped []string
	var cause, repair string
	for _, m := range x.members {
		for _, name := range slices.Sorted(maps.Keys(m.RaftGroups)) {
			if upgradefacts.IsUnreadableRaftLog(m.Version, m.RaftGroups[name].ErrMsg) {
				stopped = append(stopped, name+" at "+m.Address)
				cause, repair = upgradefacts.ExplainUnreadableRaftLog(m.Version)
			}
		}
	}
	if len(stopped) == 0 {
		return false
	}

	x.add(Problem, "raft-format", "Raft cannot use its log, as after an upgrade to or from 2.0 or 2.1, or on a failing disk.",
		"The error ERROR_TYPE_LOG has stopped "+lists.Enumerate(stopped)+". "+cause,
		"Look for those words; without them, check the disk instead. "+repair)

	// That a node is not ready follows from this, and has other advice.
	x.Findings = slices.DeleteFunc(x.Findings, func(f Finding) bool { return x.isNotReady && f.ID == "main-port" })
	return true
}

// upgradeMode explains a node of 2.0 or 2.1 that has not left the mode of 1.x.
func (x *examination) upgradeMode(ctx context.Context, node wire.HTTPOptions) {
	mode := upgradefacts.ModeOf(ctx, node)
	if mode == nil || mode.Upgraded {
		return
	}
	evidence := "The node says that it is not upgraded."
	if old := lists.Filter(x.members, func(m api.Member) bool { return libraries.Major(m.Version) == 1 }); len(old) > 0 {
		evidence += " These nodes are of 1.x: " + lists.Enumerate(addressesOf(old)) + "."
	}
	if blocking := slices.Concat(mode.OnlyV1, mode.OnlyV2); len(blocking) > 0 {
		evidence += " Only one of its two data models has " + lists.Enumerate(blocking) + "."
	}
	level := Note
	if at := slices.IndexFunc(x.Findings, func(f Finding) bool { return f.ID == "upgrade-mode" }); at >= 0 {
		level = x.Findings[at].Level
		evidence = x.Findings[at].Evidence + " " + evidence
		x.Findings = slices.Delete(x.Findings, at, at+1)
	}
	x.add(level, "upgrade-mode", oldModeTitle, evidence, oldModeAdvice)
}

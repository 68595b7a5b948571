// Package harm knows which ordinary writes damage which deployments of Nacos, beyond what a clean-up can undo. Every command asks it
// before it writes:
//
//	if risk := harm.Examine(ctx, nodes).RiskOf(harm.GrayRelease); risk != nil {
//		// leave the write out, and show the risk
//	}
//
// After its last write, a command calls Compact.
//
// Writes that harm every server, such as a service without a name, are not in the table: their scenarios have the class Destructive.
package harm

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// rule is a row of the table: a write harms a deployment that has one of the releases and meets all conditions.
type rule struct {
	write Write
	// defect is the id of the cause in the catalogue of requirements, which has the same releases. It is empty if the cause is the
	// state of a cluster.
	defect string
	// releases is empty for all.
	releases   []releases
	conditions []condition
	// effect is a sentence without its full stop. remedy is what makes the write safe.
	effect, remedy string
}

// releases begin with since, and end ahead of before.
type releases struct{ since, before string }

var table = []rule{
	{
		// ConfigRowMapperInjector lacks the mapper for the table config_info_gray, which only reads through Raft need. A node reads
		// that table when it starts. Source: alibaba/nacos#13744; measured on 2.5.1, and the fix on 2.5.2.
		write:      GrayRelease,
		defect:     "gray-release-stops-nodes",
		releases:   []releases{{"2.5.0", "2.5.2"}, {"3.0.0", "3.1.0"}},
		conditions: []condition{isCluster, hasEmbeddedStorage},
		effect: "a cluster of Nacos 2.5.0, 2.5.1 or 3.0 with embedded storage cannot delete a beta or another gray release, " +
			"and its nodes do not start while one exists",
		remedy: "use an external database, or Nacos 2.5.2, 3.1.0 or later",
	},
	{
		// The two data models can end up with different clients. Deregistering an instance that a node lacks then throws in the state
		// machine, and again when a restart replays the log. Measured on 1.4.8 to 2.0.4.
		write:      PersistentNaming,
		conditions: []condition{isHalfway},
		effect:     "not all nodes have left the mode of Nacos 1.x, and until then a write of persistent naming data can stop Raft for good",
		remedy:     "finish that upgrade first",
	},
	{
		// Nodes switch when both data models have equal counts. An empty service or a gRPC client counts in only one of them.
		// Measured on 1.4.8 to 2.0.4.
		write:      EphemeralNaming,
		conditions: []condition{isHalfway},
		effect:     "not all nodes have left the mode of Nacos 1.x, and new services and gRPC clients can keep them in it for good",
		remedy:     "finish that upgrade first",
	},
	{
		// Measured on 1.4.8, which was then upgraded to 2.0.4.
		write:      PersistentNaming,
		releases:   []releases{{"1.0.0", "2.0.0"}},
		conditions: []condition{lacksLeader},
		effect:     "a Raft group of Nacos 1.x does not work, and a persistent write can then leave a log entry that Nacos 2.0 cannot read",
		remedy:     "wait until all Raft groups have a leader",
	},
	{
		// The double write for Nacos 1.x stores a service in a file with its name. The slash makes a directory, which a deletion leaves
		// and RaftStore.loadDatums cannot read. 2.1 has the double write only on request, which it does not show. Measured on 2.0.4.
		write:      SlashInName,
		defect:     "slash-in-name-stops-nodes",
		releases:   []releases{{"2.0.0", "2.2.0"}},
		conditions: []condition{isCluster},
		effect:     "the nodes of a cluster of Nacos 2.0 or 2.1 may not start after a write for a service with a slash in its name",
		remedy:     "use Nacos 2.2 or later",
	},
	{
		// Each new service causes a read through Raft. One that times out goes into the log, where followers take it for a write and
		// throw. Source: ProtoMessageUtil.parse, which distinguishes reads from writes since 1.4.4 and 2.1.0; measured on 2.0.4.
		write:      ManyServices,
		defect:     "raft-read-taken-for-write",
		releases:   []releases{{"1.4.0", "1.4.4"}, {"2.0.0", "2.1.0"}},
		conditions: []condition{isCluster},
		effect:     "hundreds of new services can stop Raft for good on a busy cluster of Nacos 1.4.0 to 1.4.3 or 2.0",
		remedy:     "use Nacos 1.4.4, 2.1.0 or later",
	},
}

// condition is a fact about a deployment, with its name for the user.
type condition struct {
	name string
	of   func(Deployment) Fact
}

var (
	isCluster          = condition{"whether it is a cluster", func(d Deployment) Fact { return d.Cluster }}
	hasEmbeddedStorage = condition{"its storage", func(d Deployment) Fact { return d.EmbeddedStorage }}
	isHalfway          = condition{"the releases of its other nodes", func(d Deployment) Fact { return d.HalfwayFrom1x }}
	lacksLeader        = condition{"its Raft groups", func(d Deployment) Fact { return d.StoppedRaft }}
)

// Risk is the reason not to make a write.
type Risk struct {
	// Effect is a sentence without its full stop. Remedy is what makes the write safe.
	Effect, Remedy string
	// Unknown names the facts that the deployment does not show. They were assumed to be the harmful ones.
	Unknown []string
	// IsOfLoad is true if a run refuses only because the servers are busy now.
	IsOfLoad bool
}

// IsCertain reports whether the deployment has shown all facts. It is false for no risk.
func (r *Risk) IsCertain() bool { return r != nil && len(r.Unknown) == 0 }

// Reason returns the effect, and what was assumed.
func (r *Risk) Reason() string {
	if r.IsCertain() {
		return r.Effect
	}
	return r.Effect + " (assumed, because the server does not show " + strings.Join(r.Unknown, " or ") + ")"
}

// Error is for a command that refuses to run.
func (r *Risk) Error() string {
	return "expected servers that this run cannot harm, but " + r.Reason() + ": " + r.Remedy
}

// RiskOf returns the first row of the table by which one of the writes may harm the deployment, or nil.
func (d Deployment) RiskOf(writes ...Write) *Risk {
	for _, r := range table {
		if !slices.Contains(writes, r.write) {
			continue
		}
		if risk := r.riskFor(d); risk != nil {
			return risk
		}
	}
	return nil
}

func (r rule) riskFor(d Deployment) *Risk {
	risk := &Risk{Effect: r.effect, Remedy: r.remedy}
	hasRelease := condition{"its release", r.hasRelease}
	for _, c := range append([]condition{hasRelease}, r.conditions...) {
		switch c.of(d) {
		case No:
			return nil
		case Unknown:
			risk.Unknown = append(risk.Unknown, c.name)
		case Yes:
		}
	}
	return risk
}

// hasRelease reports whether any node has one of the releases of the rule.
func (r rule) hasRelease(d Deployment) Fact {
	if len(r.releases) == 0 {
		return Yes
	}
	if len(d.Versions) == 0 {
		return Unknown
	}
	fact := No
	for _, version := range d.Versions {
		if _, isVersion := release.Parse(version); !isVersion {
			fact = Unknown
		}
		if slices.ContainsFunc(r.releases, func(span releases) bool { return span.has(version) }) {
			return Yes
		}
	}
	return fact
}

func (span releases) has(version string) bool {
	v, _ := release.Parse(version)
	// A snapshot of the release with the fix may be older than the fix.
	precedesFix := release.Compare(version, span.before) == 0 && strings.Contains(strings.ToUpper(v.Suffix), "SNAPSHOT")
	return release.Between(version, span.since, span.before) || precedesFix
}

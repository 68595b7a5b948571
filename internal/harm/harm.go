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
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// rule is a row of the table: a write harms a deployment that has the defect and meets all conditions.
type rule struct {
	write Write
	// defect is the id of the cause in the catalogue of requirements. It is empty if the cause is the state of a cluster.
	defect     string
	conditions []condition
	// effect is a sentence without its full stop. remedy is what makes the write safe.
	effect, remedy string
}

var table = []rule{
	{
		// ConfigRowMapperInjector lacks the mapper for the table config_info_gray, which only reads through Raft need. A node reads
		// that table when it starts. Source: alibaba/nacos#13744; measured on 2.5.1, and the fix on 2.5.2.
		write:      GrayRelease,
		defect:     "gray-release-stops-nodes",
		conditions: []condition{isCluster, hasEmbeddedStorage},
		effect: "a cluster of this release with embedded storage cannot delete a beta or another gray release, " +
			"and its nodes do not start while one exists",
		remedy: "use an external database, or another release",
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
		// A cluster of 1.x shows its start mode to anybody, and a single server has no Raft group. Measured on 1.4.8, which was then
		// upgraded to 2.0.4.
		write:      PersistentNaming,
		conditions: []condition{hasRelease(release.Is1x), showsCluster, lacksLeader},
		effect:     "a Raft group of Nacos 1.x does not work, and a persistent write can then leave a log entry that Nacos 2.0 cannot read",
		remedy:     "wait until all Raft groups have a leader",
	},
	{
		// The double write for Nacos 1.x stores a service in a file with its name. The slash makes a directory, which a deletion leaves
		// and RaftStore.loadDatums cannot read. 2.1 has the double write only on request, which it does not show. Measured on 2.0.4.
		write:      SlashInName,
		defect:     "slash-in-name-stops-nodes",
		conditions: []condition{isCluster},
		effect:     "the nodes of a cluster of this release may not start after a write for a service with a slash in its name",
		remedy:     "use another release",
	},
	{
		// Each new service causes a read through Raft. One that times out goes into the log, where followers take it for a write and
		// throw. Source: ProtoMessageUtil.parse, which distinguishes reads from writes since 1.4.4 and 2.1.0; measured on 2.0.4.
		write:      ManyServices,
		defect:     "raft-read-taken-for-write",
		conditions: []condition{isCluster},
		effect:     "hundreds of new services can stop Raft for good on a busy cluster of this release",
		remedy:     "use another release",
	},
	{
		// compact.go explains the defect, and the snapshot that ends the risk.
		write:      ManyConfigs,
		conditions: []condition{runsNacos, isCluster, hasEmbeddedStorage, hasOtherConfigs, getsNoSnapshot},
		effect:     hidesConfigs + ", and this run cannot ask for the Raft snapshot that prevents it",
		remedy: "name an administrator with --user, and wait until all members and Raft groups work; the snapshot needs Nacos " +
			strings.Join(CompactedReleases, ", "),
	},
}

const hidesConfigs = "after many changes of configurations, a node with embedded storage that restarts can hide the other configurations of its cluster"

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
	showsCluster       = condition{"", func(d Deployment) Fact { return factOf(d.Cluster == Yes) }}
	runsNacos          = condition{"its release", func(d Deployment) Fact { return d.nacos }}
	hasOtherConfigs    = condition{"its configurations", func(d Deployment) Fact { return d.configsOfOthers }}
	getsNoSnapshot     = condition{"whether it takes a request for a snapshot", func(d Deployment) Fact { return d.noSnapshot }}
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
	conditions := r.conditions
	if r.defect != "" {
		affected := release.WithDefect(r.defect)
		conditions = append([]condition{hasDefect(affected)}, conditions...)
		risk.Remedy += fmt.Sprintf(" (the defect %s is in Nacos %s)", r.defect, affected)
	}

	for _, c := range conditions {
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

// hasRelease returns the condition that any node has one of the chosen versions.
func hasRelease(isChosen func(version string) bool) condition {
	isHidden := func(version string) bool {
		_, isVersion := release.Parse(version)
		return !isVersion
	}

	return condition{"its release", func(d Deployment) Fact {
		switch {
		case slices.ContainsFunc(d.Versions, isChosen): // one such node is enough, whatever the others hide
			return Yes
		case len(d.Versions) == 0 || slices.ContainsFunc(d.Versions, isHidden):
			return Unknown
		}
		return No
	}}
}

func hasDefect(affected release.Ranges) condition {
	return hasRelease(func(version string) bool {
		if release.Compare(version, release.Lines()[0]) < 0 {
			return false // the catalogue knows nothing about older lines
		}

		// A snapshot of the release with the fix may be older than the fix.
		previous, isPreview := release.Before(version)
		return affected.Contain(version) || (isPreview && affected.Contain(previous.Version))
	})
}

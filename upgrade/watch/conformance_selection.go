package watch

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// inDatabase selects the checks of data that Nacos keeps in its database.
const inDatabase = "(area:config || area:namespace || area:auth)"

// selectChecks returns the conformance checks that a node of the deployment can take without harm. It returns false if there are none.
func selectChecks(d harm.Deployment, node int) (engine.Options, bool) {
	selection := allChecks(d)
	isFirst := node == 0
	if !isFirst {
		selection.Labels += " && !area:cluster" // that area uses all nodes, so one run is enough
	}
	if !d.RiskOf(harm.ManyServices).IsCertain() {
		return selection, true
	}
	// Each read through Raft adds to the risk. Only an external database is read without Raft.
	hasDatabase := d.EmbeddedStorage == harm.No
	switch {
	case isFirst && hasDatabase:
		selection.Labels += " && (tier:core || " + inDatabase + ")"
	case isFirst:
		selection.Labels += " && tier:core"
	case hasDatabase:
		return databaseChecks(d), true
	default:
		return engine.Options{}, false
	}
	return selection, true
}

// selectChecksOn1x is selectChecks before an upgrade from 1.x. A new service could keep the cluster from changing its mode, and
// Nacos 2.0 cannot read every entry in the Raft log of 1.x.
func selectChecksOn1x(d harm.Deployment, _ int) (engine.Options, bool) {
	storesWithoutRaft := d.Cluster == harm.No || d.EmbeddedStorage == harm.No
	return databaseChecks(d), storesWithoutRaft && d.HalfwayFrom1x == harm.No
}

// allChecks leaves out health checks, for which the servers would connect to this machine.
func allChecks(d harm.Deployment) engine.Options {
	selection := engine.Options{Tiers: []string{"core", "complete"}, Labels: "!needs:connection", Forbidden: map[string]string{}}
	// The next release may be one that a beta in the Raft log harms.
	if risk := d.WithAnyRelease().RiskOf(harm.GrayRelease); risk != nil {
		selection.Forbidden[string(harm.GrayRelease)] = risk.Reason()
	}
	return selection
}

// databaseChecks create no service and no instance.
func databaseChecks(d harm.Deployment) engine.Options {
	selection := allChecks(d)
	selection.Labels += " && " + inDatabase
	for _, write := range []harm.Write{harm.EphemeralNaming, harm.PersistentNaming, harm.SlashInName} {
		selection.Forbidden[string(write)] = "new services could harm this deployment"
	}
	return selection
}

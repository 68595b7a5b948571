package workload

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// ReadBack describes the part of the workload that comes from the description of the API.
type ReadBack struct {
	// MayDamage is true for a cluster that ends with the run, or that the user has called disposable.
	MayDamage bool
	// MovesNodes is true if a fault gives a node another address.
	MovesNodes bool
	// MostRestarted is the largest number of nodes that one fault restarts.
	MostRestarted int
	// Replication and Recovery are the limits of the invariants.
	Replication, Recovery time.Duration
	// Snapshot is nil unless the scenario begins with a Raft snapshot, or its first fault has a snapshot inside.
	Snapshot *readback.Snapshot
	// Copies, if not nil, replaces the items of the read-back. The workload then has no providers and no subscribers.
	Copies *readback.Copies
}

// stepsOfParts chooses the described steps that need a part of the workload.
var stepsOfParts = map[string]func(testcase.Step) bool{
	fixtures.PersistentInstances:  testcase.Step.IsPersistent,
	fixtures.UncheckedInstances:   ofOperations("update-cluster"),
	fixtures.ServiceMetadata:      ofOperations("create-service", "update-service"),
	fixtures.InstanceMetadata:     ofOperations("update", "update-partly", "update-metadata", "delete-metadata"),
	fixtures.Configurations:       ofArea(operations.ConfigArea),
	fixtures.BetaConfigurations:   ofOperations("publish-beta"),
	fixtures.ConfigurationHistory: ofOperations("list-history"),
	fixtures.Namespaces:           ofArea(operations.NamespaceArea),
	fixtures.Accounts:             ofArea(operations.AuthArea),
}

func ofOperations(names ...string) func(testcase.Step) bool {
	return func(s testcase.Step) bool { return slices.Contains(names, s.Route.Name) }
}

func ofArea(name string) func(testcase.Step) bool {
	return func(s testcase.Step) bool { return s.Route.Area.Name == name }
}

// startReadBack needs the result of the set-up, which has found the parts that the server lacks.
func (w *Workload) startReadBack(ctx context.Context) {
	if w.ReadBack == nil {
		return
	}

	o := readback.Options{MayDamage: w.ReadBack.MayDamage, Replication: w.ReadBack.Replication, Seed: w.Seed, Snapshot: w.ReadBack.Snapshot}
	o.Copies = w.ReadBack.Copies
	o.MostRestarted = w.ReadBack.MostRestarted
	for _, n := range w.nodes {
		o.Nodes = append(o.Nodes, n.Target)
	}

	o.Feature = func(name string) fixtures.Support {
		if w.lacks(name) {
			return fixtures.DeclaredUnsupported
		}
		return w.server.Feature(name)
	}
	o.ObstacleTo = func(s testcase.Step) string {
		for _, part := range slices.Concat(w.missingParts, w.closedParts) {
			if needsPart := stepsOfParts[part]; needsPart != nil && needsPart(s) {
				return "the workload runs without the part " + part
			}
		}
		return ""
	}

	w.readBack = readback.Start(ctx, o, w.rec)
}

// AwaitReadBack returns when all nodes have been read for the described writes so far. The first fault may then begin.
func (w *Workload) AwaitReadBack(ctx context.Context) {
	if w.readBack != nil {
		w.readBack.ReadBeforeFaults(ctx)
	}
}

// closeReadBack leaves its data to the clean-up of the workload.
func (w *Workload) closeReadBack() {
	if w.readBack != nil {
		w.changes = append(w.changes, w.readBack.Close()...)
	}
}

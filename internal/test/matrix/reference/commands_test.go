package reference

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	benchscenario "github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// Execute calls the packages as the commands do. The SDK is left out, because it needs real time.
func (d *deployment) Execute(ctx context.Context, command matrix.Command) (o matrix.Output) {
	switch command {
	case matrix.Conformance:
		return d.withTarget(ctx, target.Options{Use: target.Testing}, runConformance)
	case matrix.Bench:
		return d.withTarget(ctx, target.Options{Use: target.Load}, d.runBench)
	case matrix.Doctor:
		o.Doctor, o.Err = doctor.Examine(ctx, doctor.Options{Address: d.address})
	case matrix.Snapshot:
		return d.withTarget(ctx, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, takeSnapshot)
	case matrix.Upgrade:
		return d.withTarget(ctx, target.Options{Use: target.Reading}, d.watchUpgrade)
	case matrix.Restore:
		return d.withTarget(ctx, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, restoreFile)
	case matrix.Explore:
		return d.withTarget(ctx, target.Options{Use: target.Testing}, d.explore)
	case matrix.Chaos:
		return d.withCluster(ctx, d.runChaos)
	case matrix.WritingUpgrade:
		return d.withCluster(ctx, d.writeDuringUpgrade)
	}
	return o
}

func (d *deployment) withTarget(ctx context.Context, o target.Options, run func(context.Context, fixtures.Source) matrix.Output) matrix.Output {
	servers, err := target.Open(ctx, target.Spec{Address: d.address}, o)
	if err != nil {
		return matrix.Output{Err: err}
	}
	output := run(ctx, servers.Source)
	output.Err = errors.Join(output.Err, servers.Close())
	return output
}

func (d *deployment) withCluster(ctx context.Context, run func(context.Context, cluster.Cluster) matrix.Output) matrix.Output {
	servers, err := target.Open(ctx, target.Spec{Address: d.address}, target.Options{Use: target.Faults})
	if err != nil {
		return matrix.Output{Err: err}
	}
	output := run(ctx, servers.Cluster)
	output.Err = errors.Join(output.Err, servers.Close())
	return output
}

// defaultSelection is that of a command without flags, but with a fixed seed.
var defaultSelection = engine.Options{Tiers: []string{string(requirements.Core), string(requirements.Complete)}, NamedDefects: true, Seed: 1}

func runConformance(ctx context.Context, source fixtures.Source) matrix.Output {
	t := source.Target()
	header := reports.Header{Target: reports.Target{Name: t.Name, Version: t.Version, Doubt: t.Doubt()}, Line: t.Line, Start: time.Now()}
	log, err := conformance.Run(ctx, conformance.Options{Options: defaultSelection, Source: source, Header: header})
	if err != nil {
		return matrix.Output{Err: err}
	}
	return matrix.Output{Report: decision.Assemble(log)}
}

func (d *deployment) runBench(ctx context.Context, source fixtures.Source) (o matrix.Output) {
	load, err := benchscenario.Parse("bench.yaml", matrix.BenchScenario(d.cell))
	if err != nil {
		return matrix.Output{Err: err}
	}
	o.Load, o.Err = bench.Run(ctx, bench.Options{Scenario: load, Source: source, Seed: 1})
	return o
}

func takeSnapshot(ctx context.Context, source fixtures.Source) matrix.Output {
	taken, err := capture.Take(ctx, source.Target().All(), capture.Options{Rate: capture.DefaultRate, Contents: true, Clients: true})
	return matrix.Output{Snapshot: &taken, Err: err}
}

func (d *deployment) watchUpgrade(ctx context.Context, source fixtures.Source) (o matrix.Output) {
	o.Report, o.Err = chaos.Run(ctx, chaos.Options{
		Options: defaultSelection, Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Cluster: watched(source.Target().All()),
		Header: reports.Header{Kind: reports.UpgradeRun}, To: d.targets[0].Version, ReadOnly: true,
		Watcher: watch.Watcher{Rate: capture.DefaultRate},
		Upgrade: func(context.Context, func(int) bool) error { return nil },
	})
	return o
}

func restoreFile(ctx context.Context, source fixtures.Source) matrix.Output {
	wanted, err := matrix.RestoredData()
	if err != nil {
		return matrix.Output{Err: err}
	}

	nodes := source.Target().All()
	restoration, err := restore.NewPlan(ctx, wanted, nodes, restore.Options{})
	if err != nil {
		return matrix.Output{Err: err}
	}

	err = restoration.Apply(ctx)
	if _, isUnfinished := errors.AsType[*restore.Unfinished](err); isUnfinished {
		err = nil // the matrix looks for the items itself
	}
	return matrix.Output{Err: err, Printed: harm.Compact(ctx, fixtures.HTTPOptionsOf(nodes)).Sentence()}
}

func (d *deployment) explore(ctx context.Context, source fixtures.Source) matrix.Output {
	against, err := embedded.StartInMemory(embedded.Options{Line: source.Target().Line})
	if err != nil {
		return matrix.Output{Err: err}
	}
	defer against.Close()

	budget := matrix.ExploreBudget
	if testing.Short() {
		budget = 5 * time.Second // for about one sequence in each lane
	}
	log, err := conformance.Explore(ctx, conformance.ExploreOptions{
		Source: source, Against: against, AgainstReference: true, Seed: 1, Budget: budget, HistoryRows: 1000, Dir: d.dir,
	})
	if err != nil {
		return matrix.Output{Err: err}
	}
	return matrix.Output{Report: decision.Assemble(log)}
}

func (d *deployment) runChaos(ctx context.Context, servers cluster.Cluster) (o matrix.Output) {
	scenarios, err := scenario.Parse("chaos.yaml", matrix.ChaosScenario(d.cell))
	if err != nil {
		return matrix.Output{Err: err}
	}
	o.Report, o.Err = chaos.Run(ctx, chaos.Options{
		Options: defaultSelection, Scenarios: scenarios, Cluster: servers, Header: reports.Header{Kind: reports.ChaosRun},
	})
	return o
}

func (d *deployment) writeDuringUpgrade(ctx context.Context, servers cluster.Cluster) (o matrix.Output) {
	options := chaos.Options{
		Options: defaultSelection, Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Cluster: servers,
		Header: reports.Header{Kind: reports.UpgradeRun}, To: d.targets[0].Version,
		Watcher: watch.Watcher{Rate: capture.DefaultRate},
		Upgrade: func(context.Context, func(int) bool) error { return nil },
	}
	if !testing.Short() { // in virtual time, clusters can have the checks too
		options.Conformance = func(ctx context.Context, source fixtures.Source, selection engine.Options) (*reports.Log, error) {
			return conformance.Run(ctx, conformance.Options{Options: selection, Source: source})
		}
	}
	o.Report, o.Err = chaos.Run(ctx, options)
	return o
}

// watched is a cluster without faults.
type watched []*fixtures.Target

func (w watched) Nodes() []*fixtures.Target   { return w }
func (watched) CanInject(cluster.Fault) error { return errors.ErrUnsupported }
func (watched) Close() error                  { return nil }

func (watched) Inject(context.Context, cluster.Fault) (cluster.Undo, error) {
	return nil, errors.ErrUnsupported
}

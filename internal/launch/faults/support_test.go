package faults_test

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/containers"
	"github.com/nacos-tck/nacos-tck/internal/launch/existing"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube"
	"github.com/nacos-tck/nacos-tck/internal/launch/processes"
)

// TestEachLauncherHasDecidedOnEachKind fails for a new kind until it has a row here. docs/reference/chaos-faults.md has the same table.
func TestEachLauncherHasDecidedOnEachKind(t *testing.T) {
	launchers := map[string]faults.Support{
		"inprocess": inprocess.Supported, "processes": processes.Supported, "containers": containers.Supported,
		"kube": kube.Supported, "existing": existing.Supported(),
	}
	all := []string{"inprocess", "processes", "containers", "kube", "existing"}

	expected := map[cluster.Kind][]string{
		cluster.Kill:             all,
		cluster.Stop:             all,
		cluster.Erase:            all,
		cluster.Pause:            all,
		cluster.FullDisk:         {"processes", "existing"},
		cluster.FileLimit:        {"processes", "existing"},
		cluster.ClockJump:        {"processes", "existing"},
		cluster.NewAddress:       {"processes", "existing"},
		cluster.Upgrade:          {"inprocess", "processes", "containers", "existing"},
		cluster.DatabaseOutage:   {"processes", "containers", "existing"},
		cluster.SlowDatabase:     {"processes", "containers", "existing"},
		cluster.ReadOnlyDatabase: {"processes", "containers", "existing"},
		cluster.Partition:        all,
		cluster.Loss:             {"inprocess", "processes", "kube", "existing"},
		cluster.Delay:            {"inprocess", "processes", "existing"},
		cluster.Throttle:         {"processes", "kube", "existing"},
		cluster.Remove:           {"inprocess", "processes", "kube", "existing"},
		cluster.Reset:            all,
		cluster.HalfOpen:         all,
		cluster.RaftSnapshot:     nil, // the run sends the requests
	}
	if len(expected) != len(cluster.Kinds()) {
		t.Errorf("expected a row for each of the kinds %v, found %d rows", cluster.Kinds(), len(expected))
	}

	for _, kind := range cluster.Kinds() {
		for name, support := range launchers {
			if has := slices.Contains(expected[kind], name); support.Has(kind) != has {
				t.Errorf("expected that %s has the fault %s: %t, found the opposite", name, kind, has)
			}
		}
	}
}

// The clusters of processes and kube have such a test in their packages.
func TestAKindThatALauncherDoesNotListIsRefused(t *testing.T) {
	for name, launcher := range map[string]struct {
		cluster cluster.Cluster
		support faults.Support
	}{
		"inprocess":  {&inprocess.Cluster{}, inprocess.Supported},
		"containers": {&containers.Cluster{}, containers.Supported},
		"existing":   {&existing.Cluster{}, existing.Supported()},
	} {
		for _, kind := range append(cluster.Kinds(), "forgotten") {
			if !launcher.support.Has(kind) && launcher.cluster.CanInject(cluster.Fault{Kind: kind}) == nil {
				t.Errorf("expected that %s refuses the fault %s", name, kind)
			}
		}
	}
}

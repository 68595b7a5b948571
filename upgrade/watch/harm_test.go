package watch_test

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// countingConfigChanges counts the requests that publish or delete a configuration, over HTTP and gRPC.
func countingConfigChanges(count *atomic.Int64) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		isOfHTTP := strings.Contains(r.Operation, "/cs/config") && !strings.HasPrefix(r.Operation, http.MethodGet)
		if (isOfHTTP && !strings.HasSuffix(r.Operation, "/listener")) || r.Operation == "ConfigPublishRequest" || r.Operation == "ConfigRemoveRequest" {
			count.Add(1)
		}
		return nil
	})
}

// Reference clusters show the Raft group of embedded storage. Line 2.2 reports a release that gets no request for a snapshot.
func TestConfigurationsAreLeftOutWhereARestartCouldHideOthers(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())

	asChaosRun := func(o *chaos.Options) {
		o.Upgrade = nil
		o.Header.Kind = reports.ChaosRun
		o.Scenarios = []scenario.Scenario{{Name: "quiet", Workload: scenario.Upgrade(false).Workload, Steps: []scenario.Step{{Fault: cluster.Reset, Nodes: "all", For: "1s"}}}}
	}
	withSomeChecks := func(o *chaos.Options) {
		o.Conformance = func(ctx context.Context, source fixtures.Source, selection engine.Options) (*reports.Log, error) {
			selection.Select = []string{"config.published", "naming.lifecycle.registration-answer"}
			return conformance.Run(ctx, conformance.Options{Options: selection, Source: source})
		}
	}
	disposable := func(o *chaos.Options) { o.Disposable = true }

	for name, c := range map[string]struct {
		upgradeCase
		endsWithRun, publishes bool
	}{
		"an upgrade":                       {upgradeCase: upgradeCase{from: "2.5", to: "2.5", nodes: 3, options: withSomeChecks}},
		"an upgrade with --disposable":     {upgradeCase: upgradeCase{from: "2.2", nodes: 3, options: disposable}, publishes: true},
		"chaos without a Raft snapshot":    {upgradeCase: upgradeCase{from: "2.2", nodes: 3, options: asChaosRun}},
		"chaos with a Raft snapshot":       {upgradeCase: upgradeCase{from: "2.5", nodes: 3, options: asChaosRun}, publishes: true},
		"chaos on servers that it started": {upgradeCase{from: "2.2", nodes: 3, options: asChaosRun}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var changes atomic.Int64
			counting := countingConfigChanges(&changes)

			c.writes = true
			c.servers = []refserver.Option{counting}
			c.script = func(s *site) { s.upgrade("2.5", counting) }
			c.before = func(s *site) {
				if !c.endsWithRun {
					s.nodes[0].Undo = undo.NewLog(name)
				}
			}
			run := c.run(t)

			g.Expect(changes.Load() > 0).To(Equal(c.publishes), console(run))
			if !c.publishes {
				g.Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
				expectVerdict(t, run, "configurations", reports.NotRun, engine.NotHarmless)
				g.Expect(inOneLine(run)).To(ContainSubstring("Publications of configurations were left out to protect the servers"))
			}
		})
	}
}

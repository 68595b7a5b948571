package watch_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// deployment is a server of a user, who can replace it.
type deployment struct {
	cluster.Cluster
	t       *testing.T
	network memnet.Network
	data    string
	server  *refserver.Server
	target  *fixtures.Target
}

func (d *deployment) Nodes() []*fixtures.Target { return []*fixtures.Target{d.target} }

func (d *deployment) start(line behaviour.Line) {
	d.server = refserver.RunT(d.t, refserver.WithLine(line), refserver.WithMemoryNetwork(&d.network), refserver.WithDataDir(d.data))
}

func (d *deployment) replace(line behaviour.Line) error {
	err := d.server.Close()
	time.Sleep(20 * time.Second)
	d.start(line)
	return err
}

func TestUpgrade(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, c := range []struct {
		name    string
		upgrade func(d *deployment, interrupt func()) error
		exit    int
		lost    []string
		says    string
	}{
		{"to 3.0", func(d *deployment, _ func()) error { return d.replace("3.0") }, 0, nil, "APIs that have closed: v1 for administrators, v1 of the console, v2."},
		{"to 3.2", func(d *deployment, _ func()) error { return d.replace("3.2") }, 1, []string{"live-instances"}, "v1 for clients"},
		{"without the data", func(d *deployment, _ func()) error { d.data = d.t.TempDir(); return d.replace("3.0") }, 1,
			[]string{"persistent-instances", "configurations", "metadata", "namespaces", "accounts"}, "Test data was missing at the end"},
		{"the command fails", func(*deployment, func()) error { return errors.New("exit status 7") }, 2, nil, "exit status 7"},
		{"interrupted", func(_ *deployment, interrupt func()) error { interrupt(); return context.Canceled }, 130, nil, "Time line"},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, interrupt := context.WithCancel(t.Context())
				defer interrupt()
				d := &deployment{t: t, data: t.TempDir()}
				d.start("2.5")
				d.target = &fixtures.Target{
					HTTP: d.server.Addr(), GRPC: d.server.GRPCAddr(), ContextPath: "/nacos", Version: "2.5.1", Line: "2.5", Dial: d.network.Dial, Undo: undo.NewLog(c.name),
				}
				o := chaos.Options{Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Watcher: watch.Watcher{}, Cluster: d, Period: time.Second}
				o.Tiers, o.Upgrade = []string{"core", "complete"}, func(context.Context, func(int) bool) error { return c.upgrade(d, interrupt) }
				run, err := chaos.Run(ctx, o)
				if err != nil {
					t.Fatal(err)
				}
				if run.Exit != c.exit || !strings.Contains(strings.Join(strings.Fields(console(run)), " "), c.says) {
					t.Errorf("expected the exit code %d and %q, found:\n%s", c.exit, c.says, console(run))
				}
				for _, invariant := range c.lost {
					expectVerdict(t, run, invariant, reports.Fail, "lost")
				}
				s := d.server
				left := fmt.Sprint(s.Services(), s.Configs(), s.GrayConfigs(), s.Namespaces(), s.Users(), s.Roles(), s.Permissions(), d.target.Undo.Changes())
				if strings.Contains(left, "tck-chaos") {
					t.Errorf("expected that the run removes its data, found %s", left)
				}
			})
		})
	}
}

func TestAnUpgradeFrom1xWritesNoPersistentInstancesUnlessAsked(t *testing.T) {
	for _, asked := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			d := &deployment{t: t, data: t.TempDir()}
			d.start("1.4")
			d.target = &fixtures.Target{HTTP: d.server.Addr(), ContextPath: "/nacos", Version: "1.4.8", Line: "1.4", Dial: d.network.Dial}
			var writes persistentWrites
			var before int32
			o := chaos.Options{Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Watcher: watch.Watcher{}, Cluster: d, Sink: &writes, PersistentWrites: asked}
			o.Upgrade = func(context.Context, func(int) bool) error {
				before, d.data = writes.Load(), t.TempDir()
				return d.replace("2.0")
			}
			if _, err := chaos.Run(t.Context(), o); err != nil || (before > 0) != asked || writes.Load() == before {
				t.Errorf("asked: %t; found %d writes on 1.4 and %d in all, %v", asked, before, writes.Load(), err)
			}
		})
	}
}

func TestPersistentWritesEndBeforeTheWayBackTo1x(t *testing.T) {
	for to, ended := range map[string]bool{"1.4.8": true, "2.5.1": false} {
		synctest.Test(t, func(t *testing.T) {
			d := &deployment{t: t, data: t.TempDir()}
			d.start("2.0")
			d.target = &fixtures.Target{HTTP: d.server.Addr(), GRPC: d.server.GRPCAddr(), ContextPath: "/nacos", Line: "2.0", Dial: d.network.Dial}
			var writes persistentWrites
			o := chaos.Options{Scenarios: []scenario.Scenario{scenario.Upgrade(false)}, Watcher: watch.Watcher{}, Cluster: d, Sink: &writes, To: to}
			o.Upgrade = func(context.Context, func(int) bool) error {
				before := writes.Load()
				time.Sleep(time.Minute)
				if (writes.Load() == before) != ended {
					t.Errorf("to %s: found %d writes before the upgrade and %d after it", to, before, writes.Load())
				}
				return nil
			}
			if _, err := chaos.Run(t.Context(), o); err != nil {
				t.Error(err)
			}
		})
	}
}

// persistentWrites counts them in the log of a run.
type persistentWrites struct{ atomic.Int32 }

func (w *persistentWrites) Write(r reports.Record) error {
	if e, isEvent := r.(reports.Event); isEvent && strings.HasPrefix(e.Name, "persistent writer") {
		w.Add(1)
	}
	return nil
}

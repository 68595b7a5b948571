//go:build realservers && !race

package operation

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"flag"
	"math"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

var (
	distribution = flag.String("dist", "", "the official release for the three nodes")
	adapter1x    = flag.String("java-1x", "", "the command that starts the adapter with a Java client of 1.x")
	adapter2x    = flag.String("java-2x", "", "the same with a client of 2.x")
	applications = flag.Int("applications", 30, "the number of applications")
)

// startedNodes is a source that has started its nodes.
type startedNodes interface {
	KillNode(ctx context.Context, node int) (cluster.Undo, error)
	Supervisors() []int
}

// metered adds the processor time of the servers to the counts of a deployment.
type metered struct {
	deployment
	servers *meter.Meter
	before  time.Duration
}

func (m *metered) take(ctx context.Context) counts {
	used, _ := m.servers.Read(ctx) // reading processes cannot fail
	taken := m.deployment.take(ctx)
	taken[serverCPU] = (used.CPU - m.before).Seconds()
	m.before = used.CPU

	for name, count := range taken {
		taken[name] = math.Round(10*count) / 10
	}
	return taken
}

// TestCalibration is "make calibrate". It writes the figures of Java applications, and compares a fleet on the same servers with them.
func TestCalibration(t *testing.T) {
	g := NewWithT(t)
	spec := target.Spec{Dist: *distribution, Nodes: 3, Wait: 5 * time.Minute}
	spec.User = "nacos"
	spec.Password = rand.Text()
	spec.JVMOptions = dist.QuickCompiler() // C2 would compile during the whole test, and most for the applications that come first

	servers, err := target.Open(t.Context(), spec, target.Options{Use: target.Load, LogDir: t.ArtifactDir()})
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { servers.Close() })

	nodes := servers.Source.(startedNodes)
	cost := meter.Below(nodes.Supervisors()...)
	var restart cluster.Undo
	kill := func(ctx context.Context) (err error) {
		restart, err = nodes.KillNode(ctx, 2)
		return err
	}

	spare := openCalibratedFleet(t, servers.Source)
	t.Run("Java", func(t *testing.T) {
		g := NewWithT(t)
		f := openCalibratedFleet(t, servers.Source)
		d := &javaDeployment{t: t, fleet: f, tap: newTap(), kill: kill, adapters: map[bool]string{true: *adapter1x, false: *adapter2x}}
		d.startAll(*applications)

		java := calibration{Server: "Nacos " + servers.Source.Target().Version, Applications: *applications}
		java.Phases = calibrate(t, f, &metered{deployment: d, servers: cost}, *applications, nil)
		text, _ := json.MarshalIndent(java, "", "  ")
		g.Expect(os.WriteFile(javaFigures, append(text, '\n'), 0o644)).To(Succeed())

		g.Expect(restart(t.Context())).Error().To(Succeed())
		g.Expect(spare.Rebalance(t.Context(), 5*time.Minute)).To(Succeed()) // waits for the node
	})
	if t.Failed() {
		return
	}

	// This part can also run alone, after a change of the fleet.
	t.Run("fleet", func(t *testing.T) {
		java := readJavaFigures(t)
		f := openCalibratedFleet(t, servers.Source)
		d := startTappedFleet(t, f, java, kill)

		phases := calibrate(t, f, &metered{deployment: d, servers: cost}, java.Applications, java.Phases)
		compareWithJava(t, java.Phases, phases, func(string, string) bool { return true })
	})
}

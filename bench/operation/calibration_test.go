// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package operation

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// javaFigures is written by "make calibrate".
const javaFigures = "testdata/java.json"

// calibration is what the servers have seen of some applications, half of each generation.
type calibration struct {
	Server       string  `json:"server"`
	Applications int     `json:"applications"`
	Phases       []phase `json:"phases"`
}

// downtime returns how long a replaced application was away, which depends on how fast the machine starts a JVM.
func (c calibration) downtime() time.Duration {
	const held = "gRPC connections held"
	resting := c.Phases[0]
	replacing := c.Phases[1]

	missing := (resting.Counts[held] - replacing.Counts[held]) * replacing.Seconds
	return time.Duration(missing / replacing.Counts["ConnectionSetupRequest"] * float64(time.Second))
}

type phase struct {
	Name    string  `json:"name"`
	Seconds float64 `json:"seconds"`
	Counts  counts  `json:"counts"`
}

// The names of phases and of figures.
const (
	atRest    = "at rest"
	afterLoss = "after the loss of a node"

	datagrams = "pushes over UDP"
	serverCPU = "processor seconds of the servers"
)

// deployment is Java applications, or a fleet.
type deployment interface {
	replace(ctx context.Context, number int) error
	// loseNode kills the last node.
	loseNode(ctx context.Context) error
	// take returns the counts since its last call.
	take(ctx context.Context) counts
}

// calibrate leads running applications through the phases. Each phase lasts at least as long as in the model, if there is one.
func calibrate(t *testing.T, f *Fleet, d deployment, applications int, model []phase) (phases []phase) {
	ctx := t.Context()
	time.Sleep(2 * javaclient.KeepAlive) // the connections of the first logins end, and the clients of 1.x have polled each node
	d.take(ctx)

	for i, step := range []struct {
		name    string
		seconds float64
		act     func() error
	}{
		// Each periodic request occurs, no matter when the applications started.
		{atRest, javaclient.ListenInterval.Seconds(), func() error { return nil }},
		{"while applications are replaced", 60, func() error { return replaceSome(ctx, f, d, applications) }},
		// Each client of 1.x sends two long polls, no matter which node it has drawn.
		{afterLoss, 50, func() error { return d.loseNode(ctx) }},
	} {
		if model != nil {
			step.seconds = model[i].Seconds
		}

		began := time.Now()
		NewWithT(t).Expect(step.act()).To(Succeed(), step.name)
		time.Sleep(time.Duration(step.seconds*float64(time.Second)) - time.Since(began))
		phases = append(phases, phase{Name: step.name, Seconds: math.Round(time.Since(began).Seconds()), Counts: d.take(ctx)})
	}
	return phases
}

// replaceSome replaces every fifth application, and then changes each configuration.
func replaceSome(ctx context.Context, f *Fleet, d deployment, applications int) error {
	var replacing errgroup.Group
	for number := 0; number < applications; number += 5 {
		replacing.Go(func() error { return d.replace(ctx, number) })
		time.Sleep(6 * time.Second)
	}
	if err := replacing.Wait(); err != nil {
		return err
	}

	for _, c := range f.configs[:f.published] {
		if err := f.publish(ctx, c, c.nextContent()); err != nil {
			return err
		}
		time.Sleep(3 * time.Second)
	}
	return nil
}

func openCalibratedFleet(t *testing.T, source fixtures.Source) *Fleet {
	shape := result.TypicalShape()
	shape.Share1x = 0.5

	f, err := OpenFleet(t.Context(), source, shape, 0)
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(f.Close)
	return f
}

// tappedFleet is a fleet as a deployment.
type tappedFleet struct {
	fleet    *Fleet
	tap      *tap
	kill     func(context.Context) error
	downtime time.Duration
	pushes   int64 // before the current phase
}

func startTappedFleet(t *testing.T, f *Fleet, java calibration, kill func(context.Context) error) *tappedFleet {
	d := &tappedFleet{fleet: f, tap: newTap(), kill: kill, downtime: java.downtime()}
	for node, dial := range f.dialers {
		f.dialers[node] = d.tap.dialer(dial, f.session.node(node).GRPC)
	}

	NewWithT(t).Expect(f.Resize(t.Context(), java.Applications).Promises).To(BeEmpty())
	return d
}

func (d *tappedFleet) replace(ctx context.Context, number int) error {
	return d.fleet.replace(ctx, d.fleet.applications[number], d.fleet.newApplication(number), d.downtime)
}

func (d *tappedFleet) loseNode(ctx context.Context) error { return d.kill(ctx) }

func (d *tappedFleet) take(context.Context) counts {
	taken := d.tap.take()
	pushes := d.fleet.session.Pushes()
	taken[datagrams] = float64(pushes-d.pushes) - taken["NotifySubscriberRequest"]
	d.pushes = pushes
	return taken
}

// compareWithJava prints a table, and fails for each figure that differs too much.
func compareWithJava(t *testing.T, java, fleet []phase, isCompared func(phase, figure string) bool) {
	for i, p := range java {
		fmt.Fprintf(t.Output(), "%-40s %10s %10s\n", p.Name, "Java", "fleet")
		all := maps.Clone(p.Counts)
		maps.Copy(all, fleet[i].Counts)

		for _, name := range slices.Sorted(maps.Keys(all)) {
			want := p.Counts[name]
			found := fleet[i].Counts[name]
			fmt.Fprintf(t.Output(), "  %-38s %10.1f %10.1f\n", name, want, found)
			if isCompared(p.Name, name) && math.Abs(found-want) > tolerance(p.Name, name, want) {
				t.Errorf("%s, %s: expected %.1f as of Java, found %.1f", p.Name, name, want, found)
			}
		}
	}
}

// tolerance is 15 %. Rare events fall on either side of the end of a phase, so they may differ by a few.
func tolerance(phase, figure string, java float64) float64 {
	const fewEvents = 4

	switch {
	case figure == serverCPU:
		return 0.25 * java
	case phase == atRest && figure == datagrams:
		// All nodes forget a subscriber whose polls have by chance missed its responsible node for 30 s. Each of the three nodes then
		// pushes three services again. That happens about five times, so the count shows only a gross error.
		const pushesEachTime = 9
		deviationOfDifference := math.Sqrt(2 * pushesEachTime * java)
		return 3 * deviationOfDifference
	default:
		return max(0.15*java, fewEvents)
	}
}

func readJavaFigures(t *testing.T) (java calibration) {
	text, err := os.ReadFile(javaFigures)
	NewWithT(t).Expect(cmp.Or(err, json.Unmarshal(text, &java))).To(Succeed())
	return java
}

// upToTheServers has the figures that only "make calibrate" compares, because they depend on when servers push of their own accord: for
// subscribers that they have forgotten, and for the clients of a lost node. A push also saves a health check.
var upToTheServers = map[string][]string{
	atRest:    {datagrams},
	afterLoss: {datagrams, "NotifySubscriberRequest", "gRPC bytes from the servers", "HealthCheckRequest"},
}

func TestTheFleetIsLikeJavaApplications(t *testing.T) {
	testenv.Long(t)
	java := readJavaFigures(t)
	synctest.Test(t, func(t *testing.T) {
		source, servers := startClusterWithLogin(t)
		f := openCalibratedFleet(t, source)
		d := startTappedFleet(t, f, java, func(context.Context) error { return servers.Kill(2) })

		phases := calibrate(t, f, d, java.Applications, java.Phases)

		compareWithJava(t, java.Phases, phases, func(phase, figure string) bool {
			return figure != serverCPU && !slices.Contains(upToTheServers[phase], figure)
		})
	})
}

func startClusterWithLogin(t *testing.T) (fixtures.Source, *refserver.Cluster) {
	g := NewWithT(t)
	network := &memnet.Network{}
	servers := refserver.RunCluster(t, 3, refserver.WithMemoryNetwork(network), refserver.WithAuthentication(refserver.PasswordAuthentication("right")))

	var nodes []*fixtures.Target
	for _, address := range servers.Addrs() {
		node, err := fixtures.Await(t.Context(), time.Minute, fixtures.Address{URL: address, User: "nacos", Password: "right"}, network.Dial)
		g.Expect(err).To(Succeed())
		nodes = append(nodes, node.Target())
	}

	all := *nodes[0]
	all.Nodes = nodes
	all.Undo = nil
	all.ListenPacket = network.ListenPacket
	return fixtures.NewRemote(&all), servers
}

func TestClientsRecoverAtThePaceOfJava(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, servers := startClusterWithLogin(t)
		d := startTappedFleet(t, openCalibratedFleet(t, source), readJavaFigures(t), nil)
		time.Sleep(time.Second)
		d.tap.take()

		g.Expect(servers.Kill(2)).To(Succeed()) // five applications of each generation use this node
		time.Sleep(javaclient.RedoInterval / 2)
		early := d.tap.take()
		time.Sleep(javaclient.RedoInterval)
		late := d.tap.take()

		g.Expect(early["POST /v1/cs/configs/listener"]).To(BeNumerically(">=", 5))
		g.Expect(early["ConfigBatchListenRequest"]).To(BeNumerically(">=", 5))
		g.Expect(early["InstanceRequest"]).To(BeNumerically("~", 7.5, 5))
		g.Expect(early["InstanceRequest"] + late["InstanceRequest"]).To(BeEquivalentTo(15))
	})
}

package processes

import (
	"io"
	"net"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

// echoNetwork has two nodes. It returns a function for each TCP connection between them, which sends 600 bytes there and back.
func echoNetwork(b *testing.B, connections int) (n *network, roundTrips []func()) {
	const size = 600
	g := NewWithT(b)
	n, err := newNetwork(b.TempDir())
	g.Expect(err).To(Succeed(), "the benchmark needs root or user namespaces")
	b.Cleanup(func() { n.close() })
	var nodes [2]*supervisor.Supervisor
	for i := range nodes {
		nodes[i], err = supervisor.Start(n.next(supervisor.Config{}))
		g.Expect(err).To(Succeed())
		n.add(nodes[i])
		b.Cleanup(func() { nodes[i].Close() })
	}
	n.connect(1)
	address := netip.AddrPortFrom(nodeHost(1), mainPort).String()
	listener, err := (&net.ListenConfig{Control: nodes[1].Control}).Listen(b.Context(), "tcp4", address)
	g.Expect(err).To(Succeed())
	defer listener.Close()
	for range connections {
		client, err := (&net.Dialer{Control: nodes[0].Control}).Dial("tcp4", address)
		g.Expect(err).To(Succeed())
		server, err := listener.Accept()
		g.Expect(err).To(Succeed())
		b.Cleanup(func() { client.Close(); server.Close() })
		go io.Copy(struct{ io.Writer }{server}, struct{ io.Reader }{server}) // without splice
		message := make([]byte, size)
		roundTrips = append(roundTrips, func() {
			client.Write(message)
			if _, err := io.ReadFull(client, message); err != nil {
				b.Error(err)
			}
		})
	}
	return n, roundTrips
}

func BenchmarkSwitchRoundTrips(b *testing.B) {
	_, roundTrips := echoNetwork(b, 32)
	b.ResetTimer()
	var wg sync.WaitGroup
	for first, roundTrip := range roundTrips {
		wg.Go(func() {
			for i := first; i < b.N; i += len(roundTrips) {
				roundTrip()
			}
		})
	}
	wg.Wait()
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "round-trips/s")
}

func BenchmarkSwitchDelayOf50ms(b *testing.B) {
	n, roundTrips := echoNetwork(b, 1)
	n.inject(cluster.Fault{Kind: cluster.Delay, Nodes: []int{0}, By: 50 * time.Millisecond})
	var times []float64
	for b.Loop() {
		began := time.Now()
		roundTrips[0]()
		times = append(times, time.Since(began).Seconds()*1000)
	}
	slices.Sort(times)
	for unit, percent := range map[string]int{"min-ms": 0, "p50-ms": 50, "p99-ms": 99} {
		b.ReportMetric(times[(len(times)-1)*percent/100], unit)
	}
}

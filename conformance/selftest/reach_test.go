package selftest

import (
	"cmp"
	"context"
	"io"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// One check of each kind of contact.
const (
	healthCheck = "naming.health.check-port.other"
	udpCheck    = "naming.push.long-datagram-compressed.udp"
)

// way is how a client gets to a server.
type way int

const (
	direct     way = iota // on the same machine
	localProxy            // through a proxy on the machine of both
	tunnel                // through a port of the client's machine, to the same port of another one
	routed                // to another machine
)

// deployment is a reference server, and the network between it and the client.
type deployment struct {
	way  way
	line behaviour.Line
	host string // of the server, by default 127.0.0.1

	blocks                string // the protocols that a firewall drops
	lacksChecks, lacksUDP bool   // faults of the server
	isOneWay              bool   // the option of the run
}

func TestOnlyAServerThatCanReachUsFailsForNotDoingSo(t *testing.T) {
	testenv.Long(t)
	const pass, fail, unsure, leftOut = reports.Pass, reports.Fail, reports.Inconclusive, reports.Inapplicable
	const far = "10.0.0.1"
	for name, c := range map[string]struct {
		deployment
		health, udp reports.Verdict
		exit        int
		says        string
	}{
		"next to us":                    {deployment{}, pass, pass, 0, ""},
		"next to us, no health checks":  {deployment{lacksChecks: true}, fail, pass, 1, ""},
		"next to us, nothing arrives":   {deployment{lacksChecks: true, lacksUDP: true}, fail, fail, 1, ""},
		"next to us, 1.4, no checks":    {deployment{line: "1.4", lacksChecks: true}, fail, pass, 1, ""},
		"next to us, left out":          {deployment{isOneWay: true}, leftOut, leftOut, 0, "--one-way leaves out 2 checks"},
		"local proxy":                   {deployment{way: localProxy}, pass, pass, 0, ""},
		"local proxy, 1.4":              {deployment{way: localProxy, line: "1.4"}, pass, pass, 0, ""},
		"local proxy, nothing arrives":  {deployment{way: localProxy, lacksChecks: true, lacksUDP: true}, fail, fail, 1, ""},
		"published port":                {deployment{way: localProxy, host: far}, pass, pass, 0, ""},
		"published port, firewall":      {deployment{way: localProxy, host: far, blocks: "tcp udp"}, unsure, unsure, 2, "--one-way"},
		"tunnel":                        {deployment{way: tunnel}, leftOut, leftOut, 0, "--one-way is implied, which leaves out 2 checks"},
		"tunnel to a private address":   {deployment{way: tunnel, host: far}, leftOut, leftOut, 0, "sees nacos-tck at 10.0.0.1"},
		"tunnel, 1.4":                   {deployment{way: tunnel, line: "1.4"}, unsure, unsure, 2, "makes 2 checks inconclusive"},
		"tunnel, 1.4, left out":         {deployment{way: tunnel, line: "1.4", isOneWay: true}, leftOut, leftOut, 0, "leaves out 2 checks"},
		"tunnel, 1.4, a foreign member": {deployment{way: tunnel, line: "1.4", host: far}, leftOut, leftOut, 0, "calls itself 10.0.0.1"},
		"other machine":                 {deployment{way: routed, host: far}, pass, pass, 0, ""},
		"other machine, 1.4":            {deployment{way: routed, host: far, line: "1.4"}, pass, pass, 0, ""},
		"other machine, no checks":      {deployment{way: routed, host: far, lacksChecks: true}, fail, pass, 1, ""},
		"firewall":                      {deployment{way: routed, host: far, blocks: "tcp udp"}, unsure, unsure, 2, "add --one-way"},
		"firewall for TCP":              {deployment{way: routed, host: far, blocks: "tcp"}, unsure, pass, 2, "makes 1 check inconclusive"},
		"firewall for UDP":              {deployment{way: routed, host: far, blocks: "udp"}, pass, unsure, 2, "makes 1 check inconclusive"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				source, healthChecks := c.start(t)
				log, err := conformance.Run(t.Context(), conformance.Options{
					Source: source, OneWay: c.isOneWay, Header: reports.Header{Line: source.Target().Line},
					Options: engine.Options{Select: []string{healthCheck, udpCheck, "naming.lifecycle.default-weight.v1"}},
				})
				g.Expect(err).NotTo(HaveOccurred())
				run := decision.Assemble(log)
				verdicts := And(HaveKeyWithValue(healthCheck, c.health), HaveKeyWithValue(udpCheck, c.udp))
				g.Expect(chosenVerdicts(log)).To(verdicts)
				g.Expect(chosenVerdicts(judgeAgain(g, log))).To(verdicts)
				g.Expect(run.Exit).To(Equal(c.exit))
				if c.says == "" {
					g.Expect(warningAboutReach(run)).To(BeEmpty())
				} else {
					g.Expect(warningAboutReach(run)).To(ContainSubstring(c.says))
				}
				if c.way == tunnel {
					g.Expect(healthChecks.Load()).To(BeZero(), "connections that the server opened on its own machine")
				}
			})
		})
	}
}

// TestCountingConnectionsHidesNoSocket: the command counts connections, and the table of sockets must still apply to them.
func TestCountingConnectionsHidesNoSocket(t *testing.T) {
	g := NewWithT(t)
	target := &fixtures.Target{HTTP: refserver.RunT(t).Addr()}
	conformance.MeasureLoad(target)
	conn, err := target.Dial(t.Context(), target.HTTP)
	g.Expect(err).NotTo(HaveOccurred())
	defer conn.Close()
	wrapper, wraps := conn.(interface{ NetConn() net.Conn })
	g.Expect(wraps).To(BeTrue())
	g.Expect(wrapper.NetConn()).To(BeAssignableToTypeOf(&net.TCPConn{}))
}

func TestChecksAreLabelledByTheContactThatTheyNeed(t *testing.T) {
	g := NewWithT(t)
	all, err := conformance.Suites("2.5")
	g.Expect(err).NotTo(HaveOccurred())
	labels := map[string][]string{}
	for _, suite := range all {
		for _, c := range suite.Checks {
			labels[c.ID] = c.Labels
		}
	}
	g.Expect(labels).To(HaveKeyWithValue(healthCheck, ContainElement(suites.LabelConnection)))
	g.Expect(labels).To(HaveKeyWithValue("naming.protection.protection-in-datagrams.udp", ContainElement(suites.LabelDatagram)))
	g.Expect(labels).To(HaveKeyWithValue("naming.health.set-by-hand.v1", Not(ContainElement(HavePrefix("needs:")))))
}

func chosenVerdicts(log *reports.Log) map[string]reports.Verdict {
	verdicts := map[string]reports.Verdict{}
	for _, r := range log.Results {
		if r.Check == healthCheck || r.Check == udpCheck {
			verdicts[r.Check] = r.Verdict
		}
	}
	return verdicts
}

func judgeAgain(g Gomega, log *reports.Log) *reports.Log {
	all, err := conformance.SuitesOf(log)
	g.Expect(err).NotTo(HaveOccurred())
	var checks []engine.Check
	for _, suite := range all {
		checks = append(checks, suite.Checks...)
	}
	return engine.EvaluateLog(checks, log, conformance.Trust())
}

func warningAboutReach(run *reports.Run) string {
	at := slices.IndexFunc(run.Statements, func(s reports.Statement) bool {
		return s.Kind == reports.StatementWarning && strings.Contains(s.Text, "--one-way")
	})
	if at < 0 {
		return ""
	}
	return run.Statements[at].Text
}

// start returns the server as a user's server, and the number of connections that it has tried to open.
func (d deployment) start(t *testing.T) (fixtures.Source, *atomic.Int32) {
	g := NewWithT(t)
	host := cmp.Or(d.host, "127.0.0.1")
	servers := &memnet.Network{}
	healthChecks := d.serve(t, servers, host)
	address := fixtures.Address{URL: host + ":8848", Network: servers}
	switch d.way {
	case direct:
	case localProxy:
		address.URL = "127.0.0.1:7000"
		relay(t, servers, "127.0.0.1:7000", servers, host+":8848")
		relay(t, servers, "127.0.0.1:8000", servers, host+":9848")
	case tunnel:
		clients := &memnet.Network{}
		address = fixtures.Address{URL: "127.0.0.1:8848", Network: clients}
		relay(t, clients, "127.0.0.1:8848", servers, host+":8848")
		if d.line != "1.4" {
			relay(t, clients, "127.0.0.1:9848", servers, host+":9848")
		}
	case routed:
		address.Network = otherMachine{servers}
	}
	source, err := fixtures.Await(t.Context(), 0, address, nil)
	g.Expect(err).NotTo(HaveOccurred())
	return source, healthChecks
}

func (d deployment) serve(t *testing.T, network *memnet.Network, host string) (healthChecks *atomic.Int32) {
	g := NewWithT(t)
	healthChecks = &atomic.Int32{}
	b, err := behaviour.ForLine(cmp.Or(d.line, "2.5"))
	g.Expect(err).NotTo(HaveOccurred())
	b.HealthChecks.Probes = !d.lacksChecks
	dial := func(ctx context.Context, _, address string) (net.Conn, error) {
		healthChecks.Add(1)
		if strings.Contains(d.blocks, "tcp") {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return network.Dial(ctx, address)
	}
	packets := network
	if strings.Contains(d.blocks, "udp") || d.lacksUDP {
		packets = &memnet.Network{}
	}
	server, err := refserver.New(refserver.WithBehaviour(b), refserver.WithDialer(dial),
		refserver.WithListeners(listen(t, network, host+":8848"), listen(t, network, host+":9848")),
		refserver.WithPacketListener(func() (net.PacketConn, error) { return packets.ListenPacket(netip.MustParseAddrPort(host + ":0")) }))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(server.Start(t.Context())).To(Succeed())
	t.Cleanup(func() { server.Close() })
	return healthChecks
}

func listen(t *testing.T, network *memnet.Network, address string) net.Listener {
	l, err := network.Listen(netip.MustParseAddrPort(address))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { l.Close() })
	return l
}

// relay forwards the connections to an address of one network to an address of another one.
func relay(t *testing.T, near *memnet.Network, at string, far *memnet.Network, to string) {
	l := listen(t, near, at)
	pump := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := far.Dial(t.Context(), to)
			if err != nil {
				client.Close()
				continue
			}
			go pump(client, server)
			go pump(server, client)
		}
	}()
}

// otherMachine is a network whose connections lead away from the address of their client.
type otherMachine struct{ *memnet.Network }

func (n otherMachine) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := n.Network.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	return outgoing{conn}, nil
}

type outgoing struct{ net.Conn }

func (outgoing) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(10, 0, 0, 2), Port: 8848} }

package location

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"runtime"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/wire"
)

var (
	ip      = netip.MustParseAddr
	address = netip.MustParseAddrPort
)

func TestLocationByTheViewOfTheServer(t *testing.T) {
	for name, c := range map[string]struct {
		client, seen    string
		isOwn, endsHere bool
		kind            Kind
		address         string
	}{
		"on loopback":                    {"127.0.0.1", "127.0.0.1", true, true, Local, "127.0.0.1"},
		"at the address of an interface": {"192.168.1.5", "192.168.1.5", true, true, Local, "192.168.1.5"},
		"on another machine":             {"192.168.1.5", "192.168.1.5", true, false, Routed, "192.168.1.5"},
		"published by Docker":            {"127.0.0.1", "172.17.0.1", true, false, Routed, "172.17.0.1"},
		"behind a remote proxy":          {"192.168.1.5", "127.0.0.1", false, false, Unknown, "192.168.1.5"},
		"behind a load balancer":         {"192.168.1.5", "10.0.0.9", false, false, Unknown, "192.168.1.5"},
		"ssh -L":                         {"127.0.0.1", "127.0.0.1", false, false, Tunnel, ""},
		"ssh -L to a container":          {"127.0.0.1", "172.17.0.1", false, false, Tunnel, ""},
		"on the internet, through NAT":   {"192.168.1.5", "203.0.113.7", false, false, Tunnel, ""},
	} {
		v := serverView{client: address(c.client + ":40000"), seen: address(c.seen + ":40001"), isOwn: c.isOwn, endsHere: c.endsHere}
		want, _ := netip.ParseAddr(c.address) // a tunnel has none
		if found := v.location(); found.Kind != c.kind || found.Address != want || c.kind == Tunnel && found.Evidence == "" {
			t.Errorf("%s: expected the kind %d at %q, found %+v", name, c.kind, c.address, found)
		}
	}
}

func TestLocationOfAServerThatShowsNoClient(t *testing.T) {
	loopback := ip("127.0.0.1")
	lan := ip("192.168.1.5")
	server := program{name: "java", serves: true}
	const member = "172.17.0.2:8848"
	for name, c := range map[string]struct {
		view      ownView
		isStarted bool
		kind      Kind
	}{
		"a local process":                 {ownView{client: loopback, program: server}, false, ProbablyLocal},
		"started by us":                   {ownView{client: loopback}, true, ProbablyLocal},
		"an unknown relay":                {ownView{client: loopback, program: program{name: "python3"}}, false, Unknown},
		"ssh, even if we have started it": {ownView{client: loopback, program: program{name: "ssh"}}, true, Tunnel},
		"a member elsewhere":              {ownView{client: loopback, foreignMember: member}, true, ProbablyTunnel},
		"contradicting signs":             {ownView{client: loopback, program: server, foreignMember: member}, false, Unknown},
		"published by Docker":             {ownView{client: loopback, foreignMember: member, relay: ip("172.17.0.1")}, false, Routed},
		"in our subnet":                   {ownView{client: lan, isNeighbour: true}, false, Routed},
		"behind a router":                 {ownView{client: lan}, false, Unknown},
	} {
		if found := c.view.location(c.isStarted); found.Kind != c.kind {
			t.Errorf("%s: expected the kind %d, found %+v", name, c.kind, found)
		}
	}
}

func TestConnectionIDsContainTheClient(t *testing.T) {
	for id, want := range map[string]string{
		"1795256940642_127.0.0.1_60996":       "127.0.0.1:60996",
		"1795256940642_0:0:0:0:0:0:0:1_60996": "[::1]:60996",
		"1_127.0.0.1:40792":                   "127.0.0.1:40792", // r-nacos
		"1_[::ffff:10.0.0.1]:40792":           "10.0.0.1:40792",
		"":                                    "", "1795256940642": "", "a_b_c": "", "1_127.0.0.1": "", "1_127.0.0.1_70000": "",
	} {
		client, found := clientIn(id)
		if found != (want != "") || found && client.String() != want {
			t.Errorf("%q: expected the address %q, found %v", id, want, client)
		}
	}
}

func TestOnlyEstablishedSocketsAreRead(t *testing.T) {
	word := func(bytes ...byte) string { return fmt.Sprintf("%08X", binary.NativeEndian.Uint32(bytes)) }
	v4 := word(127, 0, 0, 1)
	mapped := word(0, 0, 0, 0) + word(0, 0, 0, 0) + word(0, 0, 255, 255) + word(10, 0, 0, 1)
	const rest = " 00000000:00000000 00:00000000 00000000 0 0 "
	table := parseSockets("sl local_address rem_address st tx_queue rx_queue tr tm->when retrnsmt uid timeout inode\n" +
		"0: " + v4 + ":2290 00000000:0000 0A" + rest + "11\n" +
		"1: " + mapped + ":2290 " + v4 + ":9C40 01" + rest + "12\n")
	NewWithT(t).Expect(table).To(Equal(sockets{{ends{address("10.0.0.1:8848"), address("127.0.0.1:40000")}, "12"}}))
}

// TestTheSystemShowsWhoseSocketTheServerSees uses real sockets.
func TestTheSystemShowsWhoseSocketTheServerSees(t *testing.T) {
	g := NewWithT(t)
	source, err := embedded.StartContext(t.Context(), embedded.Options{Line: fixtures.DefaultLine})
	g.Expect(err).NotTo(HaveOccurred())
	defer source.Close()
	g.Expect(Find(t.Context(), source.Target(), false).Kind).To(Equal(Local))
	if runtime.GOOS != "linux" {
		return // other systems do not show the sockets of a proxy
	}

	proxied := &fixtures.Target{HTTP: relay(t, source.Target().HTTP), GRPC: relay(t, source.Target().GRPC), ContextPath: "/nacos"}
	g.Expect(Find(t.Context(), proxied, false).Kind).To(Equal(Local))

	conn, err := wire.TCP(t.Context(), proxied.GRPC)
	g.Expect(err).NotTo(HaveOccurred())
	defer conn.Close()
	view, isKnown := identify(proxied, conn, address("127.9.9.9:9"))
	g.Expect(isKnown).To(BeTrue())
	g.Expect(view.location().Kind).To(Equal(Tunnel))

	name, err := os.ReadFile("/proc/self/comm")
	g.Expect(err).NotTo(HaveOccurred())
	proxied.UseSystemNetwork()
	own, err := lookAround(t.Context(), proxied)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(own.program).To(Equal(program{name: string(name[:len(name)-1]), serves: false}))
}

// relay returns a new address that leads to another one.
func relay(t *testing.T, to string) string {
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	context.AfterFunc(t.Context(), func() { l.Close() })
	pump := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			if server, err := wire.TCP(t.Context(), to); err == nil {
				go pump(client, server)
				go pump(server, client)
			}
		}
	}()
	return l.Addr().String()
}

package agent

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"runtime"
	"testing"
	"time"

	"github.com/google/nftables"
	. "github.com/onsi/gomega"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// network is a network namespace whose loopback device has the addresses of a pod, its peer and a client.
type network struct {
	*WithT
	pod, peer, client netip.Addr
}

// inNetworks runs a test for IPv4 and IPv6. Only the goroutine of the test is in the namespace, and its thread ends with it.
func inNetworks(t *testing.T, test func(network)) {
	for _, first := range []string{"127.0.0.2", "fd00::2"} {
		t.Run(first, func(t *testing.T) {
			runtime.LockOSThread()
			if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
				testenv.Missing(t, "the right to make a network namespace")
			}

			pod := netip.MustParseAddr(first)
			n := network{WithT: NewWithT(t), pod: pod, peer: pod.Next(), client: pod.Next().Next()}
			loopback, err := netlink.LinkByName("lo")
			n.Expect(err).To(Succeed())
			n.Expect(netlink.LinkSetUp(loopback)).To(Succeed())
			for _, address := range []netip.Addr{n.pod, n.peer, n.client} {
				n.addAddress(loopback, address)
			}
			test(n)
		})
	}
}

// addAddress returns when the address receives packets. Linux adds the local route of an IPv6 address in the background,
// and drops the packets to that address until then.
func (n network) addAddress(device netlink.Link, address netip.Addr) {
	ip := net.IP(address.AsSlice())
	n.Expect(netlink.AddrAdd(device, &netlink.Addr{IPNet: netlink.NewIPNet(ip), Flags: unix.IFA_F_NODAD})).To(Succeed())

	routes := func() ([]netlink.Route, error) { return netlink.RouteGet(ip) }
	n.Eventually(routes, time.Minute).Should(ContainElement(HaveField("Type", unix.RTN_LOCAL)))
}

// dropped returns how many packets of the traffic a filter drops, and expects that the filter leaves nothing.
func (n network) dropped(f Filter, traffic func()) int {
	ctx, end := context.WithCancel(context.Background())
	defer end()
	f.Peers = []netip.Addr{n.peer}

	count, err := filter(ctx, f, func() {
		traffic()
		end()
	})

	n.Expect(err).To(Succeed())
	n.Expect(new(nftables.Conn).ListTables()).To(BeEmpty())
	return int(count)
}

// send sends datagrams, and returns how many have arrived before a last one from the client, which no filter drops.
func (n network) send(from, to netip.Addr, count int) (arrived int) {
	open := func(address netip.Addr) *net.UDPConn {
		conn, err := net.ListenUDP("udp", &net.UDPAddr{IP: address.AsSlice()})
		n.Expect(err).To(Succeed())
		return conn
	}
	sender := open(from)
	defer sender.Close()
	receiver := open(netip.Addr{})
	defer receiver.Close()
	client := open(n.client)
	defer client.Close()

	port := uint16(receiver.LocalAddr().(*net.UDPAddr).Port)
	datagram := make([]byte, 100)
	for range count {
		sender.WriteToUDPAddrPort(datagram, netip.AddrPortFrom(to, port))
	}
	client.WriteToUDPAddrPort(nil, netip.AddrPortFrom(n.pod, port))

	receiver.SetDeadline(time.Now().Add(time.Minute))
	for ; ; arrived++ {
		size, err := receiver.Read(datagram)
		n.Expect(err).To(Succeed())
		if size == 0 {
			return arrived
		}
	}
}

func TestAPartitionDropsOnlyThePacketsOfPeers(t *testing.T) {
	inNetworks(t, func(n network) {
		var arrived []int
		traffic := func() {
			arrived = []int{n.send(n.pod, n.peer, 3), n.send(n.peer, n.pod, 4), n.send(n.pod, n.client, 5)}
		}

		n.Expect(n.dropped(Filter{}, traffic)).To(Equal(7))
		n.Expect(arrived).To(Equal([]int{0, 0, 5}))

		n.Expect(n.dropped(Filter{OneWay: true}, traffic)).To(Equal(3))
		n.Expect(arrived).To(Equal([]int{0, 4, 5}))

		traffic()
		n.Expect(arrived).To(Equal([]int{3, 4, 5}))
	})
}

func TestLossAndThrottleDropAPart(t *testing.T) {
	inNetworks(t, func(n network) {
		arrived := 0
		traffic := func() {
			arrived = 0
			for range 40 {
				arrived += n.send(n.pod, n.peer, 50)
			}
		}

		lost := n.dropped(Filter{Share: 0.25}, traffic)
		n.Expect(lost).To(BeNumerically("~", 500, 150)) // over seven standard deviations
		n.Expect(arrived).To(Equal(2000 - lost))

		n.Expect(n.dropped(Filter{Rate: 1000}, traffic)).To(BeNumerically(">", 1000))
		n.Expect(arrived).To(BeNumerically(">", 0))
		n.Expect(n.dropped(Filter{Rate: 1 << 20}, traffic)).To(BeZero())
	})
}

func TestAFilterOfOnePortSparesTheOthers(t *testing.T) {
	inNetworks(t, func(n network) {
		connect := func(from, to netip.Addr, port uint16, limit time.Duration) error {
			listener, err := net.Listen("tcp", fmt.Sprint(":", port))
			n.Expect(err).To(Succeed())
			defer listener.Close()

			dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: from.AsSlice()}, Timeout: limit}
			conn, err := dialer.Dial("tcp", netip.AddrPortFrom(to, port).String())
			if err != nil {
				return err
			}
			return conn.Close()
		}

		n.dropped(Filter{Port: 7848, OneWay: true}, func() {
			n.Expect(connect(n.pod, n.peer, 8848, time.Minute)).To(Succeed())
			n.Expect(connect(n.client, n.pod, 7848, time.Minute)).To(Succeed())
			n.Expect(connect(n.pod, n.peer, 7848, 100*time.Millisecond)).To(MatchError(ContainSubstring("timeout")))
			n.Expect(connect(n.peer, n.pod, 7848, 100*time.Millisecond)).To(MatchError(ContainSubstring("timeout")))
		})
	})
}

func TestTheKernelEndsTheFilterOfAKilledAgent(t *testing.T) {
	inNetworks(t, func(n network) {
		w := firewall{conn: &nftables.Conn{}, sets: map[netip.Addr]*nftables.Set{}}
		n.Expect(w.create(Filter{Peers: []netip.Addr{n.peer}})).To(Succeed())
		n.Expect(w.renew()).To(Succeed())
		n.Expect(n.send(n.pod, n.peer, 1)).To(BeZero())

		withinLease := And(BeNumerically(">", 0), BeNumerically("<=", Lease))
		n.Expect(w.conn.GetSetElements(w.sets[n.peer])).To(ConsistOf(HaveField("Expires", withinLease)))
		if !testing.Short() {
			n.Eventually(func() int { return n.send(n.pod, n.peer, 1) }, 3*Lease, time.Second).Should(Equal(1))
		}
	})
}

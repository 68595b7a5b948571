package v658cf973

import (
	"bytes"
	"net"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/netswitch"
)

// frameTo returns an Ethernet frame with an IPv4 packet.
func frameTo(address netip.Addr, payload string) []byte {
	const etherType, ipHeader, destination, headers = 12, 14, 30, 42
	frame := make([]byte, headers)
	frame[etherType] = 0x08
	frame[ipHeader] = 0x45 // version 4, five words
	copy(frame[destination:], address.AsSlice())
	return append(frame, payload...)
}

func TestSwitch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		first, sender := net.Pipe()
		second, receiver := net.Pipe()
		hosts := []netswitch.Host{
			{Address: netip.MustParseAddr("192.0.2.1"), Device: first, Captured: true},
			{Address: netip.MustParseAddr("192.0.2.2"), Device: second, Captured: true},
		}
		capture := netswitch.NewCapture(t.TempDir(), 1<<20)
		defer capture.Close()
		s := netswitch.New(hosts, 1, capture)
		defer s.Close()
		began := time.Now()

		remove := s.Add(netswitch.Rule{From: 0, To: 1, Loss: 1})
		g.Expect(sender.Write(frameTo(hosts[1].Address, "lost"))).NotTo(BeZero())
		synctest.Wait()
		g.Expect(remove()).To(Equal(netswitch.Counters{Dropped: 1}))

		g.Expect(sender.Write(frameTo(hosts[1].Address, "delivered"))).NotTo(BeZero())
		received := make([]byte, 100)
		size, err := receiver.Read(received)
		g.Expect(string(received[:size]), err).To(HaveSuffix("delivered"))

		var packets bytes.Buffer
		g.Expect(cluster.Capturer(capture).WriteCapture(&packets, began, began.Add(time.Second))).To(Succeed())
		g.Expect(packets.String()).To(ContainSubstring("lost"))
	})
}

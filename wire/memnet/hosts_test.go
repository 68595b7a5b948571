package memnet_test

import (
	"net/netip"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

func TestANameIsKnownOnlyOnItsNetwork(t *testing.T) {
	g := NewWithT(t)
	address := netip.MustParseAddrPort("10.0.0.1:8848")
	var network, other memnet.Network
	network.AddHost("nacos-0", address.Addr())
	l, err := network.Listen(address)
	g.Expect(err).NotTo(HaveOccurred())
	defer l.Close()
	go l.Accept()

	conn, err := network.Dial(t.Context(), "nacos-0:8848")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(conn.RemoteAddr().String()).To(Equal("10.0.0.1:8848"))
	g.Expect(network.LookupNetIP(t.Context(), "ip", "nacos-0")).To(ConsistOf(address.Addr()))

	_, err = other.Dial(t.Context(), "nacos-0:8848")
	g.Expect(err).To(MatchError(ContainSubstring("no such host")))
}

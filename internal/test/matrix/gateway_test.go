package matrix

import (
	"crypto/tls"
	"fmt"
	"io"
	"net/netip"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// answerWithAddress opens a port that sends its address to each client, and returns that address.
func answerWithAddress(t *testing.T, network *memnet.Network, node, port int) string {
	address := fmt.Sprintf("10.0.0.%d:%d", node, port)
	l, err := network.Listen(netip.MustParseAddrPort(address))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { l.Close() })
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			io.WriteString(conn, address)
			conn.Close()
		}
	}()
	return address
}

func TestGatewaysLeadToTheirNodesOnBothPorts(t *testing.T) {
	for access, nodesReached := range map[plan.Access]int{plan.LoadBalancer: 3, plan.Tunnel: 1, plan.TLS: 1} {
		t.Run(string(access), func(t *testing.T) {
			g := NewWithT(t)
			var servers, clients memnet.Network
			var nodes []*fixtures.Target
			for i := 1; i <= 3; i++ {
				http := answerWithAddress(t, &servers, i, 8848)
				grpc := answerWithAddress(t, &servers, i, 9848)
				nodes = append(nodes, &fixtures.Target{HTTP: http, GRPC: grpc, Dial: servers.Dial})
			}
			gateway, err := OpenGateway(t, access, nodes, clients.Listen)
			g.Expect(err).NotTo(HaveOccurred())
			defer gateway.Close()
			target, err := gateway.Address.Target()
			g.Expect(err).NotTo(HaveOccurred())

			reached := map[string]bool{}
			for range nodes {
				for _, port := range []string{target.HTTP, target.GRPC} {
					conn, err := clients.Dial(t.Context(), port)
					g.Expect(err).NotTo(HaveOccurred())
					if access == plan.TLS {
						conn = tls.Client(conn, target.HTTPTLS)
					}
					answer, err := io.ReadAll(conn)
					g.Expect(err).NotTo(HaveOccurred())
					reached[string(answer)] = true
				}
			}
			g.Expect(reached).To(HaveLen(2 * nodesReached))
			g.Expect(reached).To(And(HaveKey(nodes[0].HTTP), HaveKey(nodes[0].GRPC)))
		})
	}
}

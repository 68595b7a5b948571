package startup

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// slowNode answers as Nacos 1.4, 30 seconds after Restart.
type slowNode struct {
	address string
	network *memnet.Network
	server  http.Server
}

func (n *slowNode) Address() string                   { return n.address }
func (n *slowNode) Ended(context.Context) string      { return "" }
func (n *slowNode) LastOutput(context.Context) string { return "" }

func (n *slowNode) Restart(context.Context) error {
	n.server.Handler = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		io.WriteString(w, `{"version":"1.4.8","name":"a","hosts":[]}`)
	})
	time.AfterFunc(30*time.Second, func() {
		listener, _ := n.network.Listen(netip.MustParseAddrPort(n.address))
		n.server.Serve(listener)
	})
	return nil
}

func TestHangingNodesAreRestartedInTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, network, began := NewWithT(t), new(memnet.Network), time.Now()
		var nodes []*slowNode
		for i := range 3 {
			nodes = append(nodes, &slowNode{address: fmt.Sprint("127.0.0.1:", 8848+i), network: network})
			defer nodes[i].server.Close()
		}
		nodes[1].Restart(t.Context())
		var restarts []time.Duration
		notify := func(string) { restarts = append(restarts, time.Since(began).Truncate(time.Second)) }
		g.Expect(Await(t.Context(), nodes, Detection{Dial: network.Dial, Notify: notify})).To(HaveLen(3))
		g.Expect(restarts).To(HaveExactElements(60*time.Second, 90*time.Second))
	})
}

// endingNode ends some time after each start.
type endingNode struct {
	slowNode
	after  time.Duration
	starts int
}

func (n *endingNode) Ended(context.Context) string  { time.Sleep(n.after); return "exit status 1" }
func (n *endingNode) Restart(context.Context) error { n.starts++; return nil }

func TestNodesThatEndLateStartAgain(t *testing.T) {
	for after, starts := range map[time.Duration]int{10 * time.Second: 3, time.Second: 1} {
		synctest.Test(t, func(t *testing.T) {
			g, node := NewWithT(t), &endingNode{slowNode{address: "127.0.0.1:8848"}, after, 1}
			g.Expect(Await(t.Context(), []*endingNode{node}, Detection{Dial: new(memnet.Network).Dial})).Error().To(MatchError(ContainSubstring("exit status 1")))
			g.Expect(node.starts).To(Equal(starts))
		})
	}
}

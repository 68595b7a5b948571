package launch

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"strings"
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
		notify := func(text string) {
			if strings.Contains(text, "restarting") {
				restarts = append(restarts, time.Since(began).Truncate(time.Second))
			}
		}
		const wait = 70 * time.Second // enough for each start, but not for all three in a row
		g.Expect(Await(t.Context(), nodes, Options{Dial: network.Dial, Notify: notify, Wait: wait})).To(HaveLen(3))
		g.Expect(restarts).To(HaveExactElements(60*time.Second, 90*time.Second))
	})
}

// deadNode never answers.
type deadNode struct{ *slowNode }

func (deadNode) Restart(context.Context) error { return nil }

func TestANodeThatHangsAgainFailsTheStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		network := new(memnet.Network)
		dead := deadNode{&slowNode{address: "127.0.0.1:8849"}}
		healthy := &slowNode{address: "127.0.0.1:8848", network: network}
		defer healthy.server.Close()
		g.Expect(healthy.Restart(t.Context())).To(Succeed())
		began := time.Now()

		_, err := Await(t.Context(), []Node{healthy, dead}, Options{Dial: network.Dial, Wait: 70 * time.Second})

		g.Expect(err).To(MatchError(ContainSubstring("expected node 1")))
		g.Expect(time.Since(began)).To(BeNumerically("~", 140*time.Second, 5*time.Second))
	})
}

// endingNode ends with a status in its first starts.
type endingNode struct {
	*slowNode
	status string
	ends   int
}

func (n *endingNode) Ended(context.Context) string {
	if n.ends > 0 {
		return n.status
	}
	return ""
}

func (n *endingNode) Restart(ctx context.Context) error {
	if n.ends--; n.ends > 0 {
		return nil
	}
	return n.slowNode.Restart(ctx)
}

func TestOnlyANodeThatFoundNoLeaderIsStartedAgain(t *testing.T) {
	const noLeader = "The Raft Group [nacos_config] did not find the Leader node"
	for _, c := range []struct {
		status string
		ends   int
		starts bool
	}{{noLeader, 2, true}, {noLeader, 3, false}, {"FileNotFoundException", 1, false}} {
		synctest.Test(t, func(t *testing.T) {
			network := new(memnet.Network)
			n := &endingNode{&slowNode{address: "127.0.0.1:8848", network: network}, c.status, c.ends}
			defer n.server.Close()
			_, err := Await(t.Context(), []*endingNode{n}, Options{Dial: network.Dial})
			NewWithT(t).Expect(err == nil).To(Equal(c.starts), "%+v: %v", c, err)
		})
	}
}

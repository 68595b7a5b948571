package launch

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// TestReadyMeansThatEveryNodeShowsWrites has two servers that answer, and share no data.
func TestReadyMeansThatEveryNodeShowsWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var nodes []*fixtures.Target
		for range 2 {
			network := &memnet.Network{}
			server := refserver.RunT(t, refserver.WithMemoryNetwork(network))
			nodes = append(nodes, &fixtures.Target{HTTP: server.Addr(), ContextPath: "/nacos", Dial: network.Dial})
			g.Expect(Options{Official: true}.awaitWrites(t.Context(), nodes[len(nodes)-1:])).To(Succeed())
			g.Expect(server.Services()).To(BeEmpty())
		}
		g.Expect(tryWrites(t.Context(), api.V1, nodes)).To(MatchError(ContainSubstring("does not show")))
		g.Expect(tryWrites(t.Context(), api.V1, []*fixtures.Target{nodes[0], nodes[0]})).To(Succeed())
		g.Expect(Options{Official: true, Wait: time.Second}.awaitWrites(t.Context(), nodes)).To(MatchError(ContainSubstring("lists 1 of 2")))
	})
}

//go:build docker

// These tests need a Docker engine, and an image of Nacos 2.x or nacos-tck in NACOS_TCK_IMAGE.

package containers

import (
	"context"
	"net/http"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/moby/moby/client"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/wire"
)

type testCluster struct {
	*Cluster
	g *WithT
}

func startCluster(t *testing.T, nodes int) testCluster {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	g, image := NewWithT(t), os.Getenv("NACOS_TCK_IMAGE")
	c, err := Start(t.Context(), Options{Image: image, Upgrade: image, Options: launch.Options{Nodes: nodes, LogDir: t.TempDir(), ForFaults: true}})
	g.Expect(err).To(Succeed())
	t.Cleanup(func() {
		g.Expect(c.Close()).To(Succeed())
		ctx, named, none := context.Background(), client.Filters{}.Add("name", c.engine.Run), HaveField("Items", BeEmpty())
		g.Expect(c.engine.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: named})).To(none)
		g.Expect(c.engine.NetworkList(ctx, client.NetworkListOptions{Filters: named})).To(none)
		g.Expect(c.engine.VolumeList(ctx, client.VolumeListOptions{Filters: named})).To(none)
		g.Expect(os.ReadFile(c.options.LogDir + "/node-0.log")).To(ContainSubstring("Nacos"))
	})
	return testCluster{c, g}
}

// config waits until a request for a configuration gets the status, 0 for none.
func (c testCluster) config(node int, method string, status int) {
	c.g.EventuallyWithOffset(1, func() wire.HTTPExchange {
		ctx, cancel := context.WithTimeout(context.Background(), 12*time.Second)
		defer cancel()
		web := wire.NewHTTPClient(c.targets[node].HTTPOptions())
		defer web.Close()
		return web.Do(ctx, wire.HTTPRequest{Method: method, Path: "/v1/cs/configs", Query: url.Values{"dataId": {"a"}, "group": {"b"}, "content": {"c"}}})
	}, 2*time.Minute, 200*time.Millisecond).Should(HaveField("Status", status))
}

// inject starts a fault of node 0.
func (c testCluster) inject(kind cluster.Kind) (end func()) {
	undo, err := c.Inject(context.Background(), cluster.Fault{Kind: kind, Nodes: []int{0}})
	c.g.Expect(err).To(Succeed())
	return func() { c.g.Expect(undo(context.Background())).NotTo(BeEmpty()) }
}

func TestFaultsOfNodes(t *testing.T) {
	c := startCluster(t, 1)
	c.config(0, http.MethodPost, http.StatusOK)
	for _, kind := range []cluster.Kind{cluster.Kill, cluster.Stop, cluster.Pause, cluster.Upgrade} {
		end := c.inject(kind)
		c.config(0, http.MethodGet, 0)
		end()
		c.config(0, http.MethodGet, http.StatusOK)
	}
	c.inject(cluster.Erase)()
	c.config(0, http.MethodGet, http.StatusNotFound)
	c.inject(cluster.Pause) // left to Close
}

func TestOverlappingPartitions(t *testing.T) {
	c := startCluster(t, 3)
	c.config(0, http.MethodPost, http.StatusOK)
	heal := c.inject(cluster.Partition)
	c.inject(cluster.Partition)()
	c.config(0, http.MethodPost, http.StatusInternalServerError)
	c.config(1, http.MethodPost, http.StatusOK)
	heal()
	c.config(0, http.MethodPost, http.StatusOK)

	start := c.inject(cluster.Kill)
	heal = c.inject(cluster.Partition)
	start()
	c.g.Expect(c.nodes[0].container.Networks(t.Context())).To(HaveLen(1))
	heal()
	c.config(0, http.MethodPost, http.StatusOK)
}

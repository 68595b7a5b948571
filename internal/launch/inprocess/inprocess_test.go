package inprocess

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestAnUpgradeReplacesNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, err := Start(t.Context(), Options{Nodes: 3, Line: "1.4"})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		upgrade := cluster.Fault{Kind: cluster.Upgrade, Nodes: []int{1}}
		if c.CanInject(upgrade) == nil {
			t.Error("expected no upgrade without a new version")
		}
		for _, want := range []struct{ line, version, grpc string }{{"2.0", "2.0.4", "127.0.0.2:9848"}, {"1.4", "1.4.8", ""}} {
			if err := c.SetUpgrade(want.line, nil); err != nil {
				t.Fatal(err)
			}
			start, err := c.Inject(t.Context(), upgrade)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := start(t.Context()); err != nil {
				t.Fatal(err)
			}
			time.Sleep(10 * time.Second)
			now := c.Target(1)
			if now.Line != want.line || now.Version != want.version || now.GRPC != want.grpc || now.HTTP != c.Nodes()[1].HTTP {
				t.Errorf("expected %v at the same address, found %+v", want, now)
			}
			conn, err := now.Dial(t.Context(), "127.0.0.2:9848")
			if err == nil {
				conn.Close()
			}
			if (err == nil) != (want.grpc != "") {
				t.Errorf("line %s: expected the gRPC port %q, found the error %v", want.line, want.grpc, err)
			}
		}
	})
}

package bench

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func TestShapeOfASnapshot(t *testing.T) {
	g := NewWithT(t)
	a := seed.Instance{IP: "192.0.2.1", Port: 80, Metadata: map[string]string{"zone": "east"}}
	b := seed.Instance{IP: "192.0.2.1", Port: 81}
	s := snapshot.Snapshot{Seed: seed.Seed{
		Snapshot: &seed.Snapshot{Clients: []seed.Clients{{Protocol: "udp", Count: 1}, {Protocol: "grpc", Count: 6}}},
		Services: []seed.Service{
			{Ephemeral: true, Instances: []seed.Instance{a, b}},
			{Instances: []seed.Instance{b}, EphemeralBeside: []seed.Instance{a}},
			{Ephemeral: true},
		},
		Configs: []seed.Config{{Content: "a: 1"}, {Content: "a: 22", Beta: "192.0.2.1"}},
	}}

	shape, notes, err := ShapeOf(s)
	g.Expect(err).To(Succeed())
	g.Expect(notes).To(ConsistOf(ContainSubstring("persistent"), HavePrefix("seen: instances 3"), HavePrefix("seen: applications"),
		HavePrefix("assumed: 3 subscriptions")))
	g.Expect(shape).To(Equal(result.Shape{
		Deployment: 4, Share1x: 0.25, Instances: 0.75, Configs: 0.25, Subscriptions: 3, Listeners: 3,
		ServiceSizes: result.Distribution{1: 1, 2: 1}, MetadataLengths: result.Distribution{4: 1, 8: 1}, ConfigLengths: result.Distribution{4: 1},
	}))

	s.Snapshot = &seed.Snapshot{Nodes: []seed.Node{{Version: "1.4.8"}}}
	s.Configs = []seed.Config{{ContentHash: "sha256:0"}}
	shape, notes, _ = ShapeOf(s)
	g.Expect(shape).To(And(HaveField("Deployment", 2), HaveField("Share1x", 1.0)))
	g.Expect(notes).To(ContainElement(ContainSubstring("--contents")))

	_, _, err = ShapeOf(snapshot.Snapshot{})
	g.Expect(err).To(MatchError(ContainSubstring("ephemeral instances")))
}

func TestTheShapeFollowsTheClients(t *testing.T) {
	service := seed.Service{Ephemeral: true}
	inventory := &seed.Inventory{Subscriptions: 195, Configs: seed.Sample{Read: 1, Of: 2}}
	for n := range 9 {
		ip := fmt.Sprint("192.0.2.", n)
		service.Instances = append(service.Instances, seed.Instance{IP: ip, Port: 80})
		inventory.Hosts = append(inventory.Hosts, seed.ClientHost{Address: ip, Protocol: "http", Count: 1, Listens: []string{"a", "b"}})
	}
	inventory.Hosts = append(inventory.Hosts, seed.ClientHost{Protocol: "grpc", Count: 1, Versions: []string{"sdk"}})
	connections := []seed.Clients{{Version: "Nacos-Server:v2.5.1", Protocol: "grpc", Count: 6}, {Version: "sdk", Protocol: "grpc", Count: 2}}
	unread := []seed.Unread{{Part: snapshot.PartClients, Name: snapshot.ClientsWithConnections}}

	for name, c := range map[string]struct {
		about                                seed.Snapshot
		deployment, subscriptions, listeners int
		share1x                              float64
		note                                 string
	}{
		"an inventory":       {seed.Snapshot{Inventory: inventory}, 10, 20, 4, 0.9, "seen: subscriptions 195"},
		"an older file":      {seed.Snapshot{Clients: connections}, 0, 3, 3, 8.0 / 9, "assumed: 8 of 9 applications"},
		"few clients":        {seed.Snapshot{Inventory: &seed.Inventory{Hosts: inventory.Hosts[9:]}}, 0, 3, 3, 0, "no multiple of your deployment"},
		"no clients":         {seed.Snapshot{}, 0, 3, 3, 0, "no multiple of your deployment"},
		"unread connections": {seed.Snapshot{Inventory: &seed.Inventory{}, Unread: unread}, 0, 3, 3, 0, "--old-clients"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			shape, notes, err := ShapeOf(snapshot.Snapshot{Seed: seed.Seed{Snapshot: &c.about, Services: []seed.Service{service}}})
			g.Expect(err).To(Succeed())
			g.Expect(notes).To(ContainElement(ContainSubstring(c.note)))
			g.Expect(shape).To(And(HaveField("Deployment", c.deployment), HaveField("Share1x", c.share1x),
				HaveField("Subscriptions", c.subscriptions), HaveField("Listeners", c.listeners)))
		})
	}
}

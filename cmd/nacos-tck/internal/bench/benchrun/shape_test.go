package benchrun

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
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
	g.Expect(notes).To(ConsistOf(ContainSubstring("persistent")))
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

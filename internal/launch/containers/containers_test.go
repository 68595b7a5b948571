package containers

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch"
)

func TestWhatIsRefused(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Options{Image: "nacos", Upgrade: "a b"}.Check()).To(MatchError(ContainSubstring(`found "a b"`)))
	g.Expect(Options{Image: "nacos"}.Check()).To(MatchError(ContainSubstring("--nodes")))
	c := &Cluster{options: Options{Options: launch.Options{Nodes: 3}}}
	for want, f := range map[string]cluster.Fault{
		"one direction": {Kind: cluster.Partition, OneWay: true}, "--process": {Kind: cluster.Delay}, "new version": {Kind: cluster.Upgrade},
	} {
		g.Expect(c.Inject(t.Context(), f)).Error().To(MatchError(ContainSubstring(want)))
	}
}

package containers

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
)

func TestWhatIsRefused(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Options{Image: "nacos", Upgrade: "a b", Nodes: 3}.Check()).To(MatchError(ContainSubstring(`found "a b"`)))
	g.Expect(Options{Image: "nacos"}.Check()).To(MatchError(ContainSubstring("--nodes")))
	c := &Cluster{options: Options{Nodes: 3}}
	for want, f := range map[string]cluster.Fault{
		"one direction": {Kind: cluster.Partition, OneWay: true}, "--process": {Kind: cluster.Delay}, "new version": {Kind: cluster.Upgrade},
	} {
		g.Expect(c.Inject(t.Context(), f)).Error().To(MatchError(ContainSubstring(want)))
	}
}

func TestSettings(t *testing.T) {
	g, o := NewWithT(t), Options{Nodes: 2}
	args, _ := o.settings("localhost:5000/team/nacos-tck:1", "")
	g.Expect(args).To(ContainElements("serve", "nacos-0:8848,nacos-1:8848"))
	args, env := o.settings("nacos-tck/nacos-server", "")
	g.Expect(args).To(BeEmpty())
	g.Expect(env).To(And(HaveKeyWithValue("NACOS_SERVERS", "nacos-0:8848 nacos-1:8848"), HaveKey("EMBEDDED_STORAGE")))
	o.Env = map[string]string{"SPRING_DATASOURCE_PLATFORM": "mysql", "JVM_XMX": "1g"}
	_, env = o.settings("nacos/nacos-server", "")
	g.Expect(env).To(And(HaveKeyWithValue("JVM_XMX", "1g"), Not(HaveKey("EMBEDDED_STORAGE"))))
}

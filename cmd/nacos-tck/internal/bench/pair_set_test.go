package bench

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

func TestBothServersOrNeitherAreLimitedToC1(t *testing.T) {
	release := target.Spec{Dist: "nacos.zip"}
	withC2 := target.Spec{Dist: "nacos.zip", JVMOptions: []string{"-XX:TieredStopAtLevel=4"}}
	running := target.Spec{}.With("http://127.0.0.1:8848")

	for name, c := range map[string]struct {
		a, b      target.Spec
		isLimited bool
	}{
		"two distributions":        {release, release, true},
		"a running first server":   {running, release, false},
		"a running second server":  {release, running, false},
		"the compiler of the user": {withC2, withC2, false},
	} {
		g := NewWithT(t)

		g.Expect(limitToC1(&c.a, &c.b)).To(Equal(c.isLimited), name)

		for _, server := range []target.Spec{c.a, c.b} {
			g.Expect(slices.Contains(server.JVMOptions, "-XX:TieredStopAtLevel=1")).To(Equal(c.isLimited), name)
		}
	}
}

func TestOnlyTheSecondServerGetsItsSettings(t *testing.T) {
	g := NewWithT(t)
	a := target.Spec{Dist: "nacos.zip", Properties: []string{"both=1"}}
	a.User = "nacos"
	b := a

	g.Expect(secondSettings{login: true, properties: []string{"own=1"}}.apply(&a, &b)).To(Succeed())
	g.Expect(append(a.Properties, a.User)).To(Equal([]string{"both=1", ""}))
	g.Expect(append(b.Properties, b.User)).To(Equal([]string{"both=1", "own=1", "nacos"}))
	g.Expect(secondSettings{properties: []string{"own"}}.apply(&a, &b)).To(MatchError(HavePrefix("--b-property: expected name=value")))

	running := target.Spec{}.With("http://127.0.0.1:8848")
	g.Expect(secondSettings{login: true}.apply(&a, &running)).To(MatchError(ContainSubstring("add --user")))
	g.Expect(secondSettings{jvmOptions: []string{"-Xmx1g"}}.apply(&a, &running)).To(MatchError(ContainSubstring("expected a distribution")))
}

package serve

import (
	"io"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestTheVariablesOfTheImageDoNotOpenACopy(t *testing.T) {
	g := NewWithT(t)
	protect := func(variables ...string) Auth {
		o := Options{Line: "2.5", Auth: Auth{Mode: "off"}, State: State{Seed: "copy.yaml", origin: &seed.Snapshot{}}, Stderr: io.Discard}
		variables = append(variables, tagVariable+"=v2.3.2", "BASE_DIR="+t.TempDir(), "NACOS_AUTH_ENABLE=false", "NACOS_AUTH_TOKEN=published")
		g.Expect(o.readImageVariables(variables, func(string) bool { return false })).To(Succeed())

		o.protectCopy(&seed.Seed{})
		return o.Auth
	}

	alone := protect()
	g.Expect(alone.Mode).To(Equal("on"))
	g.Expect(alone.switches).To(BeNil())
	g.Expect(alone.Secret).NotTo(BeElementOf("", "published"))
	g.Expect(alone.Admin).NotTo(BeElementOf("", "nacos:nacos"))

	member := protect("NACOS_SERVERS=a:8848 b:8848")
	g.Expect(member.Mode).To(Equal("on"))
	g.Expect(member.Secret).To(Equal("published"), "all members need the same secret")
}

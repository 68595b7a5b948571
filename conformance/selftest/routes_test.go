package selftest

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/operations/routes/routestest"
	"github.com/nacos-tck/nacos-tck/reports"
)

// testWithJars runs the check of the declared routes, and the cases of one route.
func testWithJars(t *testing.T, o conformance.Options, jars ...string) (run *reports.Run, kept *conformance.Baseline) {
	o.Sweep = true
	o.Keep = conformance.NewBaseline()
	o.Header = reports.Header{Line: line}
	o.Options = engine.Options{Select: []string{"ops.sweep.routes", "ops.sweep.get-liveness.v1"}, Tiers: []string{"core", "complete"}}

	withServerOf(t, line, nil, func(t *testing.T, source *embedded.Source) {
		source.Target().Jars = jars
		o.Source = source
		run = decision.Assemble(record(t, o))
	})
	return run, writeAndRead(t, o.Keep, t.TempDir())
}

func TestDeclaredRoutesDecideAGate(t *testing.T) {
	g := NewWithT(t)
	jarWith := func(actions map[string]string) string {
		actions["/v1/console/health/liveness"] = ""
		return routestest.Jar(t, routestest.Controller("a/Orders", actions))
	}
	saying := func(text string) OmegaMatcher { return ContainElement(HaveField("Text", ContainSubstring(text))) }

	run, baseline := testWithJars(t, conformance.Options{}, jarWith(map[string]string{"/v1/cs/orders": "READ"}))
	g.Expect(conformance.NotTested(run)).To(saying("1 of the 2 endpoints of this build"))
	g.Expect(conformance.NotTested(run)).To(ContainElement(HaveField("Details", ConsistOf(MatchRegexp(`^config, .*no description.*/v1/cs/orders`)))))
	gate := conformance.Options{Baseline: baseline}

	run, _ = testWithJars(t, gate, jarWith(map[string]string{"/v1/cs/orders": "READ", "/open": "", "/closed": "READ"}))
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))
	g.Expect(causesOf(run)).To(ConsistOf("new-route: A route is new"))
	g.Expect(run.Statements).To(ContainElement(HaveField("Details", ConsistOf("GET /open (Orders.get)"))))

	run, _ = testWithJars(t, gate, routestest.Save(t, []byte("damaged")))
	g.Expect(run.Exit).To(Equal(2))
	g.Expect(run.Statements).To(saying("were not read"))

	opened := jarWith(map[string]string{"/v1/cs/orders": ""})
	run, _ = testWithJars(t, gate, opened)
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(run.Suspects).To(BeEmpty())

	gate.Accepted = []reports.Acceptance{{Case: "GET /v1/cs/orders", Cause: "A route no longer declares a permission", Value: "none", Reason: "public"}}
	run, compared := testWithJars(t, gate, opened)
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))

	run, withoutRoutes := testWithJars(t, conformance.Options{Baseline: compared})
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))
	g.Expect(conformance.NotTested(run)).To(saying("endpoints that nacos-tck knows"))

	run, _ = testWithJars(t, conformance.Options{Baseline: withoutRoutes}, opened)
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))
	g.Expect(run.Statements).To(saying("Not compared"))
}

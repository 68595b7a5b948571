package judge

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

func TestEachCaseOfASettingNamesItsRoute(t *testing.T) {
	g := NewWithT(t)
	noCases := func(string) []*testcase.Case { return nil }

	var routes []string
	for _, server := range testcase.FurtherServers("3.2.2", true) {
		for _, c := range testcase.NewLine("3.2").CasesOn(server, noCases) {
			routes = append(routes, routeOf(c, baseline.Answer{Route: c.Route.ID()}))
		}
	}

	g.Expect(routes).To(ContainElement("GET /actuator/health"))
	g.Expect(routes).NotTo(ContainElement(""))
}

package ops

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
)

func limits() scenario {
	return scenario{
		ID:          "ops.limits",
		Description: "While two clients are connected, others try under a limit of one, and under a limit of none for their application.",
		APIs:        suites.GRPC,
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			a := s.Connect("a")
			b := s.Connect("b")
			blocked := s.Name("blocked")
			setLimits(s, "total", `{"countLimit":1}`, `"countLimit":1,`)
			tryToConnect(s, "surplus", s.Name("app"))
			awaitReset(s, a, b)
			rule := fmt.Sprintf(`{%q:0}`, blocked)
			setLimits(s, "application", `{"countLimit":1000000,"countLimitPerClientApp":`+rule+`}`, rule)
			tryToConnect(s, "blocked", blocked)
			tryToConnect(s, "admitted", s.Name("app"))
		},
		Checks: []suites.Check{
			expect("connection-limit.grpc-total", match.Acknowledge("total"), rejected("surplus")),
			expect("connection-limit.grpc-application", match.Acknowledge("application"), rejected("blocked")),
			expect("connection-limit-raised", match.Acknowledge("application"), admitted("admitted")),
			suites.NewCheck("connection-limit-lowered", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Acknowledge("total"))
				g.Expect(h).To(eitherIsReset(h, "total"))
			}),
		},
	}
}

// setLimits sets a rule, and waits until all nodes show a part of it.
func setLimits(s *client.Session, step, rule, part string) {
	s.SetConnectionLimits(step, rule)
	s.Watch(s.ConfigPatience(), func() bool {
		shown := s.Sample(step+"-shown", s.API.CountConnections()).LimitRules()
		return len(shown) > 0 && !slices.ContainsFunc(shown, func(rule string) bool { return !strings.Contains(rule, part) })
	})
}

// tryToConnect sets up a connection for an application, and sends health checks until the server serves or rejects it.
func tryToConnect(s *client.Session, name, application string) {
	const patience = 5 * time.Second
	c := s.Dial(name)
	setup := client.NamingSetup()
	setup.Labels["AppName"] = wire.Text(application)
	c.Request("server-check", wire.ServerCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
	c.OpenStream()
	_ = c.Send(setup) // the health checks show whether it has arrived
	s.Watch(patience, func() bool { return c.HealthCheck("set-up").Acknowledged() || c.Await(reset, 0) || c.Await("", 0) })
	c.HealthCheck("served")
}

func rejected(name string) types.GomegaMatcher { return match.NotSucceed(name + ".served") }

func admitted(name string) types.GomegaMatcher { return match.Acknowledge(name + ".served") }

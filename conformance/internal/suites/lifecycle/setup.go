package lifecycle

import (
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
)

const ackTime = 2 * time.Second

// setUp sends requests before, while and after a connection is set up, and sets it up twice.
func setUp() scenario {
	return scenario{
		ID:          "lifecycle.connection.set-up",
		Description: "A gRPC connection is used before it is set up, with only its stream open, when it is set up, and when it is set up again.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "set-up"))
			c := s.Dial("a")
			hello := wire.ServerCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}
			health := wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}
			c.Request("check-early", hello)
			c.Request("health-early", health)
			c.Register("register-early", i)
			c.Call("unknown-early", "NoSuchRequest", "{}")
			c.OpenStream()
			s.Sleep(time.Second)
			c.Request("health-stream-only", health)
			s.Mark("set-up")
			err := c.Send(client.NamingSetup())
			s.Require(err == nil, "a set-up connection is needed: %v", err)
			c.Await("SetupAckRequest", ackTime)
			c.Request("health", health)
			c.Request("check", hello)
			c.Register("register", i)
			s.AwaitVisible(until.Listed(c.Query, i))
			c.Query("published", i.Service)
			c.Call("unknown", "NoSuchRequest", "{}")
			c.Call("unreadable", "HealthCheckRequest", "{")
			c.Call("of-a-node", "ServerLoaderInfoRequest", "{}")
			c.Request("set-up-as-request", client.NamingSetup())
			other := client.NamingSetup()
			delete(other.Labels, "module")
			s.Mark("set-up-again")
			_ = c.Send(other) // the next requests show the effect
			c.AwaitCount("SetupAckRequest", 2, ackTime)
			s.Sleep(time.Second)
			c.Query("kept", i.Service)
			c.Register("register-again", i)
			s.WaitOutVisibilityLimit() // the instance must stay
			c.Query("after", i.Service)
		},
		Checks: []suites.Check{
			expect("server-check-before-set-up", doneOverGRPC("a.check-early", "ServerCheckResponse").
				Satisfying("a connection id", func(a match.Answer) bool { return connectionID(a) != "" })),
			check("connection-id-stable", func(g gomega.Gomega, h engine.History) {
				id := ""
				g.Expect(h).To(match.HaveResponse("a.check-early").Satisfying("a connection id of time, address and port", func(a match.Answer) bool {
					id = connectionID(a)
					return strings.Count(id, "_") == 2
				}))
				g.Expect(h).To(match.HaveResponse("a.check").WithProperty("connectionId", id))
			}),
			expect("request-before-set-up",
				errorOverGRPC("a.health-early", 301, "Connection is unregistered."),
				errorOverGRPC("a.register-early", 301, "Connection is unregistered.")),
			expect("open-stream-is-no-set-up", errorOverGRPC("a.health-stream-only", 301, "Connection is unregistered.")),
			expect("unknown-request-type.grpc-before-set-up", errorOverGRPC("a.unknown-early", 302, "RequestHandler Not Found")),
			expect("unknown-request-type",
				errorOverGRPC("a.unknown", 302, "RequestHandler Not Found"),
				errorOverGRPC("a.set-up-as-request", 302, "RequestHandler Not Found")),
			expect("unreadable-request", errorOverGRPC("a.unreadable", 502, "Nacos deserialize")),
			expect("node-request-refused", errorOverGRPC("a.of-a-node", 502, "invoke ServerLoaderInfoRequest from sdk is forbidden")),
			check("set-up", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.health", "HealthCheckResponse"))
				g.Expect(h).To(match.HaveResponse("a.published").ShowingOnly(h, "instance"))
			}),
			expect("set-up-acknowledged",
				match.HaveResponse("a.check-early").WithProperty("supportAbilityNegotiation", true),
				match.ReceiveMessage("a.setup-ack").Since("set-up").
					Where("with abilities", func(a match.Answer) bool { return a.JSON()["abilityTable"] != nil })),
			expect("set-up-twice", match.ReceiveMessage("a.setup-ack").Since("set-up-again")),
			check("set-up-stays", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.register-again", "InstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.kept").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("a.after").ShowingOnly(h, "instance"))
			}),
		},
	}
}

func connectionID(a match.Answer) string {
	id, _ := a.JSON()["connectionId"].(string)
	return id
}

// plainSetUp sets up a connection without abilities, as old clients do.
func plainSetUp() scenario {
	return scenario{
		ID:          "lifecycle.connection.set-up-without-abilities",
		Description: "A gRPC connection is set up by a message without abilities.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Dial("a")
			setup := client.NamingSetup()
			setup.AbilityTable = nil
			s.Mark("set-up")
			c.SetUp(setup)
			s.WaitOutVisibilityLimit() // no acknowledgement may come
			c.HealthCheck("health")
		},
		Checks: []suites.Check{
			expect("no-abilities-no-acknowledgement",
				match.ReceiveNoMessage("a.setup-ack", "set-up"),
				doneOverGRPC("a.health", "HealthCheckResponse")),
		},
	}
}

// unlabelledSetUp sets up a connection without the label for naming.
func unlabelledSetUp() scenario {
	return scenario{
		ID:          "lifecycle.connection.set-up-without-label",
		Description: "A gRPC connection is set up without the label module=naming and used for naming.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "unlabelled"))
			c := s.Dial("a")
			setup := client.NamingSetup()
			delete(setup.Labels, "module")
			c.SetUp(setup)
			c.Register("register", i)
			c.Subscribe("subscribe", i.Service, true)
			s.WaitOutVisibilityLimit() // the instance must not appear
			c.Query("query", i.Service)
		},
		Checks: []suites.Check{
			check("naming-label-needed", func(g gomega.Gomega, h engine.History) {
				for _, step := range []string{"a.register", "a.subscribe"} {
					switch response := match.HaveResponse(step); h.Value("answer") {
					case "success":
						g.Expect(h).To(response.WithProperty("resultCode", 200))
					case "error":
						g.Expect(h).To(response.WithType("ErrorResponse"))
					default:
						g.Expect(h).To(response.WithType("ErrorResponse").WithProperty("errorCode", -401).Containing("connection already disconnect"))
					}
				}
				g.Expect(h).To(match.HaveResponse("a.query").ShowingOnly(h))
			}),
			expect("reads-need-no-label", doneOverGRPC("a.query", "QueryServiceResponse").Satisfying("a view", func(a match.Answer) bool {
				_, isView := a.Hosts()
				return isView
			})),
		},
	}
}

package connection

import (
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// eventually is the window of messages whose time other requirements limit.
var eventually = engine.Window{Until: client.RequestTimeout}

// rejectedSetUp sends the only setup request that every server rejects, and then a valid one.
func rejectedSetUp() scenario {
	return scenario{
		ID:          "connection.rejected-set-up",
		Description: "A gRPC client sends a setup request whose labels are null, and then a valid one on the same connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "rejected-set-up"))
			c := s.Dial("a")
			c.OpenStream()
			c.SendRaw("ConnectionSetupRequest", `{"clientVersion":"nacos-tck","labels":null,"abilityTable":{}}`)
			c.AwaitEnd(client.VisibleWithin())
			c.HealthCheck("rejected")
			c.OpenStream()
			_ = c.Send(client.NamingSetup()) // the next requests show the effect
			s.AwaitVisible(func() bool { return c.HealthCheck(until.Step).Type == "HealthCheckResponse" })
			c.Register("register", i)
			s.AwaitVisible(until.Listed(c.Query, i))
			c.Query("registered", i.Service)
		},
		Checks: []suites.Check{
			check("rejected-set-up", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.ErrorOverGRPC("a.rejected", 301, "Connection is unregistered."))
				g.Expect(h).To(suites.DoneOverGRPC("a.register", "InstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.registered").ShowingOnly(h, "instance"))
			}),
		},
	}
}

// newerClient sends what clients of later versions may send.
func newerClient() scenario {
	return scenario{
		ID:          "connection.newer-client",
		Description: "A gRPC client sends a registration with unknown properties, and messages of unknown types on the stream. Then it subscribes to a service.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "newer-client"))
			c := s.Connect("a")
			body, _ := wire.Marshal(api.GRPC.Register(i).Payload) // requests can be encoded
			c.Call("register", "InstanceRequest", `{"newProperty":{"values":[1,null]},`+string(body[1:]))
			s.AwaitVisible(until.Listed(c.Query, i))
			c.Query("registered", i.Service)
			c.SendRaw("NewRequest", `{"requestId":"1"}`)
			c.SendRaw("NewResponse", `{"requestId":"1","resultCode":200}`)
			c.SendRaw("ConnectionSetupRequest", "{")
			c.Subscribe("subscribe", i.Service, true)
			c.Await("NotifySubscriberRequest", client.VisibleWithin())
		},
		Checks: []suites.Check{
			check("unknown-properties", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.DoneOverGRPC("a.register", "InstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.registered").ShowingOnly(h, "instance"))
			}),
			expect("unknown-messages",
				suites.DoneOverGRPC("a.subscribe", "SubscribeServiceResponse"),
				match.ReceiveMessage("a.push").Since("a.subscribe").Within(eventually)),
		},
	}
}

// identity reads what administrators see of a client.
func identity() scenario {
	return scenario{
		ID:          "connection.identity",
		Description: "A gRPC client sets up its connection with a version and an application name. An administrator reads its data before and after it closes the connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Dial("a")
			setup := client.NamingSetup()
			setup.ClientVersion = new(wire.Text("Nacos-Test-Client:v1.2.3"))
			setup.Labels["AppName"] = "orders"
			c.SetUp(setup)
			c.Client("connected")
			c.Close()
			s.AwaitVisible(until.Disconnected(c))
			c.Client("closed")
		},
		Checks: []suites.Check{
			check("announced-abilities", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.setup-ack").Since("a.server-check").Within(eventually).Where("with the abilities "+h.Value("abilities"), func(a match.Answer) bool {
					announced, _ := a.JSON()["abilityTable"].(map[string]any)
					for ability := range strings.FieldsSeq(h.Value("abilities")) {
						if announced[ability] != true {
							return false
						}
					}
					return true
				}))
			}),
			expect("client-data",
				match.HaveResponse("connected").WithStatus(200).
					WithContent("version", "Nacos-Test-Client:v1.2.3").WithContent("appName", "orders").WithContent("clientIp", "127.0.0.1"),
				match.HaveResponse("closed").WithStatus(404)),
		},
	}
}

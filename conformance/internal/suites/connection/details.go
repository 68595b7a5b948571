package connection

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// details returns the scenarios about requests over gRPC.
func details() []scenario {
	return []scenario{
		overGRPC("query-format", "The instances of a service are queried.", func(c *client.Connection, i api.Instance) {
			c.Query("request", i.Service)
		}),
		overGRPC("unparsable-request", "A request is not JSON.", func(c *client.Connection, _ api.Instance) {
			c.Call("request", "InstanceRequest", "{")
		}),
		overGRPC("long-request", "A health check has a header of 64 KiB.", func(c *client.Connection, _ api.Instance) {
			c.Call("request", "HealthCheckRequest", `{"headers":{"tck":"`+strings.Repeat("x", 64<<10)+`"}}`)
		}),
		overGRPC("missing-instance", "A registration has no instance.", func(c *client.Connection, i api.Instance) {
			c.Call("request", "InstanceRequest",
				fmt.Sprintf(`{"type":"registerInstance","namespace":"public","groupName":%q,"serviceName":%q}`, i.Service.Group, i.Service.Name))
		}),
		nullHeaders(), unansweredReset(), manyWatched(),
	}
}

// overGRPC is exact.OverV1 for a request on a new connection.
func overGRPC(name, description string, send func(c *client.Connection, i api.Instance)) scenario {
	return scenario{
		ID: "details." + name, Description: description, APIs: suites.GRPC,
		Run:    func(s *client.Session) { send(s.Connect("a"), s.NewInstance(s.NewServiceIn("public", name))) },
		Checks: []suites.Check{exact.Compare(name, "a.request")},
	}
}

func nullHeaders() scenario {
	return scenario{
		ID:          "details.null-headers",
		Description: "A client whose application has an empty name sends a health check whose headers are null.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Dial("a")
			setup := client.NamingSetup()
			setup.Labels["AppName"] = ""
			c.SetUp(setup)
			c.Call("request", "HealthCheckRequest", `{"headers":null}`)
		},
		Checks: []suites.Check{exact.Compare("null-headers", "a.request")},
	}
}

func unansweredReset() scenario {
	return scenario{
		ID:          "details.unanswered-reset",
		Description: "An administrator asks a client to reconnect, which does not respond.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Connect("a")
			c.SetAcks(wire.AckNone)
			start := s.Now()
			s.Mark("asked")
			c.Reset("reset")
			s.Mark("answered")
			s.SleepUntil(start, 2*client.VisibleWithin()) // so that the plan has time for the response
		},
		Checks: []suites.Check{
			exact.Compare("reset-format", "a.ConnectResetRequest"),
			suites.Expect("reset-wait", match.ReceiveMessage("answered").Since("asked")),
		},
	}
}

func manyWatched() scenario {
	const message, count = "NamingFuzzyWatchSyncRequest", 11
	return scenario{
		ID:          "details.many-watched",
		Description: "A connection watches a group with 11 services.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Connect("a")
			var service api.Service
			var all []api.Instance
			for n := range count {
				service = s.NewServiceIn("public", fmt.Sprint("watched-", n))
				all = append(all, s.NewInstance(service))
				c.Register("register", all[n])
			}
			s.AwaitVisible(until.Listed(c.Query, all...))
			c.Request("watch", wire.NamingFuzzyWatchRequest{
				Request: wire.NewRequest(wire.ModuleNaming), Namespace: new(wire.Text("public")), ReceivedGroupKeys: []*wire.Text{},
				GroupKeyPattern: new(wire.Text("public>>" + service.Group + ">>*")), WatchType: new(wire.Text(wire.WatchServices)), Initializing: true,
			})
			c.AwaitCount(message, 3, 2*client.VisibleWithin())
			c.Close()
			s.AwaitVisible(until.Gone(s.Connect("b").Query, all...)) // so that the services can be deleted
		},
		Checks: []suites.Check{
			suites.Expect("watch-batches", match.ReceiveMessage("a."+message).Since("a.watch").Where("as one of two batches", func(a match.Answer) bool {
				return a.JSON()["totalBatch"] == 2.0
			})),
		},
	}
}

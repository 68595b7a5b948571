// Package ops is the suite of its area: how the server was started, its metrics, and the balance and limits of its connections.
package ops

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var expect = suites.Expect

// Suite returns the suite.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.WritingConfigs(suites.NewSuite("ops", []scenario{state(), metrics(), connections(), rebalance(), limits()}), "ops.limits")
}

func state() scenario {
	return scenario{
		ID:          "ops.state",
		Description: "The state of the server is read, and a request is sent to each module.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			s.Send("state", s.API.GetState())
			s.Send("naming", s.API.ListInstances(api.Service{Name: s.Name("service")}))
			s.Send("config", s.API.ListHistory(s.NewConfig("unknown")))
		},
		Checks: []suites.Check{
			expect("start-mode", match.HaveResponse("state").Satisfying("standalone or cluster as startup_mode", func(a match.Answer) bool {
				state := a.Content()
				return slices.Contains([]any{"standalone", "cluster"}, cmp.Or(state["startup_mode"], state["standalone_mode"]))
			})),
			suites.NewCheck("function-mode", func(g gomega.Gomega, h engine.History) {
				var mode any
				g.Expect(h).To(match.HaveResponse("state").Satisfying("the state", func(a match.Answer) bool {
					mode = a.Content()["function_mode"]
					return a.Status == http.StatusOK && a.JSON() != nil
				}))
				if mode != "config" {
					g.Expect(h).To(match.HaveResponse("naming").WithStatus(http.StatusOK))
				}
				if mode != "naming" {
					g.Expect(h).To(match.HaveResponse("config").WithStatus(http.StatusOK))
				}
			}),
		},
	}
}

// gauges are the values of the label name of nacos_monitor that the official dashboard shows, and that all releases have.
var gauges = []string{"configCount", "getConfig", "publish", "longPolling", "serviceCount", "ipCount", "totalPush", "failedPush"}

func isGauge(line, name string) bool {
	return strings.HasPrefix(line, "nacos_monitor{") && strings.Contains(line, `name="`+name+`"`)
}

// onlyGauges leaves out the other metrics, because some have the names of services and configurations.
func onlyGauges(x *wire.HTTPExchange) {
	x.Body = strings.Join(slices.DeleteFunc(strings.Split(x.Body, "\n"), func(line string) bool {
		return !slices.ContainsFunc(gauges, func(name string) bool { return isGauge(line, name) })
	}), "\n")
}

func metrics() scenario {
	read := match.HaveResponse("metrics")
	for _, name := range gauges {
		read = read.Satisfying("nacos_monitor with the name "+name, func(a match.Answer) bool {
			return slices.ContainsFunc(strings.Split(a.Body, "\n"), func(line string) bool { return isGauge(line, name) })
		})
	}
	return scenario{
		ID:          "ops.metrics",
		Description: "The metrics for Prometheus are read.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			r := api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/actuator/prometheus"}, Feature: s.API.Client}
			a := s.SendHiding("metrics", r, onlyGauges)
			s.Assume(a.Status == http.StatusOK, "the server does not expose /actuator/prometheus, which is off by default")
		},
		Checks: []suites.Check{expect("metric-names.prometheus", read)},
	}
}

func connections() scenario {
	total := func(a api.Answer) float64 {
		count, _ := a.Content()["total"].(float64)
		return count
	}
	return scenario{
		ID:          "ops.connections",
		Description: "The numbers of connections are read while a client is connected.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s.Connect("a")
			s.AwaitVisible(func() bool { return total(s.Sample("load", s.API.CountConnections())) > 0 })
		},
		Checks: []suites.Check{
			expect("connections-counted", match.HaveLastResponse("load").Satisfying("a positive total", func(a match.Answer) bool {
				return total(a.Answer) > 0
			})),
		},
	}
}

const reset = "ConnectResetRequest"

// awaitReset waits until the server asks one of two clients to reconnect.
func awaitReset(s *client.Session, a, b *client.Connection) {
	s.Watch(12*time.Second, func() bool { return a.Await(reset, 0) || b.Await(reset, 0) })
}

// eitherIsReset matches if the server has asked the client a or b to reconnect after the step.
func eitherIsReset(h engine.History, since string) *match.MessageMatcher {
	chosen := "a." + reset
	if _, isAsked := h.Named("b." + reset).First(); isAsked {
		chosen = "b." + reset
	}
	return match.ReceiveMessage(chosen).Since(since)
}

func rebalance() scenario {
	return scenario{
		ID:          "ops.rebalance",
		Description: "While two clients are connected, the server is told to keep one connection.",
		APIs:        suites.GRPC,
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			a, b := s.Connect("a"), s.Connect("b")
			s.Send("reduce", s.API.ReduceConnections(1))
			awaitReset(s, a, b)
		},
		Checks: []suites.Check{
			suites.NewCheck("rebalanced", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("reduce").WithStatus(http.StatusOK))
				g.Expect(h).To(eitherIsReset(h, "reduce"))
			}),
		},
	}
}

// Package push is the suite of its area: how subscribers are notified of changes, over gRPC and over UDP.
package push

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	scenarios := []scenario{datagrams(), health(), longLists(), polling(), unacknowledgedDatagram(), unacknowledged(), clusters()}
	for _, t := range transports {
		scenarios = append(scenarios, changes(t), persistent(t))
	}
	return suites.NewSuite("push", append(scenarios, exact.Details(details()...)...))
}

// transport is a way in which subscribers get pushes. Its name is the last part of the ids of its scenarios and checks.
type transport struct {
	name string
	apis []*api.Version
	// subscribe subscribes a new client to the service. Clients of Nacos 1.x repeat the subscription every 10 s.
	subscribe func(s *client.Session, name string, service api.Service) (_ until.Subscriber, repeat func())
}

var transports = []transport{
	{"grpc", suites.GRPC, func(s *client.Session, name string, service api.Service) (until.Subscriber, func()) {
		c := s.Connect(name)
		c.Subscribe("subscribe", service, true)
		return c, func() {}
	}},
	{"udp", suites.AnyHTTP, func(s *client.Session, name string, service api.Service) (until.Subscriber, func()) {
		receiver := s.Receive(name)
		subscribe := func() { receiver.Subscribe("subscribe", service) }
		subscribe()
		return receiver, subscribe
	}},
}

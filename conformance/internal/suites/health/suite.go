// Package health is the suite of its area: how the server checks the health of persistent instances. Scenarios run the endpoints
// that it checks.
package health

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect
)

// firstCheck is how long scenarios wait for the first check of an instance, which comes up to 7.3 s after the registration, and for
// its effect.
const firstCheck = 9 * time.Second

// sampleStatuses reads the health of the instances. Lists cannot replace it, because they show all as healthy when none is.
func sampleStatuses(s *client.Session, service api.Service) api.Answer {
	a := s.SampleStatuses(service)
	s.Require(!suites.LacksRoute(a), "a server that shows the statuses of all instances is needed: it answered %d", a.Status)
	return a
}

// watch reads the health of the instances of a service for d. It returns the last state of the instance at the endpoint.
func watch(s *client.Session, d time.Duration, service api.Service, e *client.Endpoint) api.State {
	shown := api.Unknown
	s.Watch(d, func() bool { shown = sampleStatuses(s, service).State(e.Address()); return false })
	return shown
}

// configure sets how the persistent instances of a service are checked. v2 has no request for that.
func configure(s *client.Session, step string, service api.Service, checks api.HealthChecks) {
	if s.API.UpdateCluster == nil {
		s = s.Over(api.V1)
	}
	s.Send(step, s.API.UpdateCluster(service, api.DefaultCluster, checks))
}

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("health", append([]scenario{
		tcp(), pushes(), recoveryPushed(), ephemeral(), web(), flapping(), database(), settings(), scope(), byHand(), switches(),
	}, exact.Details(details()...)...))
}

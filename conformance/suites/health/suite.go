// Package health is the suite of its area: how the server checks the health of persistent instances. Scenarios run the endpoints
// that it checks.
package health

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect
)

// settle is how long scenarios wait until every read shows a change.
const settle = 1700 * time.Millisecond

// firstCheck is how long scenarios wait for the first check of an instance, which comes up to 7.3 s after the registration, and for
// its effect.
const firstCheck = 9 * time.Second

// watch reads the health of the instances of a service for d. It returns the last state of the instance at the endpoint.
func watch(s *client.Session, d time.Duration, service api.Service, e *client.Endpoint) api.State {
	shown := api.Unknown
	s.Watch(d, func() bool { shown = s.SampleStatuses(service).State(e.Address()); return false })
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
	return suites.NewSuite("health", []scenario{
		tcp(), pushes(), recoveryPushed(), ephemeral(), web(), flapping(), database(), settings(), scope(), byHand(), switches(),
	})
}

// Package operator is the suite of its area: what those who run a server read and change on it.
package operator

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("operator", append([]scenario{
		status(), forcedStatus(), writeOnly(), switches(), pushesOff(), pushesOffOverGRPC(), clients(), responsibleServer(), namespaces(),
	}, exact.Details(details()...)...))
}

// read sends a request. Each parameter is a name with its value.
func read(s *client.Session, name string, r api.Request, parameters ...[2]string) api.Answer {
	for _, p := range parameters {
		r = r.With(p[0], p[1])
	}
	return s.Send(name, r)
}

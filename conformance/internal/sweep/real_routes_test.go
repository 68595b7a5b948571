//go:build realservers

package sweep

import (
	"flag"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/routes"
)

var routesFlag = flag.String("routes", "", "a distribution, such as nacos-server-2.5.1.zip")

// TestRealRoutes compares the description with the routes that the classes of a distribution declare.
func TestRealRoutes(t *testing.T) {
	build := must(dist.Open(t.Context(), *routesFlag, t.TempDir()))
	version := build.Version

	official := []string{"ServerCheckRequest"} // Nacos answers it without a handler
	for _, r := range must(routes.Read(build.Jars())).Routes {
		official = append(official, routes.AsDescribed(r.Name()))
	}
	checks, reasons := checksByRoute(), operations.Omissions(official)

	for _, route := range official {
		if checks[route] == nil && reasons[route] == "" {
			t.Errorf("%s of Nacos %s: expected an operation or a row in omitted.yaml, found neither", route, version)
		}
	}

	for _, c := range standardOf(fixtures.LineOf(version)).Ordinary {
		if !slices.Contains(official, c.Route.String()) {
			t.Errorf("the sweep sends %s, which Nacos %s does not declare", c.Route, version)
		}
	}
}

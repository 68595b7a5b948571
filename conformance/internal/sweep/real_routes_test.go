//go:build realservers

package sweep

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

var routesFlag = flag.String("routes", "", "a file of tools/coverage, such as nacos-server-2.5.1.routes")

// TestRealRoutes compares the description with the routes that the classes of a distribution declare.
func TestRealRoutes(t *testing.T) {
	version := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(*routesFlag), "nacos-server-"), ".routes")
	list := strings.ReplaceAll(string(must(os.ReadFile(*routesFlag))), "ANY ", "GET ")
	official := strings.Split(strings.TrimSpace(list), "\n")
	checks, reasons := checksByRoute(), description.Omissions(official)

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

// Package routetest keeps the lists of routes from which the sweep of package conformance knows what each release line serves.
package routetest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Check compares the routes of a transport with its list. The test must be in the package of that transport.
func Check(t *testing.T, transport string, all []behaviour.Line, routesOf func(behaviour.Line) []string) {
	t.Helper()
	lines := map[string][]string{}
	for _, line := range all {
		for _, route := range routesOf(line) {
			lines[route] = append(lines[route], string(line))
		}
	}

	var list []byte
	for _, route := range slices.Sorted(maps.Keys(lines)) {
		list = fmt.Appendf(list, "%s\t%s\n", route, strings.Join(slices.Compact(lines[route]), " "))
	}
	golden.Check(t, "../../../operations/descriptions/"+transport+"-routes.txt", list)
}

package operations

import (
	"regexp"
	"slices"
	"strings"
)

// ServedBy returns all routes of a release line in the form of Route.String, also those without an operation.
func ServedBy(line string) (routes []string) {
	for _, transport := range []string{"http", "grpc"} {
		list, _ := files.ReadFile("descriptions/" + transport + "-routes.txt") // the file is embedded
		for row := range strings.Lines(string(list)) {
			route, lines, _ := strings.Cut(row, "\t")
			if slices.Contains(strings.Fields(lines), line) {
				routes = append(routes, route)
			}
		}
	}
	return routes
}

// omission names routes that the description leaves out.
type omission struct {
	// Routes is a regular expression.
	Routes string `yaml:"routes"`
	Reason string `yaml:"reason"`
}

// Omissions returns the reason for each of the routes that matches a row of omitted.yaml.
func Omissions(routes []string) map[string]string {
	reasons := map[string]string{}
	for _, o := range slices.Backward(mustRead[[]omission]("omitted")) {
		pattern := regexp.MustCompile(o.Routes)
		for _, route := range routes {
			if pattern.MatchString(route) {
				reasons[route] = o.Reason
			}
		}
	}
	return reasons
}

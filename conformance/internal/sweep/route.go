package sweep

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// route is an operation in one API.
type route struct {
	*operation
	variant string
	// api is v1, v2, v3, console or grpc.
	api string
	// Over gRPC, the method is empty and the path is the payload type.
	method, path string
	// fixed has the templates of the parameters that no case varies, by their names in the request.
	fixed map[string]string
}

const (
	grpcAPI    = "grpc"
	consoleAPI = "console"
)

func newRoute(op *operation, variant string) *route {
	r := &route{operation: op, variant: variant, fixed: map[string]string{}}
	r.api, _, _ = strings.Cut(variant, "-")

	address, query, hasQuery := strings.Cut(op.Routes[variant], "?")
	r.path = address
	if r.api != grpcAPI {
		r.method, r.path, _ = strings.Cut(address, " ")
	}

	if hasQuery {
		for pair := range strings.SplitSeq(query, "&") {
			name, template, _ := strings.Cut(pair, "=")
			r.fixed[name] = template
		}
	}
	return r
}

func (r *route) id() string { return r.Name + "." + r.variant }

var pathVariable = regexp.MustCompile(`\{.*`)

// String returns the route as routes.txt and reports have it.
func (r *route) String() string {
	return strings.TrimSpace(r.method + " " + pathVariable.ReplaceAllString(r.path, "*"))
}

// title returns the route for a headline. It adds the operation if another operation has the same route.
func (r *route) title() string {
	isShared := slices.ContainsFunc(described().routes, func(other *route) bool {
		return other.operation != r.operation && other.method == r.method && other.path == r.path
	})
	if isShared {
		return r.String() + " for " + r.Name
	}
	return r.String()
}

func (r *route) isForClients() bool { return r.api == grpcAPI || strings.Contains(r.variant, "client") }

// feature returns the feature that a server needs for the route.
func (r *route) feature() string {
	switch {
	case r.path == "BatchInstanceRequest":
		return fixtures.GRPCBatch
	case r.api == grpcAPI:
		return fixtures.GRPC
	case r.api == consoleAPI:
		return fixtures.HTTPv3Admin
	case r.api == "v2" || r.isForClients():
		return "http." + r.api
	}
	return "http." + r.api + ".admin"
}

// nameOf returns the name of a parameter in the requests of the route, "" if they lack it.
func (r *route) nameOf(key string) string {
	as := r.area.Parameters[key].As
	for _, api := range []string{r.api, "all"} {
		if name, differs := as[api]; differs {
			return name
		}
	}
	return key
}

// line is the part of the description that a release line serves.
type line struct {
	release.Release
	// served are all routes of the line, also the undescribed ones.
	served []string
	// steps has the route with which other cases send an operation, by its name or by its name and variant.
	steps map[string]*route
}

func newLine(name string) *line {
	l := &line{steps: map[string]*route{}}
	l.Release, _ = release.Find(name)

	for _, file := range []string{"http", "grpc"} {
		list, _ := files.ReadFile("operations/" + file + "-routes.txt") // it is embedded
		for row := range strings.Lines(string(list)) {
			route, lines, _ := strings.Cut(row, "\t")
			if slices.Contains(strings.Fields(lines), name) {
				l.served = append(l.served, route)
			}
		}
	}

	// Routes for clients come first, because more servers have them.
	for _, variant := range []string{"v3-client", "v3", "v1-client", "v1", grpcAPI} {
		for _, r := range described().routes {
			if r.variant != variant || !l.serves(r) {
				continue
			}
			l.steps[r.id()] = r
			if l.steps[r.Name] == nil {
				l.steps[r.Name] = r
			}
		}
	}
	return l
}

func (l *line) serves(r *route) bool {
	return l.Has(r.feature()) && slices.Contains(l.served, r.String())
}

// parse reads steps such as "register.grpc weight=2". It leaves out the operations that the line lacks.
func (l *line) parse(texts []string) (steps []step) {
	for _, text := range texts {
		name, with, _ := strings.Cut(text, " ")
		switch {
		case name == pause || name == reload:
			steps = append(steps, step{wait: name})
		case l.steps[name] != nil:
			steps = append(steps, step{route: l.steps[name], with: parseVariables(with)})
		}
	}
	return steps
}

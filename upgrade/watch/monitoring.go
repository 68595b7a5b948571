package watch

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Endpoint is a route that monitors or load balancers read, as one node answers it.
type Endpoint struct {
	Name string `json:"name"`
	Node string `json:"node"`
	// Problem is empty if the route works.
	Problem string `json:"problem,omitempty"`
	// isOff is true if the node does not have the route.
	isOff bool
}

const metricsName = "metrics for Prometheus"

// prometheusRoutes are off by default, so a deployment that has one uses it. For the exception, see servesMetricsByDefault.
var prometheusRoutes = []struct{ name, path, property string }{
	{name: metricsName, path: "/actuator/prometheus", property: "management.endpoints.web.exposure.include"},
	{name: "targets for Prometheus", path: "/prometheus", property: "nacos.prometheus.metrics.enabled"},
}

func readEndpoints(ctx context.Context, nodes []*fixtures.Target) (all []Endpoint) {
	for _, node := range nodes {
		all = append(all, readPrometheus(ctx, node)...)
		all = append(all, readProbe(ctx, node, "readiness probes", (*api.Version).GetReadiness)...)
		all = append(all, readProbe(ctx, node, "liveness probes", (*api.Version).GetLiveness)...)
	}
	return all
}

// readPrometheus leaves out a route that refuses the run, because Prometheus may have another address or account.
func readPrometheus(ctx context.Context, node *fixtures.Target) (all []Endpoint) {
	options := node.HTTPOptions()
	options.Credentials = nil // Prometheus has no token
	for _, route := range prometheusRoutes {
		request := api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: route.path}}
		a := members.Ask(ctx, options, request)
		if a.IsForbidden() && node.User != "" {
			account := base64.StdEncoding.EncodeToString([]byte(node.User + ":" + node.Password))
			request.Header = map[string]string{"Authorization": "Basic " + account}
			a = members.Ask(ctx, options, request)
		}
		if a.IsForbidden() {
			continue
		}
		found := Endpoint{Name: route.name, Node: node.HTTP, Problem: problemOf(route.path, a)}
		if found.Problem != "" && (a.Status == http.StatusNotFound || a.LacksRoute()) {
			found.isOff = true
			found.Problem += "; the property " + route.property + " turns it on"
		}
		all = append(all, found)
	}
	return all
}

// readProbe asks the first version of the API that has the probe, because Nacos 3 has moved it. It returns nothing if none has.
func readProbe(ctx context.Context, node *fixtures.Target, name string, request func(*api.Version) api.Request) []Endpoint {
	for _, v := range []*api.Version{api.V1, api.V3} {
		a := members.Ask(ctx, node.HTTPOptions(), request(v))
		if a.LacksRoute() || a.IsForbidden() {
			continue
		}
		return []Endpoint{{Name: name, Node: node.HTTP, Problem: problemOf(request(v).Path, a)}}
	}
	return nil
}

// problemOf looks only at the status, as probes do. It returns "" for a route that works.
func problemOf(path string, a api.Answer) string {
	switch {
	case a.IsMissing():
		return path + " does not answer"
	case a.Status != http.StatusOK:
		return fmt.Sprintf("%s answers with status %d", path, a.Status)
	}
	return ""
}

// workedBefore returns the endpoints that have worked at the same node.
func workedBefore(before, now []Endpoint) []Endpoint {
	return slices.DeleteFunc(now, func(e Endpoint) bool { return !slices.Contains(before, Endpoint{Name: e.Name, Node: e.Node}) })
}

// servesMetricsByDefault is true for Nacos 2.0, which has the route even if no monitor reads it.
func (n Node) servesMetricsByDefault() bool { return release.Between(n.Version, "2.0.0", "2.1.0") }

// endpointsInUse returns the endpoints from before the upgrade, without the metrics that the old release serves by default.
func (o *Observer) endpointsInUse() []Endpoint {
	return slices.DeleteFunc(slices.Clone(o.endpoints), func(e Endpoint) bool { return e.Name == metricsName && o.hadDefaultMetrics })
}

// requiredEndpoints reads the endpoints whose failure counts against the upgrade.
func (o *Observer) requiredEndpoints(ctx context.Context, running []*fixtures.Target) []Endpoint {
	all := workedBefore(o.endpoints, readEndpoints(ctx, running))
	if !o.hadDefaultMetrics {
		return all
	}
	return slices.DeleteFunc(all, func(e Endpoint) bool { return e.Name == metricsName && e.isOff })
}

// noLongerRead names the endpoints that have worked before, and that requiredEndpoints has left out. Each line adds the node to a route.
func noLongerRead(before, now []Endpoint, running []*fixtures.Target) (routes, lines []string) {
	for _, was := range before {
		isRunning := slices.ContainsFunc(running, func(t *fixtures.Target) bool { return t.HTTP == was.Node })
		isRead := slices.ContainsFunc(now, func(e Endpoint) bool { return e.Name == was.Name && e.Node == was.Node })
		if was.Problem == "" && isRunning && !isRead {
			routes = append(routes, was.Name)
			lines = append(lines, was.Name+" at "+was.Node)
		}
	}
	return routes, lines
}

func (s Stop) brokenEndpoints() []Endpoint {
	return slices.DeleteFunc(slices.Clone(s.Endpoints), func(e Endpoint) bool { return e.Problem == "" })
}

func examineMonitoring(_ *Record, s Stop) invariant.Result {
	var lines []string
	for _, e := range s.brokenEndpoints() {
		lines = append(lines, fmt.Sprintf("%s at %s: %s", e.Name, e.Node, e.Problem))
	}

	switch {
	case len(lines) > 0:
		return failure("closed", lines)
	case len(s.UnknownEndpoints) > 0:
		return unreadBecause("", "these routes worked before, and now refuse this machine or have moved: "+some(s.UnknownEndpoints))
	case len(s.Endpoints) == 0:
		return result(reports.Inapplicable, "no-data", "no route for monitors could be read both before and after")
	}
	return passed
}

// Package httpapi serves the HTTP API on the main port and on the port of a separate console. Its subpackages have the routes;
// this package runs the filters before them.
//
// A request takes these steps, and the same holds for package grpcapi:
//
//  1. The filters of the release line run in their order: server status, closed APIs, authentication.
//  2. A handler of one area, such as namingapi, reads the parameters and calls one operation of a domain.
//  3. The domain changes its state under a lock, and schedules what follows: beat checks, health checks, pushes.
//  4. The transport writes the result or the error as the release line does.
//
// Domains know no transport. Transports, and the areas of this package, do not know each other.
//
// A new route needs a handler and a row in the package of its area, its permission in authapi/permissions.txt, its rule in
// compat_routes.txt, and an operation or an omission in operations/descriptions. If clients use it, it also needs a reader in
// actions.go.
package httpapi

import (
	"io"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/distro"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/authapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/configapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/coreapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/mcpapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/namingapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options configure the handler.
type Options struct {
	Registry *naming.Registry
	// Accounts has the users, roles and permissions; nil for a server without accounts.
	Accounts *accounts.Directory
	Configs  *config.Store
	// Cluster is the cluster of the server; nil for a single server.
	Cluster *distro.Node
	// Upgrade is the part of the server in an upgrade of its cluster; nil for none.
	Upgrade *upgrade.Node
	// Leader returns the address and the term of the leader of the cluster; nil for a single server.
	Leader func() (member string, term int)
	// Snapshot writes a snapshot of the Raft log. It can be nil.
	Snapshot func() error
	// Loader manages connections for the loader routes; nil for none.
	Loader coreapi.Loader
	// ConfigMetrics asks the connected clients at an address for their copies of configurations, and returns the answer of
	// each; nil without connections.
	ConfigMetrics func(clientIP string, keys []wire.MetricsKey) []map[string]any
	// RemoteSubscriptions and RemoteListeners ask the other members of the cluster for their clients. They can be nil.
	RemoteSubscriptions func() []naming.Subscription
	RemoteListeners     func() []config.ClientListener
	// Datagrams sends pushes over UDP; nil for none.
	Datagrams namingapi.Datagrams
	// Port returns the port that clients use; nil for the default 8848.
	Port func() int
	// ConsolePort returns the port of the console; nil for the default 8080.
	ConsolePort func() int
	// Intercept wraps the handler of all requests, outside of all filters; nil for none.
	Intercept func(http.Handler) http.Handler
	// Starting reports whether the server is still starting; nil for never.
	Starting func() bool
	// Metrics writes the metrics of the server for Prometheus; nil for none.
	Metrics func(io.Writer) error
}

// Handler serves HTTP requests. Close stops its timers.
type Handler struct {
	server  *web.Server
	status  *serverStatus
	compat  compatRoutes
	auth    *authapi.API
	naming  *namingapi.API
	configs *configapi.API
	// main and console are the two ports, mainEntry and consoleEntry their handlers.
	main, console           *web.Port
	mainEntry, consoleEntry http.Handler
}

// New returns a handler.
func New(o Options) *Handler {
	b := o.Registry.Behaviour()
	starting := o.Starting
	if starting == nil {
		starting = func() bool { return false }
	}
	h := &Handler{
		server: &web.Server{B: b, Now: o.Registry.Now, MainPort: o.Port}, compat: newCompatRoutes(b.API),
		status: newStatus(o.Registry, b.HTTP.StatusPeriod, starting),
	}
	if o.Port == nil {
		h.server.MainPort = func() int { return 8848 }
	}
	known := func(namespace string) bool {
		_, created := o.Registry.CreatedNamespace(namespace)
		return created
	}
	h.configs = configapi.New(configapi.Options{
		Configs: o.Configs, NamespaceKnown: known, KnownUser: func(c *web.Call) string { return h.auth.KnownUser(c) }, Metrics: o.ConfigMetrics,
		RemoteListeners: o.RemoteListeners,
	})
	h.auth = authapi.New(b, o.Accounts, h.configs.Polled)
	h.naming = namingapi.New(namingapi.Options{
		Registry: o.Registry, Datagrams: o.Datagrams, Cluster: o.Cluster, Upgrade: o.Upgrade, Status: h.status.now,
		RemoteSubscriptions: o.RemoteSubscriptions,
	})
	areas := []routeGroup{
		h.naming, h.configs, h.auth, mcpapi.API{},
		coreapi.New(coreapi.Options{
			Registry: o.Registry, Configs: o.Configs, Cluster: o.Cluster, Leader: o.Leader, Snapshot: o.Snapshot,
			Loader: o.Loader, Auth: h.auth, ConsolePort: o.ConsolePort, Status: h.status.now,
			Starting: starting, Metrics: o.Metrics,
		}),
	}
	h.main = mainPort(b, areas)
	h.console = consolePort(areas)
	if b.API.RemovesDeprecated {
		h.removeDeprecated(b.API)
	}
	addDefects(h.main, b)
	addDefects(h.console, b)
	h.mainEntry, h.consoleEntry = h.serving(h.main, o.Intercept), h.serving(h.console, o.Intercept)
	return h
}

// removeDeprecated removes the routes of v1 and v2 that are not enabled, and their permissions.
func (h *Handler) removeDeprecated(b behaviour.API) {
	for _, port := range h.ports() {
		port.Routes.Remove(func(r *web.Route) bool {
			removed := h.compat.removed(b, r)
			if removed {
				h.auth.Forget(r)
			}
			return removed
		})
	}
}

// serving returns the handler of a port.
func (h *Handler) serving(port *web.Port, intercept func(http.Handler) http.Handler) http.Handler {
	var entry http.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.serve(port, w, r) })
	if intercept != nil {
		entry = intercept(entry)
	}
	return entry
}

// Close stops the handler's timers.
func (h *Handler) Close() { h.status.stop() }

// ServeHTTP serves a request on the main port.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) { h.mainEntry.ServeHTTP(w, r) }

// Console returns the handler of a separate console.
func (h *Handler) Console() http.Handler { return h.consoleEntry }

// PushData returns a view for subscribers over UDP.
func (h *Handler) PushData(to naming.Subscription, view wire.ServiceInfo) []byte {
	return h.naming.PushData(to, view)
}

// serve runs the filters in the order of Nacos, then the route.
func (h *Handler) serve(port *web.Port, w http.ResponseWriter, r *http.Request) {
	c := web.NewCall(h.server, port, w, r)
	if !c.Resolve() {
		return
	}
	v1 := strings.HasPrefix(c.Path+"/", "/v1/ns/") && !port.Console
	if v1 && !h.naming.PassTraffic(c) || !h.compat.pass(c) || !h.auth.Authorize(c) {
		return
	}
	// A filter of Nacos 1.4 consumes the body, unless authentication has read the parameters before.
	if v1 && r.Method == http.MethodPost && c.Access.User == nil && !c.B.HTTP.ReadsPostForms {
		c.IgnoreBody()
	}
	if v1 && !h.naming.PassNames(c) || c.InNamingV3() && !h.naming.PassV3(c) || !h.naming.PassOwner(c) {
		return
	}
	if c.PassParameterCheck() {
		c.Dispatch()
	}
}

// Package coreapi serves the routes about the server itself: state, cluster, connections, Raft, ids, log levels, metrics and
// namespaces.
package coreapi

import (
	"io"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/distro"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Options configures the API.
type Options struct {
	Registry *naming.Registry
	Configs  *config.Store
	// Cluster is the cluster of the server; nil for a single server.
	Cluster *distro.Node
	// Leader returns the address and the term of the leader of the cluster; nil for a single server.
	Leader func() (member string, term int)
	// Snapshot writes a snapshot of the Raft log. It can be nil.
	Snapshot func() error
	// Loader has the gRPC connections; nil for none.
	Loader Loader
	Auth   Auth
	// ConsolePort returns the port of the console; nil for the default 8080.
	ConsolePort func() int
	// Status returns the status of the server, such as UP.
	Status   func() string
	Starting func() bool
	// Metrics writes the metrics of the server in the format of Prometheus; nil for none.
	Metrics func(io.Writer) error
}

// Auth describes authentication on the server.
type Auth interface {
	AuthEnabled() bool
	LoginPageEnabled() bool
	// NeedsAdministrator reports whether the first administrator must still be created.
	NeedsAdministrator() bool
	// AdmitsBasic reports whether a request of Prometheus is authenticated with HTTP Basic, or needs no authentication.
	AdmitsBasic(r *http.Request) bool
}

// API serves the routes about the server itself.
type API struct{ Options }

// New returns the API.
func New(o Options) *API {
	if o.Loader == nil {
		o.Loader = noConnections{}
	}
	if o.ConsolePort == nil {
		o.ConsolePort = func() int { return 8080 }
	}
	return &API{o}
}

// call is a request with its API.
type call struct {
	*web.Call
	*API
}

type (
	routes   = web.Routes[call]
	handlers = web.Handlers[call]
)

func (a *API) routes(t *web.Table) routes {
	return routes{Table: t, As: func(c *web.Call) call { return call{c, a} }}
}

// AddMain adds the routes of the main port.
func (a *API) AddMain(table *web.Table, b behaviour.Behaviour) {
	t := a.routes(table)
	addOperations(t, b.Operations)
	if b.V1.PeerRoutes {
		addPeerServers(t, b.V1)
	}
	if b.HTTP.ServesLoader {
		addLoader(t)
	}
	if b.API.V3 {
		addV3(t)
	}
	if b.HTTP.ServesV2 && a.Configs.Settings().PrometheusTargets {
		addTargets(t)
	}
	if b.API.OwnConsole {
		addLanding(t, consoleTip)
		return
	}
	if b.Operations.Announces {
		addAnnouncements(t)
	}
	addOlderConsole(t, b.HTTP.ServesV2)
	addLanding(t, landing)
}

// AddConsole adds the routes of a separate console.
func (a *API) AddConsole(table *web.Table) {
	t := a.routes(table)
	addOlderConsole(t, true)
	addLanding(t, consoleLanding)
	if a.Registry.Behaviour().V3.ConsoleRedirects {
		t.Add("/next", web.Route{Slash: true}, nil, handlers{"GET": landing})
	}
	addAnnouncements(t)
	addV3Console(t)
}

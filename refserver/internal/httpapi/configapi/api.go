// Package configapi serves configurations, their history and their listeners over HTTP: v1, v2, v3 and the v3 console.
package configapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options configure the API.
type Options struct {
	Configs *config.Store
	// NamespaceKnown reports whether a namespace was created.
	NamespaceKnown func(id string) bool
	// KnownUser returns the user who sent a request, empty if unknown.
	KnownUser func(*web.Call) string
	// Metrics asks the connected clients at an address for their copies of configurations, and returns the answer of each; nil
	// without connections.
	Metrics func(clientIP string, keys []wire.MetricsKey) []map[string]any
	// RemoteListeners asks the other members of the cluster for their listeners. It can be nil.
	RemoteListeners func() []config.ClientListener
}

// API serves configurations.
type API struct {
	configs         *config.Store
	namespaceKnown  func(id string) bool
	knownUser       func(*web.Call) string
	configMetrics   func(clientIP string, keys []wire.MetricsKey) []map[string]any
	remoteListeners func() []config.ClientListener
}

// New makes the API.
func New(o Options) *API {
	a := &API{o.Configs, o.NamespaceKnown, o.KnownUser, o.Metrics, o.RemoteListeners}
	if a.configMetrics == nil {
		a.configMetrics = func(string, []wire.MetricsKey) []map[string]any { return nil }
	}
	return a
}

// call is a request to the API.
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
	addV1(t, b.ConfigHTTP)
	if b.HTTP.ServesV2 {
		addV2(t)
	}
	if b.API.V3 {
		addV3(t, b.V3)
	}
}

// AddConsole adds the routes of a separate console.
func (a *API) AddConsole(table *web.Table) { addV3Console(a.routes(table)) }

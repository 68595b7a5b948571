// Package namingapi serves services and instances over HTTP: v1, v2, v3 and the v3 console. It reads parameters and
// renders results; package naming does the work.
package namingapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/distro"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
)

// API serves services and instances.
type API struct {
	b         behaviour.Behaviour
	registry  *naming.Registry
	datagrams Datagrams
	cluster   *distro.Node
	upgrade   *upgrade.Node
	status    func() string

	remoteSubscriptions func() []naming.Subscription
}

// Options configure the API.
type Options struct {
	Registry *naming.Registry
	// Datagrams is nil if the server sends none.
	Datagrams Datagrams
	// Cluster and Upgrade are nil for a single server.
	Cluster *distro.Node
	Upgrade *upgrade.Node
	// Status returns the status of the server, which decides which requests it accepts.
	Status func() string
	// RemoteSubscriptions asks the other members of the cluster for their subscribers. It can be nil.
	RemoteSubscriptions func() []naming.Subscription
}

// New returns the API.
func New(o Options) *API {
	if o.Datagrams == nil {
		o.Datagrams = noDatagrams{}
	}
	return &API{
		b: o.Registry.Behaviour(), registry: o.Registry, datagrams: o.Datagrams, cluster: o.Cluster, upgrade: o.Upgrade, status: o.Status,
		remoteSubscriptions: o.RemoteSubscriptions,
	}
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
	addV1(t, b.V1)
	for _, group := range []struct {
		served bool
		add    func(routes)
	}{
		{b.V1.PeerRoutes, addPeers}, {b.V1.UpgradeRoutes, addUpgrade}, {b.V1.DomRoutes, addAPIRoutes},
		{b.HTTP.ServesV2, addV2}, {b.HTTP.ServesEarlyV2, addV20}, {b.API.V3, addV3},
	} {
		if group.served {
			group.add(t)
		}
	}
}

// AddConsole adds the routes of a separate console.
func (a *API) AddConsole(table *web.Table) { addV3Console(a.routes(table), a.b.V3) }

package namingapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// PushData returns a view for subscribers over UDP: an instance list without the group name and with
// reachProtectionThreshold false.
func (a *API) PushData(to naming.Subscription, view wire.ServiceInfo) []byte {
	if a.b.V1.ClassicLists {
		return web.Encode(a.classic(to.Service, view, to.Subscriber.Agent, ""))
	}
	view.Name = new(wire.Text(to.Service.Grouped()))
	view.GroupName = nil
	view.ReachProtectionThreshold = false
	return web.Encode(showNulls(view))
}

package namingapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// actionReader reads a request with the function that its route uses. It ignores errors, which the response shows.
type actionReader func(call) []action.Action

// actionReaders has the routes that clients use for their instances and services.
var actionReaders = map[string]actionReader{
	"POST /v1/ns/instance":     onInstance(action.Register, call.v1Registration),
	"DELETE /v1/ns/instance":   onInstance(action.Deregister, call.v1Registration),
	"PUT /v1/ns/instance":      v1UpdateActions,
	"PUT /v1/ns/instance/beat": onBeat(call.v1BeatRequest),
	"GET /v1/ns/instance/list": onList(call.v1ListRequest),

	"POST /v2/ns/instance":     onInstance(action.Register, call.v2Instance),
	"DELETE /v2/ns/instance":   onInstance(action.Deregister, call.v2Instance),
	"PUT /v2/ns/instance":      onInstance(action.Update, call.v2Instance),
	"PUT /v2/ns/instance/beat": onBeat(call.v2BeatRequest),
	"GET /v2/ns/instance/list": onList(call.v2ListRequest),

	"POST /v3/client/ns/instance":     v3ClientActions,
	"DELETE /v3/client/ns/instance":   onInstance(action.Deregister, call.v3Instance),
	"GET /v3/client/ns/instance/list": v3ListActions,
	"POST /v3/admin/ns/instance":      onInstance(action.Register, call.v3Instance),
	"DELETE /v3/admin/ns/instance":    onInstance(action.Deregister, call.v3Instance),
	"PUT /v3/admin/ns/instance":       onInstance(action.Update, call.v3Instance),
	"GET /v3/admin/ns/instance/list":  v3ListActions,
}

// earlyActionReaders has the routes that differ in the v2 of line 2.0.
var earlyActionReaders = map[string]actionReader{
	"POST /v2/ns/instance":     onInstance(action.Register, call.earlyInstance),
	"DELETE /v2/ns/instance":   onInstance(action.Deregister, call.earlyInstance),
	"PUT /v2/ns/instance":      onInstance(action.Update, call.earlyInstance),
	"PUT /v2/ns/instance/beat": onBeat(call.earlyBeatRequest),
	"GET /v2/ns/instance/list": onList(call.earlyListRequest),
}

// Actions returns what a request asks for. The route is its method and path, which the release line need not have.
func (a *API) Actions(route string, c *web.Call) []action.Action {
	read := actionReaders[route]
	if early := earlyActionReaders[route]; early != nil && a.b.HTTP.ServesEarlyV2 {
		read = early
	}

	if read == nil {
		return nil
	}
	return read(call{c, a})
}

func onInstance(verb action.Verb, read readInstance) actionReader {
	return func(c call) []action.Action {
		k, in, ephemeral, _ := read(c)
		return []action.Action{action.OnInstance(verb, k, in, ephemeral)}
	}
}

// v1UpdateActions follows classicUpdate, which registers for most clients.
func v1UpdateActions(c call) []action.Action {
	verb := action.Update
	if c.B.V1.ClassicWrites && !modernJava(c.Agent()) {
		verb = action.Register
	}
	return onInstance(verb, call.v1Registration)(c)
}

func onBeat(read readBeatRequest) actionReader {
	return func(c call) []action.Action {
		b, _ := read(c)
		k := c.key(b.namespace, b.grouped)

		if b.full != nil {
			if full, err := c.fullBeat(b); err == nil {
				return []action.Action{action.OnInstance(action.Beat, k, full.Instance, full.Ephemeral)}
			}
		}
		return lightBeat(k, naming.Instance{IP: b.ip, Port: b.port, Cluster: b.cluster})
	}
}

func lightBeat(k naming.ServiceKey, in naming.Instance) []action.Action {
	a := action.OnInstance(action.Beat, k, in, true)
	a.IsLight = true
	return []action.Action{a}
}

// onList counts a list with a port for pushes as a subscription, also if the server sends none to this client.
func onList(read readListRequest) actionReader {
	return func(c call) []action.Action {
		l, _ := read(c)

		actions := []action.Action{action.OnService(action.List, l.key, l.subscriber.Clusters)}
		if l.subscriber.Port > 0 {
			actions = append(actions, action.OnService(action.Subscribe, l.key, l.subscriber.Clusters))
		}
		return actions
	}
}

func v3ClientActions(c call) []action.Action {
	k, in, ephemeral, _ := c.v3Instance()
	if beats, _ := spring.Boolean.Read(c.Params, "heartBeat", false); beats {
		return lightBeat(k, in)
	}
	return []action.Action{action.OnInstance(action.Register, k, in, ephemeral)}
}

func v3ListActions(c call) []action.Action {
	k, cluster, _, _ := c.v3ListForm()
	return []action.Action{action.OnService(action.List, k, cluster)}
}

package configapi

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// actionReader reads a request with the function that its route uses. It ignores errors, which the response shows.
type actionReader func(call) []action.Action

// actionReaders has the routes that clients use for their configurations.
var actionReaders = map[string]actionReader{
	"GET /v1/cs/configs":           unless(v1Reads, onConfig(action.Get, call.v1QueryKey)),
	"POST /v1/cs/configs":          unless(v1Writes, onConfig(action.Publish, call.v1PublishKey)),
	"DELETE /v1/cs/configs":        unless(v1Removals, onConfig(action.Remove, call.v1RemoveKey)),
	"POST /v1/cs/configs/listener": pollActions,

	"GET /v2/cs/config":    onConfig(action.Get, call.v2QueryKey),
	"POST /v2/cs/config":   onConfig(action.Publish, call.v2ConfigKey),
	"DELETE /v2/cs/config": onConfig(action.Remove, call.v2RemoveKey),

	"GET /v3/client/cs/config":   onConfig(action.Get, call.v3ConfigKey),
	"GET /v3/admin/cs/config":    onConfig(action.Get, call.v3ConfigKey),
	"POST /v3/admin/cs/config":   onConfig(action.Publish, call.v3ConfigKey),
	"DELETE /v3/admin/cs/config": onConfig(action.Remove, call.v3ConfigKey),
}

// Actions returns what a request asks for. The route is its method and path, which the release line need not have.
func (a *API) Actions(route string, c *web.Call) []action.Action {
	read := actionReaders[route]
	if read == nil {
		return nil
	}
	return read(call{c, a})
}

func onConfig(verb action.Verb, read func(call) (config.Key, error)) actionReader {
	return func(c call) []action.Action {
		key, _ := read(c)
		return []action.Action{action.OnConfig(verb, key)}
	}
}

// unless leaves out the requests that a parameter sends to an operation of the console.
func unless(others []byParameter, read actionReader) actionReader {
	return func(c call) []action.Action {
		if slices.ContainsFunc(others, func(r byParameter) bool { return c.First(r.name) == r.value }) {
			return nil
		}
		return read(c)
	}
}

func pollActions(c call) (actions []action.Action) {
	poll, _ := c.poll()
	for _, l := range poll.Keys {
		a := action.OnConfig(action.Listen, l.Key)
		a.MD5 = l.MD5
		actions = append(actions, a)
	}
	return actions
}

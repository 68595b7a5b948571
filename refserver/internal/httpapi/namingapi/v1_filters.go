package namingapi

import (
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// PassTraffic runs the filters of v1 before the permission check: it rejects limited paths, and requests that the status of
// the server does not allow. It returns false when it has responded.
func (a *API) PassTraffic(c *web.Call) bool {
	for prefix, status := range a.registry.Switches().LimitedURLMap {
		full := c.URI
		if c.URL.RawQuery != "" {
			full += "?" + c.URL.RawQuery
		}
		if strings.HasPrefix(full, prefix) {
			c.StatusOnly(web.ClampStatus(status))
			return false
		}
	}
	status := a.status()
	reads := c.Method == http.MethodGet
	switch {
	case status == "UP", strings.HasPrefix(c.Agent(), "Nacos-Server"):
		return true
	case status == "WRITE_ONLY" && !reads, status == "READ_ONLY" && reads:
		return true
	}
	c.Writer.Header()["Content-Type"] = nil
	c.Writer.WriteHeader(http.StatusServiceUnavailable)
	_, _ = c.Writer.Write([]byte("server is " + status + "now, please try again later!"))
	return false
}

// PassNames runs the filters of v1 after the permission check: it checks the service name and rejects unknown routes. It
// returns false when it has responded.
func (a *API) PassNames(c *web.Call) bool {
	if !(call{c, a}).passServiceName() {
		return false
	}
	if c.Route == nil {
		refuseUnknownRoute(c)
	}
	return c.Route != nil
}

func refuseUnknownRoute(c *web.Call) {
	c.ErrorPage(c.B.HTTP.UnknownRouteStatus, "no such api:"+c.Method+":"+c.URI)
}

// passServiceName adds the group to the service name, and rejects names with an empty part. On lines that accept services
// without a name, it still serves the rejected request, but discards the second response.
func (c call) passServiceName() bool {
	name := c.Params["serviceName"]
	if web.Blank(name) && c.B.HTTP.AcceptsDom {
		name = c.Params["dom"]
	}
	if web.Blank(name) {
		return true
	}
	name = strings.TrimSpace(name)
	if !strings.Contains(name, "@@") || !c.B.HTTP.CutsGroupedName {
		name = c.Params.OrBlank("groupName", c.B.Registration.DefaultGroup) + "@@" + name
	}
	if err := checkGrouped(name); err != nil && c.B.HTTP.ChecksGroupedNames {
		c.refuseName("Service name filter error," + web.Causes(err.Error()))
		if c.Route == nil || !c.B.Services.AcceptsNameless {
			return false
		}
		c.Writer = web.Discard{}
	}
	c.SetParam("serviceName", name)
	return true
}

// refuseName rejects a name with an empty part. The later filters still run; if one of them fails too, the response shows
// one of the two errors.
func (c call) refuseName(message string) {
	f := c.B.Framework
	switch {
	case c.Route == nil && !f.KeepsFirstError:
		c.ErrorPage(http.StatusInternalServerError, "Cannot call sendError() after the response has been committed")
	case c.Route == nil, f.KeepsFirstError && c.checkFails():
		c.ErrorPage(http.StatusInternalServerError, message)
	default:
		c.ErrorPage(http.StatusBadRequest, message)
	}
}

// checkFails reports whether the parameter check cannot parse the request.
func (c call) checkFails() bool {
	if c.Route.Check == nil {
		return false
	}
	_, err := c.Route.Check(c.Call)
	return err != nil
}

// checkGrouped rejects names other than group@@name with both parts.
func checkGrouped(name string) error {
	group, rest, ok := strings.Cut(name, "@@")
	switch {
	case !ok, rest == "":
		return naming.InvalidArgument("Param 'serviceName' is illegal, it should be format as 'groupName@@serviceName'")
	case group == "":
		return naming.InvalidArgument("Param 'serviceName' is illegal, groupName can't be empty")
	}
	return nil
}

// key returns the key of a grouped name. It drops a second separator and the text after it.
func key(namespace, grouped string) naming.ServiceKey {
	group, name, ok := strings.Cut(grouped, "@@")
	if !ok {
		return naming.ServiceKey{Namespace: namespace, Group: "DEFAULT_GROUP", Name: grouped}
	}
	name, _, _ = strings.Cut(name, "@@")
	return naming.ServiceKey{Namespace: namespace, Group: group, Name: name}
}

// key returns the key of a name in a v1 request. On lines that keep separators in names, only the first one ends the group,
// and a name without a separator has no group.
func (c call) key(namespace, name string) naming.ServiceKey {
	if !c.B.V1.KeepsSeparators {
		return key(namespace, name)
	}
	if group, rest, ok := strings.Cut(name, "@@"); ok {
		return naming.ServiceKey{Namespace: namespace, Group: group, Name: rest}
	}
	return naming.ServiceKey{Namespace: namespace, Name: name}
}

package namingapi

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// PassV3 has the side effects of the filter that forwards writes, on lines where that filter also covers v3. It returns false when
// it has responded.
// Source: nacos 3.2.2 naming/src/main/java/com/alibaba/nacos/naming/web/DistroFilter.java; measured.
func (a *API) PassV3(c *web.Call) bool {
	// The filter looks for the method as it was sent, so HEAD does not find the route of GET.
	unknown := c.Route == nil || c.Method == http.MethodHead
	if unknown && a.b.V3.NamingRefusesUnknownRoutes {
		refuseUnknownRoute(c)
		return false
	}
	// Authentication reads the parameters before the filter consumes the body.
	if c.Method == http.MethodPost && c.Access.User == nil && a.b.V3.NamingIgnoresPostForms {
		c.IgnoreBody()
	}
	return true
}

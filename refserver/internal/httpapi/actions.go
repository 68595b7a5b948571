package httpapi

import (
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// Actions returns what a request to the main port asks for, without serving it. It applies the filters that change parameters, and
// then reads them as the route does.
func (h *Handler) Actions(r *http.Request) []action.Action {
	c := web.NewCall(h.server, h.main, web.Discard{}, r)
	if !c.Resolve() {
		return nil
	}

	if strings.HasPrefix(c.Path, "/v1/ns/") {
		// With authentication, the line that ignores forms has read the form before.
		if r.Method == http.MethodPost && !c.B.HTTP.ReadsPostForms && !h.auth.Authenticates() {
			c.IgnoreBody()
		}
		h.naming.PassNames(c) // a request that it rejects still has a meaning
	}
	c.Bind()

	route := r.Method + " " + strings.TrimSuffix(c.Path, "/")
	actions := h.naming.Actions(route, c)
	area := "services"
	if actions == nil {
		actions = h.configs.Actions(route, c)
		area = "configurations"
	}

	version, _, _ := strings.Cut(strings.TrimPrefix(c.Path, "/"), "/")
	switch deprecated, _ := h.compat.find(c); {
	case c.Route == nil:
		return action.NotServed(actions, "this line has no API "+version+" for "+area)
	case deprecated.disabled:
		return action.NotServed(actions, "this line has turned off this route of the API "+version)
	}
	return actions
}

package httpapi

import "github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"

// Faces are the ports that the line of a handler has.
func Faces(h *Handler) []*web.Port { return h.ports() }

// IsClosed reports whether the compatibility filter rejects a route.
func IsClosed(h *Handler, r *web.Route) bool {
	return h.server.B.API.V3 && h.compat.removed(h.server.B.API, r)
}

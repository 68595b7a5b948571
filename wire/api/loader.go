package api

import (
	"net/http"
	"strconv"
)

// loader returns a request about the gRPC connections of the server. Before 3.0, all are GET requests below /v2.
func (v *Version) loader(method, route string) Request {
	if v == V3 {
		return v.admin(method, "/v3/admin/core/loader"+route, nil)
	}
	return v.get("/v2/core/loader" + route)
}

// CountConnections reads how many clients are connected to each node.
func (v *Version) CountConnections() Request { return v.loader(http.MethodGet, "/cluster") }

// ReduceConnections makes the node ask clients to reconnect until it has count left.
func (v *Version) ReduceConnections(count int) Request {
	return v.loader(http.MethodPost, "/reloadCurrent").With("count", strconv.Itoa(count))
}

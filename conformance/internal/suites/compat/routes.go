package compat

import "strings"

// operation is an old operation with the one that replaces it, which is empty if there is none.
type operation struct{ method, path, successor string }

func (o operation) name() string { return o.method + " " + o.path }

// successorText returns the successor as servers name it, with the placeholder for the context path.
func (o operation) successorText() string {
	return strings.Replace(o.successor, " ", " ${contextPath:nacos}", 1)
}

// closed are the naming operations that Nacos 3.0 disables and 3.2 removes, by the kind that its configuration can enable. The
// first one of each kind only reads.
var closed = map[string][]operation{
	"admin": {
		{"GET", "/v1/ns/health/checkers", "GET /v3/admin/health/checkers"},
		{"GET", "/v1/ns/health/server", ""},
		{"GET", "/v1/ns/instance", "GET /v3/admin/ns/instance"},
		{"GET", "/v1/ns/instance/statuses", ""},
		{"GET", "/v1/ns/operator/distro/client", "GET /v3/admin/ns/client/distro"},
		{"GET", "/v1/ns/operator/push/state", ""},
		{"GET", "/v1/ns/operator/switches", "GET /v3/admin/ns/ops/switches"},
		{"GET", "/v1/ns/service", "GET /v3/admin/ns/service"},
		{"GET", "/v1/ns/service/names", ""},
		{"GET", "/v1/ns/service/selector/types", "GET /v3/admin/ns/service/selector/types"},
		{"GET", "/v1/ns/service/subscribers", "GET /v3/admin/ns/service/subscribers"},
		{"GET", "/v2/ns/client", "GET /v3/admin/ns/client"},
		{"GET", "/v2/ns/client/list", "GET /v3/admin/ns/client/list"},
		{"GET", "/v2/ns/client/publish/list", "GET /v3/admin/ns/client/publish/list"},
		{"GET", "/v2/ns/client/service/publisher/list", "GET /v3/admin/ns/client/service/publisher/list"},
		{"GET", "/v2/ns/client/service/subscriber/list", "GET /v3/admin/ns/client/service/subscriber/list"},
		{"GET", "/v2/ns/client/subscribe/list", "GET /v3/admin/ns/client/subscribe/list"},
		{"GET", "/v2/ns/instance", "GET /v3/admin/ns/instance"},
		{"GET", "/v2/ns/instance/list", "GET /v3/admin/ns/instance/list"},
		{"GET", "/v2/ns/operator/metrics", "GET /v3/admin/ns/ops/metrics"},
		{"GET", "/v2/ns/operator/switches", "GET /v3/admin/ns/ops/switches"},
		{"GET", "/v2/ns/service", "GET /v3/admin/ns/service"},
		{"GET", "/v2/ns/service/list", "GET /v3/admin/ns/service/list"},
		{"PUT", "/v1/ns/health", "PUT /v3/admin/health/instance"},
		{"PUT", "/v1/ns/health/instance", "PUT /v3/admin/health/instance"},
		{"PATCH", "/v1/ns/instance", "PUT /v3/admin/ns/instance/partial"},
		{"PUT", "/v1/ns/instance", "PUT /v3/admin/ns/instance"},
		{"DELETE", "/v1/ns/instance/metadata/batch", "DELETE /v3/admin/ns/instance/metadata/batch"},
		{"PUT", "/v1/ns/instance/metadata/batch", "PUT /v3/admin/ns/instance/metadata/batch"},
		{"PUT", "/v1/ns/operator/log", "PUT /v3/admin/ns/ops/log"},
		{"PUT", "/v1/ns/operator/switches", "PUT /v3/admin/ns/ops/switches"},
		{"DELETE", "/v1/ns/service", "DELETE /v3/admin/ns/service"},
		{"POST", "/v1/ns/service", "POST /v3/admin/ns/service"},
		{"PUT", "/v1/ns/service", "PUT /v3/admin/ns/service"},
		{"PUT", "/v2/ns/health", "PUT /v3/admin/ns/health"},
		{"PUT", "/v2/ns/health/instance", "PUT /v3/admin/ns/health"},
		{"DELETE", "/v2/ns/instance", "DELETE /v3/admin/ns/instance"},
		{"PATCH", "/v2/ns/instance", "PUT /v3/admin/ns/instance/partial"},
		{"POST", "/v2/ns/instance", "POST /v3/admin/ns/instance"},
		{"PUT", "/v2/ns/instance", "PUT /v3/admin/ns/instance"},
		{"PUT", "/v2/ns/instance/beat", ""},
		{"DELETE", "/v2/ns/instance/metadata/batch", "DELETE /v3/admin/ns/instance/metadata/batch"},
		{"PUT", "/v2/ns/instance/metadata/batch", "PUT /v3/admin/ns/instance/metadata/batch"},
		{"PUT", "/v2/ns/operator/switches", "PUT /v3/admin/ns/ops/switches"},
		{"DELETE", "/v2/ns/service", "DELETE /v3/admin/ns/service"},
		{"POST", "/v2/ns/service", "POST /v3/admin/ns/service"},
		{"PUT", "/v2/ns/service", "PUT /v3/admin/ns/service"},
	},
	"console": {
		{"GET", "/v1/ns/catalog/instances", "GET /v3/console/ns/instance/list"},
		{"GET", "/v1/ns/catalog/service", "GET /v3/console/ns/service"},
		{"GET", "/v1/ns/catalog/services", "GET /v3/console/ns/service/list"},
		{"GET", "/v2/ns/catalog/instances", "GET /v3/console/ns/instance/list"},
		{"PUT", "/v1/ns/cluster", "PUT /v3/console/ns/service/cluster"},
	},
}

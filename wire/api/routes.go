package api

// routes are the paths of an HTTP version outside of naming. Those that it lacks are empty.
type routes struct {
	config, clientConfig, beta, history string
	// configGroup and configNamespace are the names of these parameters.
	configGroup, configNamespace string

	namespace, namespaces         string
	members, self, raft           string
	state, liveness, readiness    string
	metrics, clients, responsible string
	login, administrator          string
	// account and accounts are formats for an AccountKind.
	account, accounts string
}

var routesV1 = routes{
	config: "/v1/cs/configs", clientConfig: "/v1/cs/configs", beta: "/v1/cs/configs", history: "/v1/cs/history",
	configGroup: "group", configNamespace: "tenant",
	namespace: "/v1/console/namespaces", namespaces: "/v1/console/namespaces",
	members: "/v1/core/cluster/nodes", self: "/v1/core/cluster/self", raft: "/v1/core/ops/raft",
	state: "/v1/console/server/state", liveness: "/v1/console/health/liveness", readiness: "/v1/console/health/readiness",
	metrics: "/v1/ns/operator/metrics", responsible: "/v1/ns/operator/distro/client",
	login: "/v1/auth/login", administrator: "/v1/auth/users/admin", account: "/v1/auth/%ss", accounts: "/v1/auth/%ss",
}

var routesV2 = routes{
	config: "/v2/cs/config", clientConfig: "/v2/cs/config", history: "/v2/cs/history/list",
	configGroup: "group", configNamespace: "namespaceId",
	namespace: "/v2/console/namespace", namespaces: "/v2/console/namespace/list",
	members: "/v2/core/cluster/node/list", self: "/v2/core/cluster/node/self", raft: "/v2/core/ops/raft",
	liveness: "/v2/console/health/liveness", readiness: "/v2/console/health/readiness",
	metrics: "/v2/ns/operator/metrics", clients: "/v2/ns/client",
}

var routesV3 = routes{
	config: "/v3/admin/cs/config", clientConfig: "/v3/client/cs/config", beta: "/v3/admin/cs/config/beta",
	history: "/v3/admin/cs/history/list", configGroup: "groupName", configNamespace: "namespaceId",
	namespace: "/v3/admin/core/namespace", namespaces: "/v3/admin/core/namespace/list",
	members: "/v3/admin/core/cluster/node/list", self: "/v3/admin/core/cluster/node/self", raft: "/v3/admin/core/ops/raft",
	state: "/v3/admin/core/state", liveness: "/v3/admin/core/state/liveness", readiness: "/v3/admin/core/state/readiness",
	metrics: "/v3/admin/ns/ops/metrics", clients: "/v3/admin/ns/client", responsible: "/v3/admin/ns/client/distro",
	login: "/v3/auth/user/login", administrator: "/v3/auth/user/admin", account: "/v3/auth/%s", accounts: "/v3/auth/%s/list",
}

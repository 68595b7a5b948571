package behaviour

import (
	"errors"
	"fmt"
)

// API decides which HTTP APIs are served, which deprecated ones are disabled, and where the console is.
type API struct {
	// The v3 routes for clients and administrators are served. Source: nacos 3.0.3 N/controllers/v3/; 2.5 has none.
	V3 bool
	// The console has its own port, without context path, and the main port serves none of its routes.
	// Source: nacos 3.0.3 server/src/main/java/com/alibaba/nacos/server/NacosServerWebApplication.java:34-40; measured.
	OwnConsole bool
	// The deprecated v1 and v2 routes of that kind are enabled; disabled ones return 410 Gone. They are the properties
	// nacos.core.api.compatibility.{client,admin,console}.enabled.
	// Source: nacos 3.0.3
	// core/src/main/java/com/alibaba/nacos/core/controller/compatibility/ApiCompatibilityConfig.java:57-60; 2.5 has no
	// such gate.
	OpensClient, OpensAdmin, OpensConsole bool
	// The v1 and v2 routes that are not enabled do not exist, except for the login and the status of naming, which is always
	// UP. Unknown paths of naming over v1 keep their own status. The plugin nacos-api-legacy-adapter brings the routes back.
	// Source: nacos 3.2.0 N/controllers/OperatorMetricsV1Controller.java, N/web/NamingConfig.java:64-72,
	// specs/en/design/compatibility-deprecation-spec.md; measured 3.2.2, without the plugin.
	RemovesDeprecated bool
	// The v1 routes that servers formerly used among themselves are served.
	// Source: nacos 3.0.3
	// core/src/main/java/com/alibaba/nacos/core/controller/compatibility/ApiCompatibilityFilter.java:100-108.
	OpensInner bool
	// The compatibility filter replaces the text of internal errors by a reference to the log.
	// Source: nacos 3.0.3
	// core/src/main/java/com/alibaba/nacos/core/controller/compatibility/ApiCompatibilityFilter.java:110-114; measured.
	HidesFailures bool
	// v2 shows a client in the format of v3. Source: nacos 3.0.3 N/core/ClientServiceImpl.java:68-95.
	SummarizesClients bool
	// v1 and v2 routes that return a service with its instances fail. Source: measured 3.0.3.
	LosesHosts bool
	// The v1 result envelope contains the "no access" flag. Source: measured 3.0.3.
	TellsRights bool
	// The catalogue spells the property useIpPort4Check, not useIPPort4Check.
	// Source: nacos 3.0.3 A/naming/pojo/Cluster.java:52; measured.
	CamelCasesIP bool
	// The list of connections names the namespace namespaceId, not tenant.
	// Source: nacos 3.0.3 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionMeta.java; measured 3.0.3.
	ConnectionsHaveNamespaceID bool
	// Later pages of a catalogue that is shorter than one page are empty. Otherwise each has all services.
	// Source: nacos 2.5.1 and 3.0.3 N/core/CatalogServiceV2Impl.java (doPage); measured 3.0.3.
	EndsCatalog bool
}

// Opening returns the API with only these kinds of deprecated routes (client, admin, console) enabled. It fails for other
// kinds, and for a release line that cannot disable deprecated routes.
func (a API) Opening(kinds ...string) (API, error) {
	if a.OpensInner {
		return a, errors.New("expected a release line that can disable deprecated routes, found one that always serves them")
	}
	a.OpensClient = false
	a.OpensAdmin = false
	a.OpensConsole = false
	for _, kind := range kinds {
		switch kind {
		case "client":
			a.OpensClient = true
		case "admin":
			a.OpensAdmin = true
		case "console":
			a.OpensConsole = true
		default:
			return a, fmt.Errorf("expected client, admin or console, found %q", kind)
		}
	}
	return a, nil
}

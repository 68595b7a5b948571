package behaviour

// Requests decides which gRPC requests are served and when they fail. Requirements: naming.connection.*,
// naming.lifecycle.*. C/ stands for core/src/main/java/com/alibaba/nacos/core/remote/.
type Requests struct {
	// A query for a configuration that names the MD5 sum of the current content gets code 304 in place of that content.
	// Source: ConfigQueryRequest and ConfigQueryResponse of nacos-client 3.3.0; not measured.
	ConditionalQueries bool
	// BatchInstanceRequest is served.
	// Source: nacos 2.1.1 N/remote/rpc/handler/BatchInstanceRequestHandler.java; measured 2.0.4 (it is not).
	Batches bool
	// PersistentInstanceRequest is served.
	// Source: nacos 2.3.0 N/remote/rpc/handler/PersistentInstanceRequestHandler.java; measured 2.0.4 (it is not).
	Persistent bool
	// A PersistentInstanceRequest registers an ephemeral instance of the connection.
	// Source: nacos 2.5.1 N/remote/rpc/handler/PersistentInstanceRequestHandler.java:60 (it does not).
	PersistentAsEphemeral bool
	// The requests about MCP servers are served.
	// Source: nacos 3.0.3 ai/src/main/java/com/alibaba/nacos/ai/remote/handler/.
	MCP bool
	// The requests about agents are served.
	// Source: nacos 3.2.0 ai/src/main/java/com/alibaba/nacos/ai/remote/handler/a2a/.
	Agents bool
	// The types of server-to-server requests.
	// Source: nacos 2.5.1 C/core/, core/src/main/java/com/alibaba/nacos/core/cluster/remote/MemberReportHandler.java
	// (since 2.2.1); measured.
	BetweenServers []string
	// Server-to-server requests must have the identity of cluster nodes.
	// Source: nacos 3.0.3 core/src/main/java/com/alibaba/nacos/core/auth/RemoteRequestAuthFilter.java:73-96; measured.
	AsksIdentity bool
	// The load of a server contains its connection limits, and a configuration replaces them.
	// Source: nacos 2.0.4 C/core/ServerLoaderInfoRequestHandler.java; measured 2.0.3, 2.1.2, 2.2.3.
	ReportsLimits bool
	// The response to a failed data exchange has an error code, but the result code of a success.
	// Source: nacos 2.0.4 N/remote/rpc/handler/DistroDataRequestHandler.java; measured.
	DistroFailureSucceeds bool

	// Requests with properties that the server does not know are rejected.
	// Source: nacos 2.5.1 common/src/main/java/com/alibaba/nacos/common/utils/JacksonUtils.java:49 (they are not); measured.
	RejectsUnknownProperties bool
	// The error about a body that cannot be parsed contains its Java class.
	// Source: nacos 2.0.4 A/exception/runtime/NacosDeserializationException.java; measured.
	NamesClass bool
	// The application names of clients whose requests fail if their headers are null.
	// Source: nacos 3.0.3 C/grpc/GrpcRequestAcceptor.java:230-242, nacos 2.5.1 C/grpc/GrpcRequestAcceptor.java:228-240;
	// measured.
	HeaderApps []string
	// An oversized call is cancelled. Otherwise its status contains the size. Source: measured 2.0.4, 2.5.1.
	ResetsOversized bool

	// Writes with a blank service name or group fail. Otherwise they succeed. A real 2.0.4 keeps what they write, and
	// the lists of that namespace fail; here they have no effect.
	// Source: nacos 2.3.0 N/remote/rpc/handler/InstanceRequestHandler.java:58-61; measured.
	ChecksNames bool
	// The intervals and the cluster of an instance are checked.
	// Source: nacos 2.3.0 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:56-58; measured 2.0.4 (they
	// are not).
	ChecksInstances bool
	// The error for a registration without an instance, on lines that check this. Source: measured 2.5.1, 3.3.0-SNAPSHOT.
	NoInstanceText string
	// The id that a client gives its instance is ignored.
	// Source: nacos 2.5.1 N/core/v2/service/ClientOperationService.java:94-114 (it is kept).
	IgnoresInstanceID bool
	// The response to a subscription contains disabled instances.
	// Source: nacos 2.0.4 N/remote/rpc/handler/SubscribeServiceRequestHandler.java:72-73; until 2.3.2.
	SubscribingListsDisabled bool
}

// noApp is the application name of clients that send none.
const noApp = "-"

func requests20() Requests {
	return Requests{
		BetweenServers: []string{"DistroDataRequest", "ServerLoaderInfoRequest", "ServerReloadRequest",
			"ConfigChangeClusterSyncRequest"},
		ReportsLimits: true, DistroFailureSucceeds: true, NamesClass: true, ResetsOversized: true, SubscribingListsDisabled: true,
	}
}

func requests25() Requests {
	return Requests{
		Batches: true, Persistent: true,
		BetweenServers: append(requests20().BetweenServers, "MemberReportRequest"),
		HeaderApps:     []string{""}, ChecksNames: true, ChecksInstances: true,
		NoInstanceText: "Instance can not be null.",
	}
}

func requests30() Requests {
	r := requests25()
	r.MCP = true
	r.AsksIdentity = true
	r.HeaderApps = []string{"", noApp}
	return r
}

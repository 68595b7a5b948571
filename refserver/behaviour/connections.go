package behaviour

import (
	"math"
	"time"
)

// Connections decides how gRPC connections are set up, served and closed. Requirements: naming.connection.*. C/ stands
// for core/src/main/java/com/alibaba/nacos/core/remote/.
type Connections struct {
	// The delay of the first detection of idle connections.
	// Source: nacos 2.5.1 C/RuntimeConnectionEjector.java:32, C/NacosRuntimeConnectionEjector.java:59-149.
	DetectionInitial time.Duration
	// The delay between the end of a detection and the next one; 0 if connections are never detected or ejected.
	// Source: as DetectionInitial; measured 2.2.3 (never).
	DetectionPeriod time.Duration
	// A connection is probed once it was silent for this long, inclusive. Source: as DetectionInitial.
	IdleAfter time.Duration
	// How long the server waits for the response to a probe. Source: as DetectionInitial.
	DetectionTimeout time.Duration
	// A connection counts as idle once sending has failed for this long.
	// Source: nacos 2.5.1 C/ConnectionMeta.java:347-378; measured.
	BlockedLimit time.Duration
	// How many bytes can wait to be sent to a client before further sending fails.
	// Source: nacos 2.5.1 C/grpc/GrpcConnection.java:102-128 with the 32 KiB threshold of grpc-java.
	Backlog int
	// A served call, or a response on the stream, counts as a sign of life.
	// Source: nacos 2.5.1 C/grpc/GrpcRequestAcceptor.java:81-220, C/grpc/GrpcBiStreamRequestAcceptor.java:162-173.
	HealthCheckRefreshes, AckRefreshes bool
	// How long the TCP connection of an ejected client stays open after its stream has ended.
	// Source: measured 2.5.1 towards a peer that reads nothing; longer than 12 s.
	Linger time.Duration

	// Closing the TCP connection disconnects the client at once.
	// Source: nacos 2.5.1 C/ConnectionManager.java:147-162; measured.
	EndsOnClose bool
	// Ending the stream disconnects the client. Source: measured 2.5.1 (it does not).
	EndsOnStreamEnd bool

	// A disconnect removes everything that the client registered. Otherwise it removes only the first single instance.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99-110.
	EndsEverything bool
	// A disconnect also removes other clients' instances at its addresses.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99-110 (it does not).
	EndsItsAddresses bool
	// The response to a server check contains the connection id.
	// Source: nacos 2.5.1 C/grpc/GrpcRequestAcceptor.java:101.
	NamesConnection bool
	// The result code of a health check. Source: nacos 2.5.1 C/HealthCheckRequestHandler.java:36.
	HealthCheckCode int
	// Deregistering an instance that the connection did not register fails.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102-118 (it does not).
	RefusesVainWithdrawal bool
	// The empty namespace is the default one.
	// Source: nacos 2.5.1 N/remote/rpc/handler/InstanceRequestHandler.java:59 (it is not).
	DefaultsNamespace bool
	// Requests fail until the connection was set up. Source: nacos 2.5.1 C/grpc/GrpcRequestAcceptor.java:81-220.
	NeedsSetup bool
	// Opening the stream is enough to set up a connection.
	// Source: nacos 2.5.1 C/grpc/GrpcBiStreamRequestAcceptor.java:88-175 (it does not).
	OpeningRegisters bool
	// A second setup request has no effect. Source: nacos 2.5.1 C/ConnectionManager.java:102-140; measured.
	KeepsFirstSetup bool
	// A setup request with an ability table is acknowledged. Source: as OpeningRegisters; since 2.3.0.
	AcksSetup bool
	// A setup request without ability table is acknowledged too. Source: as OpeningRegisters (it is not).
	AcksEverySetup bool
	// The response to a server check says that the server negotiates abilities. Source: measured 2.5.1; since 2.3.0.
	NegotiatesAbilities bool
	// Abilities are exchanged as tables. Otherwise a setup request has the nested abilities of the first releases.
	// Source: nacos 2.3.0 A/remote/request/ConnectionSetupRequest.java, nacos 2.0.4 A/ability/ClientAbilities.java;
	// measured.
	AbilityTables bool
	// The abilities that the server announces.
	// Source: nacos 2.5.1 api/src/main/java/com/alibaba/nacos/api/ability/register/impl/ServerAbilities.java:48.
	Abilities []string
	// The values of the label module that allow a connection to write services.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/ConnectionBasedClientManager.java:60-110.
	NamingModules []string
	// Writing services fails on connections with other labels. Otherwise it succeeds without effect.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:140-152; since 2.3.2.
	RefusesStrangers bool

	// A message on the stream that the server does not understand ends the stream.
	// Source: nacos 2.5.1 C/grpc/GrpcBiStreamRequestAcceptor.java:93-106 (it does not); measured.
	EndsOnUnknownMessage bool

	// The error code of a request before the setup. Source: nacos 2.5.1 A/exception/NacosException.java:108-192.
	UnregisteredCode int
	// The error code of a request of unknown type. Source: as UnregisteredCode.
	UnknownTypeCode int
	// The error code of a body that cannot be parsed. Source: as UnregisteredCode.
	UnparsableCode int
	// The request type is checked before the setup. Source: as NeedsSetup; measured.
	TypeBeforeRegistration bool
	// Server-to-server requests are rejected on the client port. Source: as NeedsSetup; since 2.4.3.
	ForbidsClusterTypes bool
	// Names, addresses and metadata lengths are checked before the handler runs.
	// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/paramcheck/RemoteParamCheckFilter.java:45-85; since
	// 2.3.0.
	ChecksParameters bool
	// resultCode is the code of the exception instead of 500.
	// Source: nacos 2.5.1 A/remote/response/ErrorResponse.java:37-62; since 2.3.2.
	ThrownCodeIsResult bool
	// errorCode is the code of a runtime exception. Otherwise it is 500, and only the message contains the code.
	// Source: nacos 2.5.1 A/remote/response/ErrorResponse.java:53-54, 2.0.4
	// core/src/main/java/com/alibaba/nacos/core/remote/grpc/GrpcRequestAcceptor.java:179; measured 2.0.4.
	RuntimeErrorsKeepCodes bool
	// Connections that may not write services may query them.
	// Source: nacos 2.5.1 N/remote/rpc/handler/ServiceQueryRequestHandler.java:66; measured.
	StrangersRead bool
	// The error code of a request without service name or group.
	// Source: nacos 2.5.1 A/naming/utils/NamingUtils.java:50-58; measured.
	BlankNameCode int
	// The same for a subscription, 0 if it has no code of its own.
	// Source: nacos 3.2.2 N/remote/rpc/handler/SubscribeServiceRequestHandler.java; measured.
	BlankSubscriptionCode int
	// Responses to instance requests repeat the request's type. Source: measured 2.5.1; since 2.1.2.
	EchoesVerb bool
	// Instances without id get one. Source: nacos 2.5.1 N/utils/InstanceUtil.java:114-121; since 2.3.0.
	FillsInstanceID bool
	// The maximum size of a received message, in bytes. Source: nacos 2.5.1 C/grpc/GrpcSdkServer.java:77-94.
	MaxMessage int
	// A send error does not stop the timeout, so the push fails twice.
	// Source: nacos 2.5.1 C/grpc/GrpcConnection.java:144-155, nacos 3.0.3 C/grpc/GrpcConnection.java:152-157.
	SendErrorKeepsTimer bool
	// A reset request that names another server contains the connection id.
	// Source: nacos 2.3.0 A/remote/request/ConnectResetRequest.java; measured 2.0.4, 2.5.1.
	ResetNamesConnection bool
	// Over-limit connections are reset before the detection of idle ones, without waiting for their responses.
	// Otherwise connections are reset only if an operator requests a lower number, one at a time, after the detection.
	// Source: nacos 2.0.4 C/ConnectionManager.java:289-485, nacos 2.5.1 C/NacosRuntimeConnectionEjector.java:59-192.
	ShedsFirst bool
	// Server-to-server connections count towards the number to eject. Source: as ShedsFirst; measured 2.0.4, 2.5.1.
	ShedsFromAll bool
	// Connections can be limited per client address and per application, not only in total.
	// Source: nacos 2.0.4 C/ConnectionManager.java:168-212, nacos 2.5.1
	// plugin-default-impl/nacos-default-control-plugin/src/main/java/com/alibaba/nacos/plugin/control/impl/NacosConnectionControlManager.java:56-75.
	LimitsClients bool
	// Server-to-server connections, which are never rejected, count towards the total limit.
	// Source: as LimitsClients; measured 2.5.1.
	LimitCountsServers bool
	// A connection over the limit gets a ConnectResetRequest and stays open. Otherwise it is closed.
	// Source: nacos 2.0.4 C/grpc/GrpcBiStreamRequestAcceptor.java:110-140; measured 2.5.1.
	RefusalResets bool
	// TLS is available.
	// Source: nacos 2.3.0 core/src/main/java/com/alibaba/nacos/core/remote/tls/RpcServerTlsConfig.java.
	TLS bool
	// How long the server waits for the response to a reset request.
	// Source: nacos 2.5.1 C/ConnectionManager.java:267-303.
	ResetWait time.Duration
}

func connections25() Connections {
	return Connections{
		DetectionInitial: time.Second, DetectionPeriod: 3 * time.Second,
		IdleAfter: 20 * time.Second, DetectionTimeout: 5 * time.Second,
		BlockedLimit: 300 * time.Second, Backlog: 32 << 10,
		HealthCheckRefreshes: true, AckRefreshes: true, Linger: 30 * time.Second,
		EndsOnClose: true, EndsEverything: true, HealthCheckCode: 200, NamesConnection: true,
		NeedsSetup: true, KeepsFirstSetup: true, AcksSetup: true, NegotiatesAbilities: true,
		AbilityTables: true, Abilities: []string{"supportPersistentInstanceByGrpc"},
		NamingModules: []string{"naming"}, RefusesStrangers: true,
		UnregisteredCode: 301, UnknownTypeCode: 302, UnparsableCode: 502,
		TypeBeforeRegistration: true, ForbidsClusterTypes: true, ChecksParameters: true,
		ThrownCodeIsResult: true, RuntimeErrorsKeepCodes: true, StrangersRead: true, BlankNameCode: 500, EchoesVerb: true, FillsInstanceID: true, MaxMessage: 10 << 20,
		SendErrorKeepsTimer: true,
		TLS:                 true, ResetNamesConnection: true, ShedsFromAll: true, LimitCountsServers: true, ResetWait: 3 * time.Second,
	}
}

func connections20() Connections {
	c := connections25()
	c.DetectionTimeout = time.Second
	// The queue of pushes is unlimited.
	c.BlockedLimit = math.MaxInt64
	c.Backlog = math.MaxInt
	c.AcksSetup = false
	c.NegotiatesAbilities = false
	c.AbilityTables = false
	c.Abilities = nil
	c.RefusesStrangers = false
	c.ForbidsClusterTypes = false
	c.ChecksParameters = false
	c.RuntimeErrorsKeepCodes = false
	c.ThrownCodeIsResult = false
	c.EchoesVerb = false
	c.FillsInstanceID = false
	c.ResetNamesConnection = false
	c.ShedsFirst = true
	c.ShedsFromAll = false
	c.LimitsClients = true
	c.LimitCountsServers = false
	c.RefusalResets = true
	c.TLS = false
	return c
}

func connections30() Connections {
	c := connections25()
	c.Abilities = append([]string{"fuzzyWatch", "lock", "mcp"}, c.Abilities...)
	c.NamingModules = []string{"naming", "ai"}
	c.SendErrorKeepsTimer = false
	return c
}

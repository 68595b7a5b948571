package behaviour

import "time"

// Heartbeat decides how beats keep ephemeral HTTP instances healthy and registered. Requirements: naming.heartbeat.*.
type Heartbeat struct {
	// One task per service checks the beats of its instances, from the creation of the service on. Otherwise one task
	// per client does.
	// Source: nacos 1.4.8 N/core/Service.java:295, N/healthcheck/ClientBeatCheckTask.java:72-125.
	ChecksServices bool
	// The delay of the first beat check after the client, or the service, was created.
	// Source: nacos 2.5.1 N/healthcheck/HealthCheckReactor.java:56-62.
	CheckInitial time.Duration
	// The delay between two checks. Source: as CheckInitial.
	CheckPeriod time.Duration
	// An instance without beats for this long becomes unhealthy, unless its metadata sets another time.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49-71.
	Timeout time.Duration
	// An instance without beats for this long is removed, unless its metadata sets another time.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/ExpiredInstanceChecker.java:51-74.
	DeleteTimeout time.Duration
	// Instances without beats become unhealthy. Source: as Timeout.
	MarksUnhealthy bool
	// Instances without beats are removed. Source: as DeleteTimeout.
	Expires bool
	// An instance whose ip is missing or contains a blank is never removed.
	// Source: nacos 1.4.8 N/healthcheck/ClientBeatCheckTask.java:128-146 (removes with a request to itself); measured.
	ExpiryNeedsAddress bool
	// The metadata preserved.heart.beat.timeout and preserved.ip.delete.timeout override the timeouts.
	// Source: as Timeout and DeleteTimeout.
	CustomTimeouts bool
	// Operational metadata overrides the timeouts before registered metadata does. Source: as Timeout and DeleteTimeout.
	OperationalTimeouts bool
	// A timeout that is not a number counts as 0. Otherwise the default applies.
	// Source: nacos 2.5.1 common/src/main/java/com/alibaba/nacos/common/utils/ConvertUtils.java:77-112.
	InvalidTimeoutIsZero bool
	// The switch check turns beat checks off.
	// Source: nacos 2.5.1 N/healthcheck/interceptor/HealthCheckEnableInterceptor.java:33.
	ObeysCheckSwitch bool
	// The metadata key that exempts an instance or a service from beat checks, empty for none.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/InstanceEnableBeatCheckInterceptor.java:36-46,
	// ServiceEnableBeatCheckInterceptor.java:34-40, N/misc/UtilsAndCommons.java:129.
	SkipKey string
	// Service metadata with SkipKey exempts all instances of the service. Source: as SkipKey.
	ServiceExempts bool
	// The check covers all services of a client. Otherwise it covers only the first one.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/ClientBeatCheckTaskV2.java:64-80.
	ChecksAllServices bool
	// Instances of gRPC connections need beats too.
	// Source: nacos 2.5.1 N/core/v2/client/impl/ConnectionBasedClient.java (they do not).
	ChecksConnections bool
	// A beat makes an unhealthy instance healthy.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/ClientBeatProcessorV2.java:65-72.
	BeatRestoresHealth bool
	// A beat restarts the timeouts of its instance. Source: as BeatRestoresHealth.
	BeatRefreshes bool
	// A beat renews all instances of its client. Source: as BeatRestoresHealth (it does not).
	BeatRenewsClient bool
	// A beat also renews the address in services of the same name in other groups and namespaces.
	// Source: as BeatRestoresHealth (it does not).
	BeatRenewsNamesakes bool
	// A beat that restores the health restarts the timeouts too. Source: as BeatRestoresHealth.
	RecoveryRefreshes bool
	// Full beats renew an instance as light beats do. Source: as BeatRestoresHealth.
	FullBeatRenews bool
	// A full beat replaces the weight and metadata of a known instance. Source: as BeatRestoresHealth.
	BeatChangesMetadata bool
	// A light beat resets weight and metadata to the defaults. Source: as BeatRestoresHealth (it does not).
	LightBeatResets bool
	// A beat for a persistent instance returns success.
	// Source: nacos 1.4.8 N/core/ServiceManager.java:694-714; measured.
	KnowsPersistent bool
	// A beat finds its instance only if it names the same cluster.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:223-248.
	ComparesCluster bool
	// The cluster in the JSON of a full beat overrides the request parameter.
	// Source: nacos 2.5.1 N/controllers/InstanceController.java:402.
	FullBeatClusterWins bool
	// A full beat renews the service that its JSON names. Otherwise it renews the one of the request parameter.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/ClientBeatProcessorV2.java:57-61.
	FullBeatUsesOwnService bool
	// A full beat of an unknown instance registers it.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:226-232.
	FullBeatRegisters bool
	// A light beat of an unknown instance registers it. Source: as FullBeatRegisters.
	LightBeatRegisters bool
	// A full beat that registers an instance sets its weight and metadata.
	// Source: nacos 2.5.1 N/pojo/instance/BeatInfoInstanceBuilder.java:78-85.
	FullBeatCarriesData bool
	// A full beat without ip returns success and registers nothing. A real 1.4.8 registers it and no longer updates the
	// service; this is not copied.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:503-517; measured.
	FullBeatNeedsAddress bool
	// A full beat without metadata registers null instead of an empty object. Source: measured 1.4.8 (null), 2.5.1.
	FullBeatNullMetadata bool
	// The weight that a full beat without weight registers. Source: nacos 2.5.1 N/healthcheck/RsInfo.java:50.
	FullBeatWeight float64
	// Operational metadata overrides the interval in the response before registered metadata does.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:252-267.
	OperationalInterval bool
	// The metadata preserved.heart.beat.interval overrides the interval in the response.
	// Source: as OperationalInterval.
	CustomInterval bool
	// An interval in metadata that is not a number is returned as 0. Otherwise the default of the client is returned.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:252-267; nacos 1.4.8
	// A/naming/pojo/Instance.java:217-262.
	InvalidIntervalIsZero bool
	// The interval in the response is that of the switch clientBeatInterval. Otherwise it is DefaultInterval.
	// Source: as OperationalInterval.
	ObeysIntervalSwitch bool
	// The initial value of the switch clientBeatInterval. Source: nacos 2.5.1 N/misc/SwitchDomain.java:47.
	DefaultInterval time.Duration
	// The codes in the response to a beat, for known and for unknown instances.
	// Source: nacos 2.5.1 A/naming/NamingResponseCode.java:34-39.
	CodeOK, CodeUnknown int
	// The response to a beat contains lightBeatEnabled.
	// Source: nacos 2.5.1 N/controllers/InstanceController.java:391-426.
	LightBeatFlag bool
	// The response for an unknown instance contains lightBeatEnabled. Source: as LightBeatFlag; 1.4 leaves it out.
	LightBeatFlagOnUnknown bool
	// A full beat gets the same response as a light beat. Otherwise it gets the code and the default interval.
	// Source: as LightBeatFlag.
	FullAnswer bool
	// lightBeatEnabled is the value of the switch. Otherwise it is always true. Source: as LightBeatFlag.
	ObeysLightBeatSwitch bool
	// Names and addresses in beats are checked as for registrations.
	// Source: nacos 2.5.1 N/paramcheck/NamingInstanceBeatHttpParamExtractor.java.
	ChecksParameters bool
	// A beat with invalid JSON is rejected. Otherwise it counts as a light beat. Source: as LightBeatFlag.
	RefusesMalformed bool
	// A beat whose JSON is null is an internal error. Otherwise it counts as a light beat. Source: measured 2.0.4.
	NullBeatFails bool
	// A beat over v2 must name its service as group@@name.
	// Source: nacos 2.5.1 N/controllers/v2/InstanceControllerV2.java:368-391.
	NeedsGroupedName bool
	// Modifying an instance restarts its timeouts. Source: measured 2.5.1: it does not.
	UpdateRefreshes bool
	// A beat counts as a sign of life of its client. Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:247.
	RefreshesClient bool
	// A beat renews the instances of its service at all ports of its IP address.
	// Source: measured 2.3.2, 3.1.0 (it does not).
	BeatIgnoresPort bool
	// An instance that expires takes its address out of all services. Source: measured 2.3.2, 3.1.0 (it does not).
	ExpiryEndsClient bool
	// An instance gets the default weight when it becomes unhealthy. Source: measured 2.3.2, 3.1.0 (it does not).
	TimeoutResetsWeight bool
	// Instances stay registered without beats while the protection threshold is reached.
	// Source: measured 2.3.2, 3.1.0 (they do not).
	KeepsProtected bool
}

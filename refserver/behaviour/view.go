package behaviour

import "time"

// View decides what readers of a service get. Requirements: naming.lifecycle.read-after-write, publishers-stand-apart,
// unknown-service-empty.
type View struct {
	// Readers get the view that the last push task created. Otherwise each read creates one.
	// Source: nacos 2.5.1 N/core/v2/index/ServiceStorage.java:76-90.
	Cached bool
	// Instances of several clients at one address are shown as one. Otherwise only equal ones are.
	// Source: nacos 2.5.1 N/core/v2/index/ServiceStorage.java:107-127; measured.
	OneHostPerAddress bool
	// The view of an unknown service has an empty list of hosts. Otherwise it has none, unless the group is the default
	// one.
	// Source: nacos 2.5.1 N/core/v2/index/ServiceStorage.java:83.
	ListsUnknown bool
	// Views contain the names of the service and its group.
	// Source: nacos 2.5.1 N/core/v2/index/ServiceStorage.java:81-90.
	NamesService bool
	// An instance is looked up only in its cluster. Otherwise the message first depends on the whole service.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:433-450.
	DetailOfCluster bool
	// Hosts report their own type, persistent ones first. Otherwise they report the type of the service.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:802.
	KindOfInstance bool
	// Views report ephemeral=true until the first push, and after a change of operational metadata.
	// Source: nacos 2.0.4 N/core/v2/index/ServiceStorage.java:79-87,
	// N/core/v2/metadata/InstanceMetadataProcessor.java:103-107; measured 2.0.4.
	AssumesEphemeral bool
	// The statuses are those of the requested group. Otherwise they are those of the default group.
	// Source: nacos 2.5.1 N/controllers/InstanceController.java:436-460.
	StatusesObeyGroup bool
	// Hosts have correct values for enabled and ephemeral. Otherwise both are always false.
	// Source: nacos 2.5.1 A/naming/pojo/Instance.java:68-75.
	ShowsFlags bool
	// Hosts without metadata have an empty object. Otherwise the property is missing. Source: as ShowsFlags.
	ShowsEmptyMetadata bool
	// Lists of the instances of a cluster, for administrators, contain disabled instances.
	// Source: nacos 2.5.1 N/core/CatalogServiceV2Impl.java:116-129.
	ShowsDisabledToAdmins bool
	// Instance lists report the current time. Otherwise they report 0. Source: nacos 2.5.1 N/utils/ServiceUtil.java:246-252.
	TellsTime bool
	// Instance lists omit disabled instances. Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:190-193.
	HidesDisabled bool
	// The parameter healthyOnly is applied. Source: nacos 2.5.1 N/utils/ServiceUtil.java:230-275.
	HealthyOnly bool
	// Instance lists over HTTP omit unhealthy instances unless the request asks for them. Requirement:
	// naming.heartbeat.unhealthy-listed-by-default.
	// Source: nacos 2.5.1 N/controllers/InstanceController.java:336.
	HealthyOnlyByDefault bool
	// The cluster filter is applied. Source: as HealthyOnly.
	ClusterFilter bool
	// The protection threshold is applied. Source: nacos 2.5.1 N/utils/ServiceUtil.java:186-228.
	Protects bool
	// The protection threshold applies only to services with metadata. Source: as Protects.
	ProtectionNeedsMetadata bool
	// A negative threshold counts as 0. Source: as Protects; 1.4.8 never reaches it.
	NegativeThresholdIsZero bool
	// A ratio equal to the threshold counts as reached. Source: as Protects.
	ProtectionInclusive bool
	// The ratio is that of the requested clusters. Otherwise it is that of the service. Source: as Protects.
	ProtectsByCluster bool
	// The detail of an instance shows it as healthy when its cluster reaches the threshold. Source: as Protects (it does not).
	ProtectsDetails bool
	// healthyOnly is applied before the ratio is computed. Source: as Protects.
	HealthyOnlyBeforeProtection bool
	// Disabled instances count in the ratio. Source: as Protects (they do not).
	CountsDisabled bool
	// Views spell the property allIps, not allIPs. Source: nacos 3.0.3 A/naming/pojo/ServiceInfo.java; measured.
	CamelAllIPs bool
	// The initial value of the switch defaultPushCacheMillis, which views report.
	// Source: nacos 2.5.1 N/misc/SwitchDomain.java:45.
	CacheMillis time.Duration
	// Instance lists report the switch defaultCacheMillis to readers that get no pushes.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:672-687; measured 1.4.8 (they do), 2.5.1, 3.0.3.
	ReadersCacheLess bool
	// A cluster filter selects every cluster whose name is a part of it. Source: measured 2.3.2, 3.1.0 (it does not).
	MatchesClusterParts bool
	// Lists show the weight 0 as the default weight. Source: measured 2.3.2, 3.1.0 (they do not).
	ZeroWeightIsDefault bool
	// The response to a subscription omits unhealthy instances. Source: measured 2.3.2, 3.1.0 (it does not).
	SubscribingOmitsUnhealthy bool
	// The maximum number of instances in a view, 0 for no limit. Source: measured 2.3.2, 3.1.0 (no limit).
	MaxHosts int
	// How far above the threshold a ratio still reaches it. Source: measured 2.3.2, 3.1.0 (not at all).
	ProtectionMargin float32
	// Instances with the weight 0 count as unhealthy in the ratio. Source: measured 2.3.2, 3.1.0 (they do not).
	ProtectionNeedsWeight bool
}

// Push decides when subscribers are notified of changes. Requirements: naming.lifecycle.*-pushed,
// registration-push-delayed, unsubscription-silences; naming.heartbeat.*-is-pushed, renewal-is-not-pushed.
type Push struct {
	// The time from the first change of a service to its push.
	// Source: nacos 2.5.1 N/constants/PushConstants.java:29-45.
	Delay time.Duration
	// Pushes run at multiples of this time.
	// Source: nacos 2.5.1
	// common/src/main/java/com/alibaba/nacos/common/task/engine/NacosDelayTaskExecuteEngine.java:50-60.
	Tick time.Duration
	// The time from a failed push to the next attempt. Source: as Delay.
	RetryDelay time.Duration
	// How long a push waits for its acknowledgement. Source: as Delay.
	AckTimeout time.Duration
	// Further changes do not postpone a push. Source: nacos 2.5.1 N/push/v2/task/PushDelayTask.java:57-70.
	KeepsEarliestStart bool
	// Every push is sent again after this time; 0 for never. Source: measured 2.5.1 (only failed pushes are repeated).
	RepeatAfter time.Duration
	// Registrations, deregistrations and disconnects are pushed to subscribers. Readers see the change in any case.
	// Source: nacos 2.5.1 N/core/v2/index/ClientServiceIndexesManager.java:99-160.
	OnRegistration, OnDeregistration, OnDisconnect bool
	// Subscribers are notified that an instance became unhealthy, was removed because of missing beats, or recovered.
	// Source: nacos 2.5.1 N/healthcheck/heartbeat/UnhealthyInstanceChecker.java:73-84,
	// ExpiredInstanceChecker.java:76-84, ClientBeatProcessorV2.java:65-72.
	OnUnhealthy, OnExpiry, OnRecovery bool
	// Changes of the operational metadata of instances are pushed to subscribers.
	// Source: nacos 2.5.1 N/core/v2/metadata/InstanceMetadataProcessor.java:107-112.
	OnMetadata bool
	// A beat that changes nothing triggers a push. Source: as OnRecovery (it does not).
	OnRenewal bool
	// The first subscription of a client to a service triggers a push to it.
	// Source: nacos 2.5.1 N/core/v2/index/ClientServiceIndexesManager.java:143-149.
	OnFirstSubscribe bool
	// Later subscriptions trigger a push too. Source: as OnFirstSubscribe (they do not).
	OnEverySubscribe bool
	// All subscribers of a service get a push. Otherwise one of them does.
	// Source: nacos 2.5.1 N/push/v2/task/PushExecuteTask.java:57-95.
	EverySubscriber bool
	// Subscribers of services of the same name in other groups and namespaces get a push too.
	// Source: as EverySubscriber (they do not).
	Namesakes bool
	// A client can subscribe to many services. Otherwise only the last subscription counts.
	// Source: nacos 2.5.1 N/core/v2/client/AbstractClient.java:107-118.
	ManySubscriptions bool
	// One unsubscribe removes every subscriber.
	// Source: nacos 2.5.1 N/core/v2/client/AbstractClient.java:121-129 (it does not).
	EndsForAll bool
	// Nothing is pushed after an unsubscribe. Source: nacos 2.5.1 N/push/v2/task/PushExecuteTask.java:66-70.
	EndsWithSubscription bool
	// A view without hosts is pushed too. Source: nacos 2.5.1 N/push/v2/task/PushExecuteTask.java:57-95.
	SendsEmpty bool
	// A failed push is repeated. Source: nacos 2.5.1 N/push/v2/task/PushExecuteTask.java:148-165.
	Retries bool
	// While the switch pushEnabled is off, nothing is pushed and no view renewed. Otherwise it only prevents new UDP
	// subscribers.
	// Source: nacos 2.5.1 N/push/v2/task/PushDelayTaskExecuteEngine.java:84-90; nacos 1.4.8
	// N/push/PushService.java:389-391.
	StopsWithSwitch bool
	// Pushes contain only the clusters of the subscription. Otherwise they contain all clusters; UDP subscribers always
	// get the hosts of their clusters.
	// Source: nacos 2.5.1 N/utils/ServiceUtil.java:168-171; nacos 2.0.4
	// N/push/v2/executor/PushExecutorRpcImpl.java:54-56, PushExecutorUdpImpl.java:45-85.
	SubscriberClusters bool
	// Pushes show all instances with the default weight. Source: measured 2.3.2, 3.1.0 (they do not).
	OmitsWeights bool
	// All subscribers of a service get the clusters of one of them. Source: measured 2.3.2, 3.1.0 (they do not).
	SharesViews bool
	// Pushes omit the cluster filter of the subscription. Source: measured 2.3.2, 3.1.0 (they do not).
	OmitsClusters bool
	// A push omits the changes that came while it was delayed. Source: measured 2.3.2, 3.1.0 (it does not).
	SendsFirstChange bool
	// One unsubscribe ends all subscriptions of the client. Source: measured 2.3.2, 3.1.0 (it does not).
	EndsAllServices bool
	// Unsubscribing fails without a subscription. Source: measured 2.5.1 (it does not).
	EndNeedsSubscription bool
}

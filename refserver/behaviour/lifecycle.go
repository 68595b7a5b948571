package behaviour

import "time"

// Registration decides what registering an instance does and when it fails. Requirements:
// naming.lifecycle.registration-*, reregistration-*, default-*, one-kind-per-service, one-publication-per-connection,
// cluster-move-replaces, weight-bounds-*, cluster-characters-*, instance-id*; naming.heartbeat.registration-*,
// timeout-below-interval-refused.
type Registration struct {
	// The initial value of the switch defaultInstanceEphemeral. Source: nacos 2.5.1 N/misc/SwitchDomain.java:107.
	DefaultEphemeral bool
	// An instance without an address is refused over gRPC too.
	// Source: nacos 3.3.0-SNAPSHOT A/naming/utils/NamingUtils.java (checkInstanceIsLegal); measured 3.2.2 (it is not), 3.3.0-SNAPSHOT.
	RefusesBlankIP bool
	// The names that replace blank ones in HTTP requests. Source: nacos 2.5.1 A/common/Constants.java; measured.
	DefaultNamespace, DefaultGroup, DefaultCluster string
	// The weight of a registration without one.
	// Source: nacos 2.5.1 N/pojo/instance/HttpRequestInstanceBuilder.java:105-113.
	DefaultWeight float64
	// The bounds of the weight over HTTP, inclusive. Source: as DefaultWeight.
	MinWeight, MaxWeight float64
	// The health and the enabled flag of a registration without them.
	// Source: nacos 2.5.1 N/pojo/instance/HttpRequestInstanceBuilder.java:92-132.
	DefaultHealthy, DefaultEnabled bool
	// An instance can be registered as unhealthy. Source: as DefaultHealthy.
	TakesHealth bool
	// A re-registration keeps the health of the instance.
	// Source: nacos 2.5.1 N/core/v2/service/ClientOperationService.java:94-114 (it does not).
	KeepsHealth bool
	// A re-registration restarts the timeouts. Source: as KeepsHealth.
	Refreshes bool
	// Timeouts below the beat interval are rejected. Source: nacos 2.5.1 A/naming/utils/NamingUtils.java:150-159.
	ChecksIntervals bool
	// Timeouts may be equal to the beat interval. Otherwise they must exceed it. Source: as ChecksIntervals.
	EqualIntervals bool
	// Cluster names with other characters than 0-9, a-z, A-Z and - are rejected.
	// Source: nacos 2.5.1 A/naming/utils/NamingUtils.java:160-164.
	ChecksCluster bool
	// A connection has at most one instance per service: registering another address replaces the first one.
	// Source: nacos 2.5.1 N/core/v2/client/AbstractClient.java:71-84.
	ReplacesPublication bool
	// Registering an address in another cluster removes it from the first one. Otherwise both stay.
	// Source: nacos 2.5.1 N/core/v2/client/impl/IpPortBasedClient.java:69-71.
	ReplacesAcrossClusters bool
	// A re-registration keeps metadata that it does not name. Source: as ReplacesPublication (it does not).
	KeepsMetadata bool
	// Smaller weights above 0 are raised to this value. Source: nacos 1.4.8 N/core/Service.java:187-193; 2.x has none.
	LeastWeight float64
	// Greater weights are lowered to this value, 0 for no bound. Source: as LeastWeight.
	MostWeight float64
	// An address in several clusters shares one beat and one health, updated with each write to the service.
	// Source: nacos 1.4.8 N/core/ServiceManager.java:788-866; measured.
	SharesBeats bool
	// A re-registration keeps the id of the instance. Source: nacos 1.4.8 N/core/ServiceManager.java:812-821.
	KeepsID bool
	// The metadata of an instance selects the generator of its id.
	// Source: nacos 2.5.1 N/pojo/instance/InstanceIdGeneratorManager.java:52-70; measured 2.0.4 (it does not).
	ObeysGenerator bool
	// The generator snowflake counts the instances of a service from 0, and unknown generators are ignored.
	// Source: nacos 1.4.8 N/core/Instance.java:325-352; measured.
	SmallIDs bool
	// Instances contain the application that registered them.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:583-586.
	Apps bool
	// A registration over HTTP without port fails. Otherwise the port is 0.
	// Source: nacos 2.5.1 N/pojo/instance/HttpRequestInstanceBuilder.java:92-132.
	NeedsPort bool
	// A registration over v2 and v3 with a blank address fails. Source: nacos 2.5.1 N/model/form/InstanceForm.java:69-106.
	NeedsAddress bool
	// The highest valid port.
	// Source: nacos 2.5.1 common/src/main/java/com/alibaba/nacos/common/paramcheck/ParamCheckRule.java:54.
	MaxPort int64
	// A batch replaces what the connection registered before. Otherwise it is added.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77-99.
	BatchReplaces bool
	// A connection can register instances of many services. Otherwise only the last one counts.
	// Source: nacos 2.5.1 N/core/v2/client/AbstractClient.java:46.
	ManyServices bool
	// A service has either ephemeral or persistent instances.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:59-64.
	ExclusiveKinds bool
	// The error for an instance of the other type names both types. Source: as ExclusiveKinds.
	NamesKinds bool
	// Connections register weight, cluster and metadata. Otherwise they register only addresses.
	// Source: nacos 2.5.1 N/remote/rpc/handler/InstanceRequestHandler.java:59.
	ConnectionsCarryData bool
	// Metadata keys over HTTP are changed to lower case.
	// Source: nacos 2.5.1 N/misc/UtilsAndCommons.java:158-184 (they are not).
	LowersKeys bool
	// Instances that were registered over v1 or by a full beat have an id.
	// Source: nacos 2.5.1 N/pojo/instance/HttpRequestInstanceBuilder.java.
	IDOverV1 bool
	// Instances that were registered over v2 have an id.
	// Source: nacos 2.5.1 N/controllers/v2/InstanceControllerV2.java:447-458 (they do not).
	IDOverV2 bool
	// A disabled instance stays disabled when it registers again. Source: measured 2.3.2, 3.1.0 (it does not).
	KeepsDisabled bool
	// The address of an instance ends at its first colon. Source: measured 2.3.2, 3.1.0 (it does not).
	CutsAtColon bool
	// The service name in the data of an instance overrides that of the gRPC request.
	// Source: measured 2.3.2, 3.1.0 (it does not).
	ServiceOfInstance bool
}

// Deregister decides what deregistering an instance does. Requirements: naming.lifecycle.deregistration-*,
// http-cannot-deregister-grpc.
type Deregister struct {
	// Deregistration removes the instance.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102-118.
	Removes bool
	// A connection deregisters all its instances of a service, whichever address it names. Source: as Removes.
	WholePublication bool
	// A deregistration keeps the other instances of the service. Source: as Removes.
	SparesOthers bool
	// Deregistration over HTTP also removes the address from services of the same name in other groups and namespaces.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:113-121 (it does not).
	Namesakes bool
	// A connection can deregister the instances of others. Source: as Removes (it does not).
	AnyConnection bool
	// A deregistration must name the cluster of the instance. Source: as Removes (it need not).
	ComparesCluster bool
	// Deregistration over HTTP also removes instances of gRPC connections.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:113-121 (it does not).
	AnyPublisher bool
	// Deregistering an unknown instance triggers a push.
	// Source: nacos 1.4.8 N/core/ServiceManager.java:640-690 (the list is written in any case).
	VainChanges bool
	// Deregistering an unknown instance fails.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:113-121 (it does not).
	UnknownIsError bool
	// A deregistration over gRPC removes the instances of the connection from all services.
	// Source: measured 2.3.2, 3.1.0 (it does not).
	AllServices bool
	// The time from the response to a deregistration of an ephemeral instance to its effect.
	// Source: measured 2.3.2, 3.1.0 (none).
	Delay time.Duration
}

// Services decides how services are created, updated and deleted. Requirements: naming.lifecycle.service-*, kind-*,
// nameless-service-*, reading-creates-nothing, subscribing-creates-nothing.
type Services struct {
	// Registering an instance creates its service. Source: nacos 2.5.1 N/core/v2/ServiceManager.java:61-68.
	RegistrationCreates bool
	// Reading a service creates it. Source: nacos 2.5.1 N/core/v2/index/ServiceStorage.java:81-90 (it does not).
	ReadingCreates bool
	// A list of services contains those of all groups.
	// Source: nacos 2.5.1 N/core/ServiceOperatorV2Impl.java:139-160 (it does not).
	ListsAllGroups bool
	// A page of a list of services reports the number of all services. Otherwise it reports the number of services on the page.
	// Source: nacos 2.5.1 N/core/ServiceOperatorV2Impl.java:139-160.
	CountsAll bool
	// A list of services is read page by page. Otherwise every page is the first one. Source: as CountsAll.
	Pages bool
	// An empty service keeps its type, ephemeral or persistent.
	// Source: nacos 2.5.1 N/core/v2/ServiceManager.java:61-68; measured.
	KindOutlivesInstances bool
	// Subscribing to a service creates it.
	// Source: nacos 2.5.1 N/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:121-130 (it does not).
	SubscriptionCreates bool
	// Services that were created over v1 are persistent. Source: nacos 2.5.1 N/controllers/ServiceController.java:111.
	V1CreatesPersistent bool
	// Creating an existing service fails. Source: nacos 2.5.1 N/core/ServiceOperatorV2Impl.java:75-97.
	CreateExistingFails bool
	// A service without name or group can be created. The lists of its namespace fail, and nothing is cleaned, until it
	// is deleted. A real 2.5.1 does this; no line here copies it.
	// Source: nacos 2.5.1 N/web/ServiceNameFilter.java:67-77, N/controllers/v2/InstanceControllerV2.java:460; measured.
	AcceptsNameless bool
	// A service without group can be created and is listed. A real 1.4.8 also creates services without name, which
	// break the lists of their namespace; this is not copied.
	// Source: nacos 1.4.8 N/controllers/ServiceController.java:96-138; measured.
	ListsGroupless bool
	// Services of the same name in different namespaces are different services.
	// Source: nacos 2.5.1 N/core/v2/pojo/Service.java:106.
	NamespaceInIdentity bool
	// The delay before a new service is listed. Source: as RegistrationCreates.
	ListedAfter time.Duration
	// A service keeps the settings that it was created with. Source: as CreateExistingFails.
	CreateKeepsSettings bool
	// Creating a service over v2 sets its type. Source: nacos 2.5.1 N/model/form/ServiceForm.java:77.
	CreateTakesKind bool
	// An update keeps metadata that it does not name.
	// Source: nacos 2.5.1 N/core/v2/metadata/ServiceMetadataProcessor.java:148-156 (it does not).
	UpdateMerges bool
	// Reading, updating and deleting an unknown service fail.
	// Source: nacos 2.5.1 N/core/ServiceOperatorV2Impl.java:89-135.
	GetUnknownFails, UpdateUnknownFails, DeleteUnknownFails bool
	// Creating an existing service, and deleting an unknown one, are errors of type illegal argument.
	// Source: nacos 1.4.8 N/controllers/ServiceController.java:104, N/core/ServiceManager.java:443; 2.x has codes for
	// them.
	RefusesAsArgument bool
	// The health of instances that are not probed can be set by request. Otherwise such a request has no effect on
	// existing instances.
	// Source: nacos 1.4.8 N/controllers/HealthController.java:88-127; measured 1.4.8, 2.5.1.
	ManualHealth bool
	// The health of instances that are probed can be set by request, too.
	// Source: nacos 2.5.1 N/core/HealthOperatorV2Impl.java:62-93 (it cannot).
	ProbedHealth bool
	// The health of persistent instances that are not probed can be set by request.
	// Source: nacos 3.2.0 N/core/HealthOperatorV2Impl.java:75-106; measured 2.5.1, 3.0.3, 3.1.0 (it cannot).
	PersistentHealth bool
	// Deleting a service deregisters its instances. Source: nacos 1.4.8 N/core/ServiceManager.java:233-254.
	DeleteWithdraws bool
	// Regular expressions for new grouped service names and new cluster names, empty for none.
	// Source: nacos 1.4.8 N/core/Service.java:62, N/core/Cluster.java:43.
	NameSyntax, ClusterSyntax string
	// A cluster stays after its last instance. Source: nacos 1.4.8 N/core/Service.java:104; measured.
	KeepsClusters bool
	// The error for changing a cluster of an unknown service shows group and name separately.
	// Source: nacos 3.0.3 N/core/ClusterOperatorV2Impl.java:51-60; 2.5 does the latter.
	NamesGroupApart bool
	// A deleted service is gone. Source: as DeleteNeedsEmpty.
	DeleteRemoves bool
	// Deleting a service deletes its settings. Source: nacos 2.5.1 N/core/v2/metadata/ServiceMetadataProcessor.java:158-167.
	DeleteForgetsSettings bool
	// Deleting a service ends its subscriptions.
	// Source: nacos 2.5.1 N/core/v2/index/ClientServiceIndexesManager.java:91-97 (it does not).
	DeleteEndsSubscriptions bool
	// Selectors of unknown types or with invalid expressions are rejected. Otherwise the service has no selector.
	// Source: nacos 2.5.1 N/selector/SelectorManager.java:132-148.
	ChecksSelectors bool
	// A service with instances cannot be deleted. Source: nacos 2.5.1 N/core/ServiceOperatorV2Impl.java:110-121.
	DeleteNeedsEmpty bool
	// Names of services that differ only in case are equal. Source: measured 2.3.2, 3.1.0 (they are not).
	IgnoresCase bool
	// An update of a service removes the settings of its clusters. Source: measured 2.3.2, 3.1.0 (it does not).
	UpdateResetsClusters bool
}

// Metadata decides how long operational metadata of instances and metadata of services is kept, and how it is written.
// Requirements: naming.metadata.*, naming.lifecycle.instance-metadata-*, service-metadata-*, metadata-length-*.
type Metadata struct {
	// Modifying an instance writes operational metadata. Otherwise it changes the registered data, and the last writer
	// wins.
	// Source: nacos 1.4.8 N/core/ServiceManager.java:525-582; measured.
	Operational bool
	// Operational metadata overrides registered metadata key by key, and replaces weight and enabled.
	// Source: nacos 2.5.1 N/utils/InstanceUtil.java:80-86.
	Overlays bool
	// Registering an instance again keeps its operational metadata. Otherwise it removes it. Source: as Overlays; measured.
	OutlivesRegistration bool
	// An update replaces the operational metadata of an instance. Otherwise keys that the update omits stay.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:125-144.
	UpdateReplaces bool
	// A partial update keeps operational metadata that it omits. Otherwise it removes it.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:147-164.
	PartialUpdateKeeps bool
	// A batch changes only the instances that it names. Otherwise it changes all.
	// Source: nacos 2.5.1 N/core/InstanceOperatorClientImpl.java:315-330.
	BatchObeysTargets bool
	// A re-registered instance keeps its operational metadata.
	// Source: nacos 2.5.1 N/core/v2/metadata/NamingMetadataManager.java:235-266.
	RegistrationCancelsExpiry bool
	// The operational metadata of deregistered persistent instances is removed.
	// Source: nacos 2.0.4 N/core/v2/service/impl/PersistentClientOperationServiceImpl.java:181-200 (stays); nacos
	// 2.5.1, same file.
	PersistentExpires bool
	// A service loses its settings when the last operational metadata of its instances is removed.
	// Source: nacos 2.2.3 N/core/v2/metadata/NamingMetadataManager.java:153; measured 2.0.4, 2.2.3, 2.5.1 (not).
	RemovalDropsSettings bool
	// The metadata of an automatically removed service is kept for some time.
	// Source: nacos 2.5.1 N/core/v2/ServiceManager.java:61-68; nacos 1.4.8 keeps it in the service.
	OutlivesService bool
	// k=v,k2=v2 is accepted beside JSON. Source: nacos 2.5.1 N/misc/UtilsAndCommons.java:158-184.
	TakesPairs bool
	// Invalid metadata is rejected. Otherwise it counts as missing. Source: as TakesPairs.
	RefusesMalformed bool
	// An update ignores metadata that is null. Otherwise it fails.
	// Source: nacos 3.0.3 N/core/InstanceOperatorClientImpl.java:145-157; 2.5 fails, measured.
	SkipsNulls bool
	// The maximum total length of keys and values, 0 for no limit.
	// Source: nacos 2.5.1 common/src/main/java/com/alibaba/nacos/common/paramcheck/DefaultParamChecker.java:408-430.
	MaxLength int
	// Operational metadata applies to all ports of an IP address. Source: measured 2.3.2, 3.1.0 (it does not).
	IgnoresPort bool
	// An instance with operational metadata is shown as healthy. Source: measured 2.3.2, 3.1.0 (it is not).
	MakesHealthy bool
	// Writing operational metadata for an unknown address registers it. Source: measured 2.3.2, 3.1.0 (it does not).
	UpdateRegisters bool
	// A beat removes the operational metadata of its instance. Source: measured 2.3.2, 3.1.0 (it does not).
	EndsWithBeat bool
}

// Cleaning decides when unused clients, services and metadata are removed. Requirements:
// naming.lifecycle.empty-service-cleaned, subscribed-service-cleaned, instance-metadata-*, service-metadata-*;
// naming.heartbeat.silent-client-expires, idle-client-dropped.
type Cleaning struct {
	// The interval at which inactive HTTP clients are removed.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:63-64.
	ClientPeriod time.Duration
	// An HTTP client without a sign of life for more than this time is removed with all its instances, 0 for never.
	// Source: nacos 2.5.1 N/constants/ClientConstants.java:42-44.
	ClientExpiry time.Duration
	// An HTTP client without instances is removed after more than this time.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:166-179.
	IdleClientExpiry time.Duration
	// Empty services are removed. Source: nacos 2.5.1 N/core/v2/cleaner/EmptyServiceAutoCleanerV2.java:48-93.
	EmptyServices bool
	// A service whose instances are all disabled or unhealthy counts as empty. Source: as EmptyServices (it does not).
	CountsServing bool
	// The delay of the first removal of empty services, and the interval of further ones. Source: as EmptyServices.
	EmptyServiceInitial, EmptyServicePeriod time.Duration
	// A service is removed once it was found empty this many times in a row.
	// Source: nacos 1.4.8 N/core/ServiceManager.java:1053-1085; 2.x needs one.
	EmptyServicePasses int
	// A service is removed once it was empty and unchanged for at least this time. Source: as EmptyServices.
	EmptyServiceExpiry time.Duration
	// Services with subscribers are not removed. Source: as EmptyServices (they are).
	SparesSubscribed bool
	// The delay of the first removal of expired metadata, and the interval of further ones.
	// Source: nacos 2.5.1 N/core/v2/cleaner/ExpiredMetadataCleaner.java:39-65.
	MetadataInitial, MetadataPeriod time.Duration
	// Metadata is removed more than this time after its instance or service. Source: as MetadataInitial.
	MetadataExpiry time.Duration
}

package behaviour

import "time"

// Config decides how configurations are stored, checked and served over all transports. CFG/ stands for
// config/src/main/java/com/alibaba/nacos/config/server/.
type Config struct {
	// The id under which configurations of the default namespace are stored.
	// Source: nacos 2.5.1 and 3.0.3 common/src/main/java/com/alibaba/nacos/common/utils/NamespaceUtil.java; measured.
	DefaultNamespace string
	// Other names of the default namespace, in any letter case, where names are normalized; the blank name always is
	// one.
	// Source: as DefaultNamespace; measured 1.4.8, 2.5.1 (public, null), 3.0.3 (none).
	NamespaceAliases []string
	// Publishing, reading and removing over v1 accept the aliases of the default namespace; for reading, so does v2.
	// Source: nacos 1.4.8 CFG/controller/ConfigController.java:147,207,247, nacos 2.5.1
	// CFG/controller/ConfigController.java:180,233,287 with CFG/service/query/DefaultChainRequestExtractor.java:47-52;
	// measured 1.4.8, 2.5.1, 3.0.3.
	NormalizesV1Publish, NormalizesV1Query, NormalizesV1Removal bool
	// All other v1 requests, including long polls, accept the aliases of the default namespace.
	// Source: nacos 3.0.3 CFG/utils/MD5Util.java:139-149; measured.
	NormalizesV1Others bool
	// Over gRPC, queries, publications and removals accept the aliases of the default namespace, and so do listeners.
	// Source: nacos 2.5.1 CFG/remote/ConfigQueryRequestHandler.java:75, ConfigChangeBatchListenRequestHandler.java:62,
	// nacos 3.0.3 CFG/remote/ConfigChangeBatchListenRequestHandler.java:63-65; measured 2.5.1, 3.0.3.
	NormalizesRequests, NormalizesListening bool

	// The valid types of configurations; others are stored as text.
	// Source: nacos 2.0.4 and 2.5.1 api/src/main/java/com/alibaba/nacos/api/config/ConfigType.java; measured 1.4.8,
	// 2.5.1.
	Types []string
	// The error about a long tenant says tenant, not tag.
	// Source: nacos 1.4.8 CFG/utils/ParamUtils.java:153, nacos 2.5.1 CFG/utils/ParamUtils.java:219.
	NamesTenants bool
	// Errors about invalid values have only a status, and no code in the v2 envelope.
	// Source: nacos 1.4.8 CFG/utils/ParamUtils.java, nacos 2.3.0 CFG/utils/ParamUtils.java.
	PlainChecks bool
	// A publication over gRPC keeps an unknown or missing type.
	// Source: nacos 2.0.4 and 2.5.1 CFG/remote/ConfigPublishRequestHandler.java; measured.
	AnyTypeOverGRPC bool
	// The column widths of the storage, in characters. Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3 with embedded storage.
	MaxDataID, MaxGroup, MaxApp, MaxUser, MaxTenant int
	// A publication that does not fit the columns fails. Otherwise it is acknowledged and lost.
	// Source: nacos 3.1.0 CFG/service/ConfigOperationService.java; measured 3.0.3 (lost), 3.1.0.
	ReportsUnstored bool
	// A publication without description keeps the one that is stored.
	// Source: nacos 3.2.0 CFG/service/repository/embedded/EmbeddedConfigInfoPersistServiceImpl.java; measured 3.1.0 (it does not).
	KeepsDescription bool
	// A metadata configuration can list data ids that cannot be published individually.
	// Source: nacos 1.4.8 CFG/controller/ConfigController.java:159-163; measured.
	Aggregates bool

	// A publication can name the md5 that it replaces (compare-and-set).
	// Source: nacos 2.0.4 CFG/remote/ConfigPublishRequestHandler.java; measured 1.4.8 (it is ignored), 2.5.1.
	CAS bool
	// The error message for a compare-and-set conflict. If it is empty, such a publication is acknowledged without
	// effect.
	// Source: nacos 2.0.4 CFG/remote/ConfigPublishRequestHandler.java, nacos 2.5.1
	// CFG/service/ConfigOperationService.java:122-211; measured 2.0.4 (none with embedded storage), 2.5.1, 3.0.3.
	CASConflict string
	// A gray publication with the correct md5 takes effect. Otherwise it never replaces a gray configuration. Both are
	// acknowledged.
	// Source: measured 2.0.4, 2.5.1, 3.0.3 with embedded storage; nacos 3.2.0 CFG/service/ConfigOperationService.java:239-242.
	GrayCASWrites bool
	// Removing a variant for labels from the default namespace fails after the variant is gone. This is a defect: the server also
	// removes a copy in the namespace without an id, which was never written.
	// Source: nacos 3.2.2 config/src/main/java/com/alibaba/nacos/config/server/service/ConfigMigrateService.java:1157-1169; measured.
	LabelRemovalFails bool
	// The maximum number of gray variants of a configuration, 0 for no limit.
	// Source: nacos 2.5.1 CFG/service/ConfigOperationService.java:226-249; measured.
	MaxGrays int
	// Removing a tag removes its variant. Otherwise the server looks for a variant with the plain name of the tag, and
	// fails if it is missing.
	// Source: nacos 2.5.1 CFG/service/ConfigOperationService.java:254-263; measured.
	RemovesTags bool
	// Stopping a beta that does not exist succeeds.
	// Source: measured 1.4.8 (it does), 2.5.1 (it fails with embedded storage).
	StopsAnyBeta bool
	// The history contains gray variants.
	// Source: nacos 2.5.1 CFG/service/repository/embedded/EmbeddedConfigInfoGrayPersistServiceImpl.java; measured 1.4.8
	// (it does not), 2.5.1.
	GrayHistory bool
	// An import over v1 reports success for existing configurations that it did not replace. Otherwise it reports the
	// conflict.
	// Source: measured 2.5.1 with embedded storage, 1.4.8, 3.0.3.
	ImportsOverConflicts bool

	// An import over v1 checks names and contents. Otherwise it checks only descriptions, tags and the like.
	// Source: nacos 1.4.8 CFG/service/repository/embedded/EmbeddedStoragePersistServiceImpl.java, nacos 2.5.1
	// CFG/controller/ConfigController.java; measured.
	ChecksImports bool
	// An item without type that is imported over v1 gets one from the extension of its data id.
	// Source: measured 1.4.8, 2.5.1.
	GuessesTypes bool
	// After an aborted import over v1 the remaining items count as skipped.
	// Source: nacos 2.5.1 CFG/controller/ConfigController.java; measured 1.4.8 (it does not).
	CountsAborted bool
	// * in the tag filter of a fuzzy search is a wildcard.
	// Source: nacos 2.5.1 and 3.0.3
	// plugin/datasource/src/main/java/com/alibaba/nacos/plugin/datasource/impl/derby/ConfigInfoTagsRelationMapperByDerby.java:115-122.
	BlursTags bool
	// In a search with wildcards, _ stands for itself. Otherwise it matches any character. Source: measured on 3.2.2.
	EscapesUnderscore bool

	// Stored changes are served, and listeners notified, at this interval.
	// Source: nacos 1.4.8 CFG/manager/TaskManager.java:48, nacos 2.5.1 CFG/service/dump/DumpService.java; measured.
	DumpPeriod time.Duration
	// Queries return the stored content even before it is served, with the md5 of the served one.
	// Source: nacos 1.4.8 CFG/controller/ConfigServletInner.java:154-253; measured.
	ReadsStored bool
	// Publishing the same content again updates the last-modified time of the served configuration.
	// Source: nacos 2.0.4 CFG/service/ConfigCacheService.java, nacos 2.5.1 CFG/service/ConfigCacheService.java:131-133.
	RenewsTimestamps bool
	// A change of a beta ends only the long polls of the beta's addresses.
	// Source: nacos 1.4.8 CFG/service/LongPollingService.java:337; measured 1.4.8, 2.5.1.
	WakesBetaAlone bool
	// Publishing a beta again with the same content and other addresses leaves the old addresses in force.
	// Source: nacos 2.0.4 CFG/service/ConfigCacheService.java; measured 2.0.4.
	BetaKeepsAddresses bool
	// A change of a gray variant is sent only to the connections that it applies to.
	// Source: nacos 2.0.4 CFG/remote/RpcConfigChangeNotifier.java; measured 2.0.4, 2.5.1.
	TellsMatching bool
	// A switch makes long polls compare only at their end.
	// Source: nacos 1.4.8 CFG/service/LongPollingService.java:240-280; measured 1.4.8, 2.5.1 (no such switch).
	FixedPolling bool
	// The minimum duration of a long poll, and how much earlier than the requested timeout it ends.
	// Source: nacos 1.4.8 CFG/service/LongPollingService.java:240-280; measured 1.4.8, 2.5.1, 3.0.3.
	MinHold, HoldMargin time.Duration
	// A switch overrides MinHold. Source: nacos 2.5.1 CFG/service/LongPollingService.java:171-214; measured.
	MinHoldSwitch bool

	// How long history is kept, when and how often it is cleaned, and how many rows are removed at a time.
	// Source: nacos 1.4.8 CFG/service/dump/DumpService.java:148-232, nacos 2.5.1
	// CFG/service/dump/DefaultHistoryConfigCleaner.java:44.
	Retention, CleaningInitial, CleaningPeriod time.Duration
	CleaningBatch                              int

	// Capacity limits can be enforced.
	// Source: nacos 1.4.8 CFG/aspect/CapacityManagementAspect.java:44 (they cannot), nacos 2.5.1
	// CFG/aspect/CapacityManagementAspect.java:46-181; measured.
	LimitsCapacity bool

	// How often a change is sent to a listener before its connection is closed, the timeout of each attempt, and the
	// increase of the pause after each.
	// Source: nacos 2.5.1 CFG/remote/RpcConfigChangeNotifier.java:131-247,
	// CFG/configuration/ConfigCommonConfig.java:65; measured.
	MaxPushes                int
	PushTimeout, PushBackoff time.Duration
	// Connection labels that begin with app_ select the gray variant. Otherwise a request header does.
	// Source: nacos 2.0.4 CFG/remote/ConfigQueryRequestHandler.java, nacos 2.5.1
	// CFG/service/query/DefaultChainRequestExtractor.java:80-92; measured 2.5.1, 3.0.3.
	LabelsChoose bool
	// A gRPC response contains the requested tag even if no variant has it.
	// Source: as LabelsChoose; measured 2.5.1, 3.0.3.
	EchoesTag bool
	// An unexpected error is returned as a ConfigQueryResponse, not as an ErrorResponse.
	// Source: as LabelsChoose; measured 2.0.4, 2.5.1, 3.0.3.
	CatchesQueries bool
	// The tag of gRPC listeners is checked.
	// Source: nacos 2.5.1 CFG/remote/ConfigChangeBatchListenRequestHandler.java:59, nacos 2.0.4 (it is not).
	ChecksListeners bool

	// Clients can watch patterns of configurations (fuzzy watch).
	// Source: nacos 3.0.3 CFG/remote/ConfigFuzzyWatchRequestHandler.java.
	Watched bool
	// The maximum number of configurations in one message, of watched patterns, and of configurations that match a
	// pattern.
	// Source: nacos 3.0.3 CFG/configuration/ConfigCommonConfig.java:34-44.
	WatchBatch, WatchMaxPatterns, WatchMaxMatches int
	// The interval at which unwatched patterns are looked for; the second pass in a row that finds one removes it.
	// Source: nacos 3.0.3 CFG/service/ConfigFuzzyWatchContextService.java.
	WatchTrimPeriod time.Duration
}

func config25() Config {
	return Config{
		NamespaceAliases:    []string{"public", "null"},
		NormalizesV1Publish: true, NormalizesRequests: true,
		Types:        []string{"properties", "xml", "json", "text", "html", "yaml", "toml", "unset"},
		NamesTenants: true,
		MaxDataID:    255, MaxGroup: 128, MaxApp: 128, MaxUser: 128, MaxTenant: 128,
		CAS:         true,
		CASConflict: "Cas publish fail, server md5 may have changed.",
		MaxGrays:    10, GrayHistory: true, ImportsOverConflicts: true, CountsAborted: true,
		DumpPeriod: 100 * time.Millisecond, RenewsTimestamps: true,
		MinHold: 10 * time.Second, HoldMargin: 500 * time.Millisecond, MinHoldSwitch: true,
		Retention: 30 * 24 * time.Hour, CleaningInitial: 10 * time.Minute, CleaningPeriod: 10 * time.Minute, CleaningBatch: 1000,
		LimitsCapacity: true,
		MaxPushes:      50, PushTimeout: 3 * time.Second, PushBackoff: 2 * time.Second,
		LabelsChoose: true, EchoesTag: true, ChecksListeners: true, CatchesQueries: true,
	}
}

func config20() Config {
	c := config25()
	c.NormalizesV1Publish = false
	c.NormalizesV1Query = true
	c.NormalizesRequests = false
	c.Types = []string{"properties", "xml", "json", "text", "html", "yaml", "unset"}
	c.PlainChecks = true
	c.NamesTenants = false
	c.AnyTypeOverGRPC = true
	c.CASConflict = ""
	c.GrayCASWrites = true
	c.MaxGrays = 0
	c.RemovesTags = true
	c.StopsAnyBeta = true
	c.GrayHistory = false
	c.ImportsOverConflicts = false
	c.ChecksImports = true
	c.GuessesTypes = true
	c.CountsAborted = false
	c.ReadsStored = true
	c.RenewsTimestamps = false
	c.WakesBetaAlone = true
	c.FixedPolling = true
	c.MinHoldSwitch = false
	c.Aggregates = true
	c.LimitsCapacity = false
	c.LabelsChoose = false
	c.EchoesTag = false
	c.ChecksListeners = false
	c.CatchesQueries = false
	c.TellsMatching = true
	c.BetaKeepsAddresses = true
	return c
}

func config14() Config {
	c := config20()
	c.CAS = false
	c.BetaKeepsAddresses = false
	return c
}

func config30() Config {
	c := config25()
	c.DefaultNamespace = "public"
	c.NamespaceAliases = nil
	c.NormalizesV1Query = true
	c.NormalizesV1Removal = true
	c.NormalizesV1Others = true
	c.NormalizesListening = true
	c.Watched = true
	c.WatchBatch = 20
	c.WatchMaxPatterns = 20
	c.WatchMaxMatches = 500
	c.WatchTrimPeriod = 30 * time.Second
	c.BlursTags = true
	return c
}

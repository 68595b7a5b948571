package behaviour

// ConfigHTTP decides how configurations are served over HTTP, and how v1 reports errors. CFG/ stands for
// config/src/main/java/com/alibaba/nacos/config/server/.
type ConfigHTTP struct {
	// The v1 status of errors other than illegal arguments, 0 for the status of the error itself.
	// Source: measured 1.4.8 (500), 2.5.1, 3.0.3.
	FailureStatus int
	// An error caused by an illegal argument returns 400.
	// Source: measured 1.4.8, 2.5.1 (an invalid number, page 0).
	RefusesCauses bool
	// v1 error messages have the content type application/json. Source: measured 2.5.1, 3.0.3.
	LabelsTextAsJSON bool
	// v1 returns false for a rejected publication instead of an error message.
	// Source: nacos 3.0.3 CFG/controller/ConfigController.java:158-163; measured 2.5.1, 3.0.3.
	PublishesFalse bool

	// A publication over HTTP can name the md5 that it replaces. Source: measured 1.4.8, 2.0.4, 2.2.3 (it is ignored), 2.5.1.
	ReadsCAS bool

	// The content type of a response follows the type of the configuration.
	// Source: nacos 1.4.8 CFG/controller/ConfigServletInner.java:154-160; measured 1.4.8, 2.5.1, 3.0.3.
	TypesContent bool
	// The header tag contains the tag of any variant that is returned. Otherwise only tags that were not required are
	// returned, in the header Vipserver-Tag.
	// Source: nacos 1.4.8 CFG/controller/ConfigServletInner.java:190-196, nacos 2.5.1
	// CFG/controller/ConfigServletInner.java:314-327; measured.
	TellsTag bool
	// Queries accept namespaceId as well as tenant.
	// Source: nacos 2.5.1 CFG/service/query/DefaultChainRequestExtractor.java:47-52; measured.
	ReadsNamespaceID bool
	// Responses contain the encrypted data key. Source: measured 1.4.8, 2.5.1.
	TellsEncryption bool
	// A publication can have the data key of a content that the client has encrypted. Otherwise only one over gRPC can.
	// Source: nacos 2.2.3 and 2.3.0 CFG/controller/ConfigController.java (publishConfig); measured 1.4.8, 2.5.1, 3.0.3.
	TakesDataKey bool
	// A publication can name its author.
	// Source: nacos 1.4.8 CFG/utils/RequestUtil.java:87-91, nacos 2.5.1 CFG/controller/ConfigController.java:199;
	// measured.
	ReadsUser bool
	// An import, a clone and a deletion by ids have the caller as their author. Otherwise they have none, unless the request names one.
	// Source: nacos 2.2.3 CFG/controller/ConfigController.java:631, nacos 2.5.1 CFG/controller/ConfigController.java:632; measured.
	BatchesHaveAuthor bool

	// A long poll with an invalid timeout is always rejected. Otherwise it is rejected only if it would have to wait.
	// Source: nacos 1.4.8 CFG/service/LongPollingService.java:240-254, nacos 2.5.1
	// CFG/service/LongPollingService.java:171-214; measured.
	PollChecksTimeoutFirst bool

	// Fuzzy search results contain type and encryptedDataKey, and can be filtered by type.
	// Source: nacos 2.5.1 CFG/controller/ConfigController.java:405-438; measured 1.4.8, 2.5.1.
	BlurTellsTypes bool
	// Search results contain the md5, except for searches by tag.
	// Source: nacos 3.0.3
	// plugin/datasource/src/main/java/com/alibaba/nacos/plugin/datasource/impl/derby/ConfigInfoMapperByDerby.java:186-260;
	// measured 2.5.1 (it is null), 3.0.3.
	SearchTellsMD5 bool
	// Results of searches by tag contain the md5 and the type too.
	// Source: the integration tests of nacos 3.3, ConfigListAdminApiOpenApiITCase.java; measured 3.0.3, 3.1.0 (it is null).
	TagSearchTellsMD5 bool
	// The response to a beta query contains its md5. Source: measured 1.4.8, 2.5.1.
	BetaTellsMD5 bool
	// The message of the response to a beta query.
	// Source: nacos 1.4.8 CFG/controller/ConfigController.java:442; measured 1.4.8, 2.5.1.
	BetaFound string
	// A batch delete that fails half-way returns status 200 with an error.
	// Source: nacos 2.5.1 CFG/controller/ConfigController.java:300-320.
	RemovesSingly bool

	// The list of an address's listeners includes the empty tenant beside the requested one.
	// Source: nacos 1.4.8 and 2.0.4 CFG/controller/ListenerController.java; measured.
	ListsBesideTenant bool

	// History contains the publish type, formal or gray, and the extended information. Source: measured 1.4.8, 2.5.1.
	TellsPublishType bool
	// A history row is returned only if the request names its namespace.
	// Source: nacos 1.4.8 CFG/controller/HistoryController.java:109-113, nacos 2.5.1 CFG/service/HistoryService.java;
	// measured.
	ComparesNamespace bool
	// The error message for a history row of another namespace, and its v1 status. Source: as ComparesNamespace.
	HistoryRefusal       string
	HistoryRefusalStatus int

	// The message of a completed import. Source: nacos 1.4.8 and 2.5.1 CFG/controller/ConfigController.java; measured.
	ImportDone string

	// Capacities over v1 have the properties namespaceId and groupName, not tenant and group.
	// Source: measured 2.5.1, 3.0.3.
	NewCapacityNames bool
	// Capacity requests fail, because their SQL does not fit the embedded storage.
	// Source: measured 1.4.8 with embedded storage.
	CapacityFails bool
	// v1 lists the configurations of a namespace. Source: measured 1.4.8 (404), 2.5.1.
	ListsNamespaces bool
	// The health route returns DOWN because there is no address server, which a standalone server never has.
	// Source: measured 2.0.4.
	HealthNeedsAddressServer bool
	// v1 serves the metrics of clients. Source: measured 1.4.8 (404), 2.5.1.
	ShowsMetrics bool
	// communication/dataChange is served, by which cluster nodes announce changes.
	// Source: measured 1.4.8, 2.5.1 (404).
	HearsMembers bool
}

func configHTTP25() ConfigHTTP {
	return ConfigHTTP{
		RefusesCauses: true, ReadsCAS: true,
		TellsTag: true, ReadsNamespaceID: true, TellsEncryption: true, TakesDataKey: true, ReadsUser: true, BatchesHaveAuthor: true,
		BlurTellsTypes: true, BetaTellsMD5: true, BetaFound: "query beta ok", RemovesSingly: true, ListsBesideTenant: true,
		TellsPublishType: true, ComparesNamespace: true, HistoryRefusal: "Please check dataId, group or namespaceId.",
		ImportDone: "import success", ListsNamespaces: true, ShowsMetrics: true,
	}
}

func configHTTP20() ConfigHTTP {
	return ConfigHTTP{
		FailureStatus: 500, TypesContent: true, PollChecksTimeoutFirst: true, BetaFound: "stop beta ok", ListsBesideTenant: true, ListsNamespaces: true,
		HistoryRefusal: "Please check dataId and group.", HistoryRefusalStatus: 403,
		ImportDone: "导入成功", CapacityFails: true, HearsMembers: true, ShowsMetrics: true, HealthNeedsAddressServer: true,
	}
}

func configHTTP14() ConfigHTTP {
	c := configHTTP20()
	c.ShowsMetrics = false
	c.ListsBesideTenant = false
	c.ListsNamespaces = false
	c.HealthNeedsAddressServer = false
	return c
}

func configHTTP30() ConfigHTTP {
	c := configHTTP25()
	c.LabelsTextAsJSON = true
	c.PublishesFalse = true
	c.SearchTellsMD5 = true
	c.NewCapacityNames = true
	return c
}

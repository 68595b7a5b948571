package behaviour

// V3 decides what the v3 API does differently in later releases of Nacos 3. CFG/ stands for
// config/src/main/java/com/alibaba/nacos/config/server/.
type V3 struct {
	// The application of a subscriber is the label AppName of its connection, if it has one. Source: measured on 3.0.3 and 3.2.2.
	SubscribersHaveAppLabel bool
	// Illegal names, addresses and metadata are answered with code 20002 in the envelope. Otherwise they are answered with text.
	// Source: nacos 3.2.0 core/src/main/java/com/alibaba/nacos/core/paramcheck/ParamCheckerFilter.java:121-137; measured 3.2.2.
	EnvelopesChecks bool
	// A list of instances that names no cluster contains those of all clusters. Otherwise it contains those of the default one.
	// Source: nacos 3.2.0 N/model/form/InstanceListForm.java:68-80, N/core/CatalogServiceV2Impl.java:129-147; measured 3.0.3, 3.1.0
	// (the default one).
	ListsAllClusters bool
	// The console rejects lists of instances with a page number below 1.
	// Source: nacos 3.2.0
	// console/src/main/java/com/alibaba/nacos/console/controller/v3/naming/ConsoleInstanceController.java:84-95; measured 3.0.3 (it
	// does not).
	ConsoleChecksPages bool
	// The console can deregister persistent instances. Source: as ConsoleChecksPages, lines 117-131; measured 3.2.2.
	ConsoleDeregisters bool
	// Description and tags of a configuration can be changed without its content.
	// Source: measured 3.0.3 (404), 3.1.0.
	UpdatesMetadata bool
	// Variants of configurations for clients with certain labels can be published, read and removed.
	// Source: nacos 3.2.2 CFG/controller/v3/ConfigControllerV3.java; measured 3.1.0 (404).
	ServesGrays bool
	// Configurations that are removed, exported or cloned by their ids must be in the namespace of the request.
	// Source: nacos 3.3.0 CFG/controller/v3/ConfigControllerV3.java, CFG/service/ConfigCloneService.java; measured 3.2.2 and
	// 3.3.0-SNAPSHOT (they need not).
	KeepsNamespaces bool
	// The metrics of the cluster contain whether all servers have answered. Otherwise they contain only the envelope of one server.
	// Source: nacos 3.2.0 CFG/controller/v3/MetricsControllerV3.java:128-143; measured 3.0.3, 3.1.0.
	TellsCompleteMetrics bool
	// Commands for Raft groups and changes of log levels need all their parameters.
	// Source: nacos 3.2.0 core/src/main/java/com/alibaba/nacos/core/model/form/v3/RaftCommandForm.java:53-66,
	// core/src/main/java/com/alibaba/nacos/core/model/request/LogUpdateRequest.java:53-66; measured 3.0.3, 3.1.0 (they do not).
	ChecksOperations bool
	// Lists of configurations and rows of the history have a description and tags. Source: measured 3.1.0 (they do not), 3.2.2.
	ListsDescriptions bool
	// The details of a configuration have the time of its first publication as createTime. Otherwise they have the time of the last one.
	// Source: https://github.com/alibaba/nacos/pull/14401; measured 3.2.2.
	KeepsCreationTime bool
	// Naming answers an unknown path or a wrong method as it does over v1, with HTTP.UnknownRouteStatus.
	// Source: nacos 3.2.2 N/web/NamingConfig.java (distroFilterRegistration); measured 3.1.0 (404 and 405), 3.2.2.
	NamingRefusesUnknownRoutes bool
	// Naming reports parameters that cannot be parsed as it does over v1, with all causes. Source: as NamingRefusesUnknownRoutes.
	NamingListsCauses bool
	// Naming ignores the form of a POST, unless the request was authenticated as a user. This is a defect: a filter consumes
	// the body before anything has parsed it.
	// Source: nacos 3.2.2 core/src/main/java/com/alibaba/nacos/core/utils/ReuseHttpServletRequest.java; measured 3.2.2.
	NamingIgnoresPostForms bool
	// Lists of naming have as many pages as their items need. Otherwise a full last page is followed by an empty one.
	// Source: the release notes of nacos 3.3.0 (alibaba/nacos#15446); measured 3.2.2, 3.3.0-SNAPSHOT (an empty one).
	CountsPagesExactly bool
	// The start page of the console redirects to /next/. Source: measured 3.1.0 (it does not), 3.2.2.
	ConsoleRedirects bool
	// The console exports configurations without the parameter ids. Otherwise that fails. Source: measured 3.1.0 (it fails), 3.2.2.
	ConsoleExportsWithoutIDs bool
}

package behaviour

import "time"

// HTTP decides how requests are checked and how errors are reported. Requirements:
// naming.lifecycle.missing-parameter-*, *-bounds-*, *-characters-*, *-lengths-*, metadata-syntax-*, unknown-route.
type HTTP struct {
	// The prefix of every path. Source: nacos 2.5.1 distribution/conf/application.properties.
	ContextPath string
	// The response of v1 to a successful write. Source: nacos 2.5.1 N/controllers/InstanceController.java:109-129.
	SuccessText string
	// Responses to v1 writes have the content type text, not JSON. Source: as SuccessText; measured.
	AnswersWritesAsText bool
	// v2 responses have the content type JSON, not text.
	// Source: nacos 2.5.1 N/controllers/v2/InstanceControllerV2.java; measured.
	AnswersEnvelopesAsJSON bool
	// Parameters can be sent in the body. Source: as SuccessText.
	ReadsForms bool
	// POST requests below /v1/ns accept parameters in the body. Source: measured 1.4.8 (it does not).
	ReadsPostForms bool
	// The v2 API is served. Source: measured 1.4.8 (404), 2.5.1.
	ServesV2 bool
	// The v2 API is served in the format of 2.0.
	// Source: nacos 2.0.4 N/controllers/InstanceControllerV2.java, ServiceControllerV2.java; measured 2.0.4.
	ServesEarlyV2 bool
	// Error messages of the framework are HTML-escaped. Source: measured 2.0.4 (they are not), 2.5.1.
	EscapesErrors bool
	// The routes that move connected clients to other servers are served. Source: as ServesV2.
	ServesLoader bool
	// The code in the v2 envelope of a successful write. Source: nacos 2.5.1 A/model/v2/ErrorCode.java:30.
	SuccessCode int
	// v1 splits group@@name into group and name. Source: nacos 2.5.1 N/web/ServiceNameFilter.java:52-66.
	CutsGroupedName bool
	// DEFAULT_GROUP in a request means the default group. Otherwise it is another group.
	// Source: nacos 2.5.1 N/web/ServiceNameFilter.java:52-66.
	NamesDefaultGroup bool
	// The v2 envelope of an error contains its code. Otherwise it contains the one of an internal error.
	// Source: nacos 2.5.1
	// console/src/main/java/com/alibaba/nacos/console/exception/NacosApiExceptionHandler.java:58-137.
	ErrorCodes bool
	// The status of v1 paths and methods that are not served. Source: nacos 2.5.1 N/web/DistroFilter.java:93-95.
	UnknownRouteStatus int
	// The v1 status of an invalid parameter. Source: nacos 2.5.1 N/exception/ResponseExceptionHandler.java:36-99.
	RefusalStatus int
	// The v1 status of other expected errors, 0 for the status of the error itself.
	// Source: as RefusalStatus; 1.4 answers 500 to all.
	FailureStatus int
	// v1 error messages are enclosed in "caused: " and ";". Source: as RefusalStatus; 1.4 does.
	WrapsErrors bool
	// Names, addresses and metadata lengths are checked before the controller runs.
	// Source: nacos 2.5.1 common/src/main/java/com/alibaba/nacos/common/paramcheck/ParamCheckRule.java:26-58.
	ChecksParameters bool
	// All v1 routes reject names without group or service. Otherwise only the routes of instances do.
	// Source: nacos 2.5.1 N/web/ServiceNameFilter.java:67-77; nacos 1.4.8 N/web/DistroFilter.java:91-116.
	ChecksGroupedNames bool
	// The v1 status of a request without a required parameter; 400 has a shorter message.
	// Source: nacos 2.5.1 N/exception/ResponseExceptionHandler.java:77-82; measured 1.4.8 (500).
	MissingStatus int
	// The message about a missing parameter says "method parameter".
	// Source: measured 1.4.8, 2.5.1; 2.0.4, on an older framework, names only the type and the parameter.
	NamesMethodParameters bool
	// JSON responses have the charset UTF-8 in their content type. Source: measured 2.0.4, 3.2.2; 1.4.8, 2.5.1, 3.1.0 and
	// 3.3.0-SNAPSHOT do not.
	TellsCharset bool
	// The switches of naming lack the property checksum, which is always null. Source: measured 3.2.2 (they have it), 3.3.0-SNAPSHOT.
	OmitsSwitchChecksum bool
	// Responses have the cross-origin headers, including Vary for clients that send no origin.
	// Source: measured 1.4.8, 2.5.1; 2.0.4 does not.
	SecuresAnswers bool
	// The parameter dom is accepted in place of a blank serviceName.
	// Source: nacos 1.4.8 N/web/DistroFilter.java:95-98.
	AcceptsDom bool
	// The switches for client versions are named pushVersionOfGo etc., not pushGoVersion etc.
	// Source: nacos 3.0.3 N/misc/SwitchDomain.java:94-102.
	RenamesVersions bool
	// A client that does not accept the error page gets a message that says so. Otherwise it gets only the status.
	// Source: measured 2.0.4, 2.5.1.
	ExplainsUnacceptable bool
	// The status for clients with an invalid Accept header; 0 for the status of the response, or 500 if that is a
	// success.
	// Source: measured 2.0.4 (406), 2.5.1.
	UnreadableAccept int
	// The delay after which the switch overriddenServerStatus takes effect.
	// Source: nacos 2.5.1 N/misc/GlobalExecutor.java:42.
	StatusPeriod time.Duration
}

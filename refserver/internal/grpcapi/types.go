package grpcapi

import (
	"slices"
	"strings"
)

// responseTypes are the response types that all lines accept from clients. They ignore others.
// Source: nacos 2.5.1 META-INF/services/com.alibaba.nacos.api.remote.Payload of api, core and naming.
var responseTypes = []string{
	"ErrorResponse", "ServerCheckResponse", "HealthCheckResponse", "ClientDetectionResponse",
	"ConnectResetResponse", "SetupAckResponse", "ServerLoaderInfoResponse", "ServerReloadResponse", "InstanceResponse",
	"BatchInstanceResponse", "QueryServiceResponse", "ServiceListResponse", "SubscribeServiceResponse",
	"NotifySubscriberResponse", "ConfigQueryResponse", "ConfigPublishResponse", "ConfigRemoveResponse",
	"ConfigChangeBatchListenResponse", "ConfigChangeNotifyResponse", "ClientConfigMetricResponse",
	"ConfigChangeClusterSyncResponse", "DistroDataResponse", "MemberReportResponse",
}

// watchResponseTypes are the additional response types on lines with fuzzy watches.
var watchResponseTypes = []string{
	"NamingFuzzyWatchResponse", "NamingFuzzyWatchSyncResponse", "NamingFuzzyWatchChangeNotifyResponse",
	"ConfigFuzzyWatchResponse", "ConfigFuzzyWatchSyncResponse", "ConfigFuzzyWatchChangeNotifyResponse",
}

// javaClass returns the Java class of a request type in the first releases with gRPC.
func javaClass(payloadType string) string {
	module := ""
	switch {
	case slices.Contains([]string{"InstanceRequest", "ServiceQueryRequest", "ServiceListRequest", "SubscribeServiceRequest"}, payloadType):
		module = "naming."
	case strings.HasPrefix(payloadType, "Config"):
		module = "config."
	case strings.HasPrefix(payloadType, "Lock"):
		module = "lock."
	}
	return "com.alibaba.nacos.api." + module + "remote.request." + payloadType
}

package wire

// Payloads of configuration management.

// ModuleConfig is the module that they belong to.
const ModuleConfig = "config"

// Codes in the errorCode of a ConfigQueryResponse.
const (
	CodeConfigNotFound = 300
	CodeConfigBusy     = 400
)

// ConfigRef identifies a configuration in requests.
type ConfigRef struct {
	DataID *Text `json:"dataId,omitempty"`
	Group  *Text `json:"group,omitempty"`
	Tenant *Text `json:"tenant,omitempty"`
}

// ConfigQueryRequest reads a configuration, or the variant for a tag.
type ConfigQueryRequest struct {
	Request
	ConfigRef
	Tag *Text `json:"tag,omitempty"`
	// LocalMD5 is that of the content which the client has. Since 3.3, the answer is CodeConfigNotModified if it is current.
	LocalMD5 *Text `json:"localMd5,omitempty"`
}

// CodeConfigNotModified is the error code of a ConfigQueryResponse that leaves out the content because the client has it.
const CodeConfigNotModified = 304

// ConfigQueryResponse answers a ConfigQueryRequest. ContentType is the type of the configuration, LastModified is in
// milliseconds since 1970.
type ConfigQueryResponse struct {
	Response
	Content          *Text `json:"content,omitempty"`
	EncryptedDataKey *Text `json:"encryptedDataKey,omitempty"`
	ContentType      *Text `json:"contentType,omitempty"`
	MD5              *Text `json:"md5,omitempty"`
	LastModified     Int   `json:"lastModified"`
	Tag              *Text `json:"tag,omitempty"`
	Beta             Bool  `json:"beta"`
}

// ConfigPublishRequest publishes a configuration, or a variant.
type ConfigPublishRequest struct {
	Request
	ConfigRef
	Content *Text `json:"content,omitempty"`
	// CASMD5 is the expected md5 of the current content.
	CASMD5 *Text `json:"casMd5,omitempty"`
	// AdditionMap can contain: tag, appName, betaIps, type, src_user, encryptedDataKey, config_tags, desc, use, effect, schema.
	AdditionMap map[string]Text `json:"additionMap,omitempty"`
}

// ConfigPublishResponse answers a ConfigPublishRequest.
type ConfigPublishResponse struct{ Response }

// ConfigRemoveRequest removes a configuration, or the variant for a tag.
type ConfigRemoveRequest struct {
	Request
	ConfigRef
	Tag *Text `json:"tag,omitempty"`
}

// ConfigRemoveResponse answers a ConfigRemoveRequest.
type ConfigRemoveResponse struct{ Response }

// ConfigBatchListenRequest begins or ends to listen to configurations.
type ConfigBatchListenRequest struct {
	Request
	// Listen is true by default.
	Listen               Bool                  `json:"listen"`
	ConfigListenContexts []ConfigListenContext `json:"configListenContexts"`
}

// UnmarshalJSON sets missing properties to their defaults.
func (r *ConfigBatchListenRequest) UnmarshalJSON(b []byte) error { return Unmarshal(b, r) }

func (r *ConfigBatchListenRequest) setDefaults() {
	r.Listen = true
	r.ConfigListenContexts = []ConfigListenContext{}
}

// ConfigListenContext is a configuration that a client listens to, with the md5 of its content.
type ConfigListenContext struct {
	ConfigRef
	MD5 *Text `json:"md5,omitempty"`
}

// ConfigChangeBatchListenResponse lists the configurations whose content differs from that of the client.
type ConfigChangeBatchListenResponse struct {
	Response
	ChangedConfigs []ConfigRef `json:"changedConfigs"`
}

// ConfigChangeNotifyRequest notifies a client that a configuration has changed. It does not contain the content.
type ConfigChangeNotifyRequest struct {
	Request
	ConfigRef
}

// ConfigChangeNotifyResponse acknowledges a ConfigChangeNotifyRequest.
type ConfigChangeNotifyResponse struct{ Response }

// ConfigChangeClusterSyncRequest notifies a server that another one has written a configuration.
type ConfigChangeClusterSyncRequest struct {
	Request
	ConfigRef
	LastModified Int   `json:"lastModified"`
	Tag          *Text `json:"tag,omitempty"`
	Beta         Bool  `json:"beta"`
	GrayName     *Text `json:"grayName,omitempty"`
}

// ConfigChangeClusterSyncResponse answers a ConfigChangeClusterSyncRequest.
type ConfigChangeClusterSyncResponse struct{ Response }

// ClientConfigMetricRequest reads the configurations that a client has.
type ClientConfigMetricRequest struct {
	Request
	MetricsKeys []MetricsKey `json:"metricsKeys"`
}

// Types of a MetricsKey: what a client holds in memory, and what it keeps on disk.
const (
	MetricsCache    = "cacheData"
	MetricsSnapshot = "snapshotData"
)

// MetricsKey is a configuration, dataId+group+tenant, that is read from a client.
type MetricsKey struct {
	Type Text `json:"type"`
	Key  Text `json:"key"`
}

// ClientConfigMetricResponse answers a ClientConfigMetricRequest with values that the client chooses.
type ClientConfigMetricResponse struct {
	Response
	Metrics map[string]any `json:"metrics"`
}

// Changes of a watched configuration.
const (
	ConfigAdded   = "ADD_CONFIG"
	ConfigChanged = "CONFIG_CHANGED"
	ConfigDeleted = "DELETE_CONFIG"
)

// ConfigFuzzyWatchRequest begins or ends to watch the configurations of a pattern, namespace>>group>>dataId.
type ConfigFuzzyWatchRequest struct {
	Request
	GroupKeyPattern   *Text   `json:"groupKeyPattern,omitempty"`
	ReceivedGroupKeys []*Text `json:"receivedGroupKeys,omitzero"`
	WatchType         *Text   `json:"watchType,omitempty"`
	Initializing      Bool    `json:"initializing"`
}

// ConfigFuzzyWatchResponse answers a ConfigFuzzyWatchRequest.
type ConfigFuzzyWatchResponse struct{ Response }

// ConfigFuzzyWatchSyncRequest sends a client a batch of changes that it does not know for a pattern.
type ConfigFuzzyWatchSyncRequest struct {
	Request
	GroupKeyPattern Text `json:"groupKeyPattern"`
	// Contexts is nil in the last message, which ends the changes.
	Contexts     []ConfigFuzzyContext `json:"contexts,omitzero"`
	SyncType     Text                 `json:"syncType"`
	TotalBatch   Int                  `json:"totalBatch"`
	CurrentBatch Int                  `json:"currentBatch"`
}

// ConfigFuzzyContext is the change of one configuration, dataId+group+namespace.
type ConfigFuzzyContext struct {
	GroupKey    Text `json:"groupKey"`
	ChangedType Text `json:"changedType"`
}

// ConfigFuzzyWatchSyncResponse acknowledges a ConfigFuzzyWatchSyncRequest.
type ConfigFuzzyWatchSyncResponse struct{ Response }

// ConfigFuzzyWatchChangeNotifyRequest notifies a client that a watched configuration was added or removed.
type ConfigFuzzyWatchChangeNotifyRequest struct {
	Request
	GroupKey   Text `json:"groupKey"`
	ChangeType Text `json:"changeType"`
}

// ConfigFuzzyWatchChangeNotifyResponse acknowledges a ConfigFuzzyWatchChangeNotifyRequest.
type ConfigFuzzyWatchChangeNotifyResponse struct{ Response }

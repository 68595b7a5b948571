package wire

// The payloads of the gRPC protocol, with the properties in the order in which a Java server writes them. Pointers are properties
// that may be null: null properties are omitted, empty and zero ones are written. Constructors set the properties that servers
// write but do not read: module, success, valid.

// Names of the modules that payloads belong to.
const (
	ModuleInternal = "internal"
	ModuleNaming   = "naming"
)

// Codes in resultCode and errorCode.
const (
	CodeSuccess      = 200
	CodeInvalidParam = 400
	CodeForbidden    = 403
	CodeFail         = 500
	CodeStarting     = 300
	CodeUnregistered = 301
	CodeNoHandler    = 302
	CodeBadGateway   = 502
)

// Request is the common part of all requests. Headers is always empty, because headers are sent in the metadata.
type Request struct {
	Headers   map[string]string `json:"headers"`
	RequestID *Text             `json:"requestId,omitempty"`
	Module    string            `json:"module,omitempty"`
}

// NewRequest returns the common part of a request of the module.
func NewRequest(module string) Request {
	return Request{Headers: map[string]string{}, Module: module}
}

// Common returns the common part of a request.
func (r *Request) Common() *Request { return r }

// Response is the common part of all responses. Clients must use ResultCode, because Success is derived from it.
type Response struct {
	ResultCode Int   `json:"resultCode"`
	ErrorCode  Int   `json:"errorCode"`
	Message    *Text `json:"message,omitempty"`
	RequestID  *Text `json:"requestId,omitempty"`
	Success    Bool  `json:"success"`
}

// OK is the common part of a successful response.
func OK() Response { return Response{ResultCode: CodeSuccess, Success: true} }

// Outcome returns the error code, and whether the request succeeded.
func (r Response) Outcome() (code int, ok bool) { return int(r.ErrorCode), bool(r.Success) }

// ServerCheckRequest identifies the server and the connection; it needs no registration.
type ServerCheckRequest struct{ Request }

// ServerCheckResponse names the connection.
type ServerCheckResponse struct {
	Response
	ConnectionID Text `json:"connectionId"`
	// SupportAbilityNegotiation is nil in responses of older servers.
	SupportAbilityNegotiation *Bool `json:"supportAbilityNegotiation,omitempty"`
}

// ConnectionSetupRequest is the first message on the stream; it registers the connection.
type ConnectionSetupRequest struct {
	ClientIdentity
	// AbilityTable is nil if the client does not negotiate abilities, and gets no SetupAckRequest. An empty table negotiates.
	AbilityTable map[string]Bool `json:"abilityTable,omitzero"`
}

// ClientIdentity identifies the client in a ConnectionSetupRequest.
type ClientIdentity struct {
	Request
	ClientVersion *Text           `json:"clientVersion,omitempty"`
	Tenant        *Text           `json:"tenant,omitempty"`
	Labels        map[string]Text `json:"labels"`
}

// NestedAbilities is a ConnectionSetupRequest of the first releases with gRPC. Servers ignore its abilities.
type NestedAbilities struct {
	ClientIdentity
	Abilities *ClientAbilities `json:"abilities,omitempty"`
}

// ClientAbilities are the abilities in NestedAbilities.
type ClientAbilities struct {
	RemoteAbility *struct {
		SupportRemoteConnection Bool `json:"supportRemoteConnection"`
	} `json:"remoteAbility,omitempty"`
	ConfigAbility *struct {
		SupportRemoteMetrics Bool `json:"supportRemoteMetrics"`
	} `json:"configAbility,omitempty"`
	NamingAbility *struct {
		SupportDeltaPush    Bool `json:"supportDeltaPush"`
		SupportRemoteMetric Bool `json:"supportRemoteMetric"`
	} `json:"namingAbility,omitempty"`
}

// SetupAckRequest sends the client the abilities of the server. It has no request id and needs no response.
type SetupAckRequest struct {
	Request
	AbilityTable map[string]Bool `json:"abilityTable,omitempty"`
}

// HealthCheckRequest keeps a registered connection alive.
type HealthCheckRequest struct{ Request }

// HealthCheckResponse answers a HealthCheckRequest.
type HealthCheckResponse struct{ Response }

// ErrorResponse answers requests that were rejected before their handler, or whose handler failed.
type ErrorResponse struct{ Response }

// ClientDetectionRequest asks an idle client whether it is still there.
type ClientDetectionRequest struct{ Request }

// ClientDetectionResponse acknowledges a ClientDetectionRequest.
type ClientDetectionResponse struct{ Response }

// ConnectResetRequest asks a client to reconnect, to the given server if there is one.
type ConnectResetRequest struct {
	Request
	ServerIP     *Text `json:"serverIp,omitempty"`
	ServerPort   *Text `json:"serverPort,omitempty"`
	ConnectionID *Text `json:"connectionId,omitempty"`
}

// ConnectResetResponse acknowledges a ConnectResetRequest.
type ConnectResetResponse struct{ Response }

// ServiceRef identifies a service in naming requests. Servers apply no defaults: "" is not "public".
type ServiceRef struct {
	Namespace   *Text `json:"namespace,omitempty"`
	ServiceName *Text `json:"serviceName,omitempty"`
	GroupName   *Text `json:"groupName,omitempty"`
}

// Verbs of instance requests.
const (
	VerbRegister      = "registerInstance"
	VerbDeregister    = "deregisterInstance"
	VerbBatchRegister = "batchRegisterInstance"
)

// InstanceRequest registers or deregisters the one instance that the connection has in a service.
type InstanceRequest struct {
	Request
	ServiceRef
	Type     *Text     `json:"type,omitempty"`
	Instance *Instance `json:"instance,omitempty"`
}

// InstanceResponse echoes the verb.
type InstanceResponse struct {
	Response
	Type *Text `json:"type,omitempty"`
}

// BatchInstanceRequest replaces all instances that the connection has in a service.
type BatchInstanceRequest struct {
	Request
	ServiceRef
	Type      *Text       `json:"type,omitempty"`
	Instances []*Instance `json:"instances,omitzero"`
}

// BatchInstanceResponse echoes the verb.
type BatchInstanceResponse InstanceResponse

// PersistentInstanceRequest registers or deregisters an instance that belongs to no connection.
type PersistentInstanceRequest InstanceRequest

// ServiceQueryRequest reads the instances of a service.
type ServiceQueryRequest struct {
	Request
	ServiceRef
	Cluster     *Text `json:"cluster,omitempty"`
	HealthyOnly Bool  `json:"healthyOnly"`
	UDPPort     Int   `json:"udpPort"`
}

// QueryServiceResponse answers a ServiceQueryRequest.
type QueryServiceResponse struct {
	Response
	ServiceInfo *ServiceInfo `json:"serviceInfo,omitempty"`
}

// ServiceListRequest reads one page of the names of a group.
type ServiceListRequest struct {
	Request
	ServiceRef
	PageNo   Int   `json:"pageNo"`
	PageSize Int   `json:"pageSize"`
	Selector *Text `json:"selector,omitempty"`
}

// ServiceListResponse answers a ServiceListRequest; Count is the total of all pages.
type ServiceListResponse struct {
	Response
	Count        Int      `json:"count"`
	ServiceNames []string `json:"serviceNames,omitzero"`
}

// SubscribeServiceRequest begins or ends the subscription of the connection to a service.
type SubscribeServiceRequest struct {
	Request
	ServiceRef
	Subscribe Bool  `json:"subscribe"`
	Clusters  *Text `json:"clusters,omitempty"`
}

// SubscribeServiceResponse contains the current instances.
type SubscribeServiceResponse QueryServiceResponse

// NotifySubscriberRequest is a push.
type NotifySubscriberRequest struct {
	Request
	ServiceInfo *ServiceInfo `json:"serviceInfo,omitempty"`
}

// NotifySubscriberResponse acknowledges a push.
type NotifySubscriberResponse struct{ Response }

// Instance is an instance in requests and lists. Intervals are in milliseconds. Properties with the tag "derived" are computed
// from the metadata. A Java server ignores them when it reads, so they cannot make a body invalid.
type Instance struct {
	InstanceID  *Text           `json:"instanceId,omitempty"`
	IP          *Text           `json:"ip,omitempty"`
	Port        Int             `json:"port"`
	Weight      Double          `json:"weight"`
	Healthy     Bool            `json:"healthy"`
	Enabled     Bool            `json:"enabled"`
	Ephemeral   Bool            `json:"ephemeral"`
	ClusterName *Text           `json:"clusterName,omitempty"`
	ServiceName *Text           `json:"serviceName,omitempty"`
	Metadata    map[string]Text `json:"metadata"`
	// Nulls are the names of metadata with the value null. They are not written to JSON; some answers list them.
	Nulls                     []string `json:"-"`
	InstanceHeartBeatInterval Int      `json:"instanceHeartBeatInterval" wire:"derived"`
	InstanceHeartBeatTimeOut  Int      `json:"instanceHeartBeatTimeOut" wire:"derived"`
	IPDeleteTimeout           Int      `json:"ipDeleteTimeout" wire:"derived"`
	InstanceIDGenerator       *Text    `json:"instanceIdGenerator,omitempty" wire:"derived"`
}

// NewInstance returns an instance with the default values of missing properties.
func NewInstance(ip string, port int) Instance {
	return Instance{
		IP: new(Text(ip)), Port: Int(port), Weight: 1, Healthy: true, Enabled: true, Ephemeral: true,
		Metadata: map[string]Text{}, InstanceHeartBeatInterval: 5000, InstanceHeartBeatTimeOut: 15000, IPDeleteTimeout: 30000,
	}
}

func (i *Instance) setDefaults() {
	*i = Instance{
		Weight: 1, Healthy: true, Enabled: true, Ephemeral: true,
		InstanceHeartBeatInterval: 5000, InstanceHeartBeatTimeOut: 15000, IPDeleteTimeout: 30000,
	}
}

// UnmarshalJSON sets missing properties to the defaults of NewInstance, except metadata, which stays nil.
func (i *Instance) UnmarshalJSON(b []byte) error { return Unmarshal(b, i) }

// ServiceInfo is the view of a service. Over gRPC Name is plain, over HTTP and UDP it is group@@name.
type ServiceInfo struct {
	Name                     *Text      `json:"name,omitempty"`
	GroupName                *Text      `json:"groupName,omitempty"`
	Clusters                 *Text      `json:"clusters,omitempty"`
	CacheMillis              Int        `json:"cacheMillis"`
	Hosts                    []Instance `json:"hosts"`
	LastRefTime              Int        `json:"lastRefTime"`
	Checksum                 string     `json:"checksum"`
	AllIPs                   *Bool      `json:"allIPs,omitempty"` // from servers before 3.0
	AllIps                   *Bool      `json:"allIps,omitempty"` // from servers since 3.0
	ReachProtectionThreshold Bool       `json:"reachProtectionThreshold"`
	Valid                    Bool       `json:"valid"`
}

// EncodedServiceInfo has the same JSON as its ServiceInfo. With it, a server encodes a list once for many readers.
type EncodedServiceInfo struct {
	ServiceInfo
	// EncodedHosts is nil, or what Marshal returns for Hosts.
	EncodedHosts []byte `json:"-"`
}

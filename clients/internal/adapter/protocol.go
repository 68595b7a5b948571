// Package adapter has the protocol between nacos-tck and the programs that wrap a client library, and runs such programs.
// docs/reference/adapter-protocol.md specifies the protocol.
package adapter

import (
	"net"
	"slices"
	"strconv"
)

// Version is the version of the protocol. New operations, fields and capabilities do not change it.
const Version = 1

// Marker precedes each message of an adapter, because libraries print to the same standard output.
const Marker = "@nacos-tck "

// The environment variables of an adapter. All processes of one scenario get the same values.
const (
	// HomeVariable names an empty folder for all files of the library.
	HomeVariable = "NACOS_TCK_HOME"
	// PortVariable names a free TCP port, for a library whose processes find each other on a local port.
	PortVariable = "NACOS_TCK_PORT"
)

// Capability is something that a library offers. It says nothing about whether that works.
type Capability string

// The capabilities.
const (
	Naming           Capability = "naming"
	Config           Capability = "config"
	GRPC             Capability = "grpc"
	HTTP             Capability = "http"
	UDP              Capability = "udp"
	Batch            Capability = "batch"
	Persistent       Capability = "persistent"
	Clusters         Capability = "clusters"
	Selection        Capability = "select"
	Picking          Capability = "pick"
	EmptyProtection  Capability = "empty-protection"
	DiskCache        Capability = "disk-cache"
	NamingFailover   Capability = "naming-failover"
	CompareAndSwap   Capability = "cas"
	Snapshot         Capability = "snapshot"
	ConfigFailover   Capability = "config-failover"
	FuzzyWatching    Capability = "fuzzy-watch"
	AddressServer    Capability = "address-server"
	Login            Capability = "login"
	ThrowingListener Capability = "throwing-listener"
	ProcessorTime    Capability = "cpu-time"
	KeptArguments    Capability = "kept-arguments"
	AddressForms     Capability = "address-forms"
	Exiting          Capability = "exit"
)

// Capabilities are all that an adapter can declare to this version of nacos-tck.
var Capabilities = []Capability{
	Naming, Config, GRPC, HTTP, UDP, Batch, Persistent, Clusters, Selection, Picking, EmptyProtection, DiskCache, NamingFailover,
	CompareAndSwap, Snapshot, ConfigFailover, FuzzyWatching, AddressServer, Login, ThrowingListener, ProcessorTime, KeptArguments,
	AddressForms, Exiting,
}

// Op is the operation of a command.
type Op string

// The operations.
const (
	OpCreate         Op = "create"
	OpClose          Op = "close"
	OpRegister       Op = "register"
	OpBatchRegister  Op = "batchRegister"
	OpDeregister     Op = "deregister"
	OpSubscribe      Op = "subscribe"
	OpUnsubscribe    Op = "unsubscribe"
	OpInstances      Op = "instances"
	OpSelect         Op = "select"
	OpPick           Op = "pick"
	OpNamingFailover Op = "namingFailover"
	OpGet            Op = "get"
	OpPublish        Op = "publish"
	OpRemove         Op = "remove"
	OpListen         Op = "listen"
	OpUnlisten       Op = "unlisten"
	OpConfigFailover Op = "configFailover"
	OpFuzzyWatch     Op = "fuzzyWatch"
	OpCPUTime        Op = "cpuTime"
	OpPing           Op = "ping"
	OpExit           Op = "exit"
)

// Behaviour is what a listener does after it has written its event.
type Behaviour string

// The behaviours. An ordinary listener has none.
const (
	// Throws ends the callback with an exception.
	Throws Behaviour = "throw"
	// Calls runs Command.Call, and then writes a message of TypeReturned.
	Calls Behaviour = "call"
)

// Command is a line that nacos-tck writes. Each operation uses some of the fields.
type Command struct {
	ID     int    `json:"id"`
	Op     Op     `json:"op"`
	Client string `json:"client,omitempty"`

	// Kind is Naming or Config.
	Kind             Capability `json:"kind,omitempty"`
	Servers          []string   `json:"servers,omitempty"`
	AddressServer    string     `json:"addressServer,omitempty"`
	ContextPath      string     `json:"contextPath,omitempty"`
	Namespace        string     `json:"namespace,omitempty"`
	Username         string     `json:"username,omitempty"`
	Password         string     `json:"password,omitempty"`
	CacheDir         string     `json:"cacheDir,omitempty"`
	EmptyProtection  *bool      `json:"emptyProtection,omitempty"`
	LoadCacheAtStart *bool      `json:"loadCacheAtStart,omitempty"`

	Group     string     `json:"group,omitempty"`
	Service   string     `json:"service,omitempty"`
	Clusters  []string   `json:"clusters,omitempty"`
	Instance  *Instance  `json:"instance,omitempty"`
	Instances []Instance `json:"instances,omitempty"`
	Subscribe *bool      `json:"subscribe,omitempty"`
	Count     int        `json:"count,omitempty"`
	// Arguments names the objects that the adapter gives to the library. A later command with that name reuses them.
	Arguments string `json:"arguments,omitempty"`

	DataID  string `json:"dataId,omitempty"`
	Content string `json:"content,omitempty"`
	Type    string `json:"type,omitempty"`
	CasMD5  string `json:"casMd5,omitempty"`

	Listener  string    `json:"listener,omitempty"`
	Behaviour Behaviour `json:"behaviour,omitempty"`
	// Call is the command that a listener with the behaviour Calls runs.
	Call    *Command `json:"call,omitempty"`
	Pattern string   `json:"pattern,omitempty"`

	// ClientsOpen says that the application has not closed its clients before OpExit.
	ClientsOpen bool `json:"clientsOpen,omitempty"`
}

// Instance is an instance of a service as the library takes and returns it.
type Instance struct {
	IP        string            `json:"ip"`
	Port      int               `json:"port"`
	Cluster   string            `json:"cluster"`
	Weight    float64           `json:"weight"`
	Healthy   bool              `json:"healthy"`
	Enabled   bool              `json:"enabled"`
	Ephemeral bool              `json:"ephemeral"`
	Metadata  map[string]string `json:"metadata,omitempty"`
}

// Address returns "ip:port".
func (i Instance) Address() string { return net.JoinHostPort(i.IP, strconv.Itoa(i.Port)) }

// Type is the type of a message.
type Type string

// The types of messages.
const (
	// TypeHello is the first message.
	TypeHello Type = "hello"
	// TypeAnswer ends a command.
	TypeAnswer Type = "answer"
	// TypeEvent says that the library has called a listener.
	TypeEvent Type = "event"
	// TypeReturned says that the call of a listener with the behaviour Calls has returned.
	TypeReturned Type = "returned"
)

// Message is a line that an adapter writes, after Marker.
type Message struct {
	Type Type `json:"type"`
	Hello

	// ID is that of the command that is answered.
	ID          int    `json:"id,omitempty"`
	Error       string `json:"error,omitempty"`
	Code        int    `json:"code,omitempty"`
	Unsupported bool   `json:"unsupported,omitempty"`

	Listener  string     `json:"listener,omitempty"`
	Instances []Instance `json:"instances,omitempty"`
	// Content is empty for a configuration that does not exist.
	Content string `json:"content,omitempty"`
	// Counts says how often OpPick chose each Instance.Address.
	Counts map[string]int `json:"counts,omitempty"`
	// Name is the service or data id that a fuzzy watch reports, and Deleted whether it is gone.
	Name    string `json:"name,omitempty"`
	Deleted bool   `json:"deleted,omitempty"`
	// Millis answers OpCPUTime.
	Millis float64 `json:"millis,omitempty"`
}

// Hello describes the library of an adapter.
type Hello struct {
	Protocol     int          `json:"protocol,omitempty"`
	SDK          string       `json:"sdk,omitempty"`
	Version      string       `json:"version,omitempty"`
	Capabilities []Capability `json:"capabilities,omitempty"`
}

// Has reports whether the adapter has declared a capability.
func (h Hello) Has(c Capability) bool { return slices.Contains(h.Capabilities, c) }

package behaviour

// Mutation gives a server bugs for which no other decision exists. It is empty on all release lines.
type Mutation struct {
	// Changes of requests before the server reads them, and of responses before it sends them. Source: only mutants have them.
	Rewrites []Rewrite
	// Locks with owners outlive their connections. Source: only mutants have it.
	KeepsLocks bool
	// The defect of a background job. Source: only mutants have it.
	Job JobFault
	// The data that a member leaves out of its Raft snapshots. Source: only mutants have it.
	SnapshotOmits StoredData
	// The data that a member keeps although the snapshot of the leader no longer has it. Source: only mutants have it.
	SnapshotKeepsRemoved StoredData
}

// StoredData is a kind of data in the Raft snapshots of a cluster.
type StoredData string

// The kinds of data that a snapshot can get wrong.
const (
	StoredNamespaces          StoredData = "namespaces"
	StoredSwitches            StoredData = "switches"
	StoredServices            StoredData = "services"
	StoredPersistentInstances StoredData = "persistent-instances"
	StoredInstanceMetadata    StoredData = "instance-metadata"
	StoredConfigs             StoredData = "configs"
	StoredGrayReleases        StoredData = "config-grays"
	StoredConfigHistory       StoredData = "config-history"
	StoredCapacities          StoredData = "config-capacities"
	StoredUsers               StoredData = "users"
	StoredRoles               StoredData = "roles"
	StoredPermissions         StoredData = "permissions"
)

// Rewrite replaces text in HTTP messages or in unary gRPC calls. The text of an HTTP message is that of HTTP/1.1, with headers and
// body. The text of a gRPC message is its payload type, a space and its JSON.
type Rewrite struct {
	// When is a regular expression that the request must contain.
	When string
	// InResponse selects the response. Otherwise the request is changed.
	InResponse bool
	// InServerRequest selects the requests that the server sends over gRPC, in place of those of clients.
	InServerRequest bool
	// Old is a regular expression. New replaces all its matches, and can refer to its groups as ${1}.
	Old, New string
}

// JobFault is a defect of one background job.
type JobFault struct {
	Job    Job
	Defect JobDefect
}

// Job is work that a server does in the background.
type Job string

// The jobs that can have a defect.
const (
	BeatCheck        Job = "beat-check"
	HealthCheck      Job = "health-check"
	ClientCleaner    Job = "client-cleaner"
	ServiceCleaner   Job = "service-cleaner"
	MetadataCleaner  Job = "metadata-cleaner"
	ServicePush      Job = "push"
	ConfigDump       Job = "dump"
	ConfigNotifier   Job = "notifier"
	LongPollNotifier Job = "long-poll-notifier"
)

// JobDefect is what a job does wrong.
type JobDefect string

// A job that ignores a part of its key takes only the first of the items that differ in that part.
const (
	DoesNotRun       JobDefect = "does-not-run"
	RunsAfterRestart JobDefect = "runs-after-restart" // a cleaner takes all data that the server has loaded for expired
	IgnoresNamespace JobDefect = "ignores-namespace"
	IgnoresGroup     JobDefect = "ignores-group"
	IgnoresCluster   JobDefect = "ignores-cluster"
)

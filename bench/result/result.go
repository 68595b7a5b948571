// Package result has the result of a load test, as programs and people read it.
//
// Result files are an interface for other programs: properties are added, and keep their names and meaning. Times since the start
// and other long times are in seconds, latencies in milliseconds, and rates per second.
package result

import (
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Schema is the version of the format. It grows when a program that reads the files must change.
const Schema = 1

// Run is the result of a load test.
type Run struct {
	Schema      int          `json:"schema"`
	Tool        reports.Tool `json:"tool"`
	Scenario    Scenario     `json:"scenario"`
	Load        Load         `json:"load"`
	Target      Target       `json:"target"`
	Environment Environment  `json:"environment"`
	// Command repeats the test.
	Command string `json:"command,omitempty"`
	// Commit is that of the server, in results of a history.
	Commit string    `json:"commit,omitempty"`
	Start  time.Time `json:"start"`
	// Stop says why the run ended before its time. It is absent from complete runs.
	Stop *Stop `json:"stop,omitempty"`
	// Verdict is the result of the audit: whether the figures describe the server.
	Verdict Verdict `json:"verdict"`
	// Thresholds are absent if the test had none.
	Thresholds []Threshold `json:"thresholds,omitempty"`
	// Total has the requests of all operations.
	Total Operation `json:"total"`
	// Operations are in the order of the scenario.
	Operations []Operation `json:"operations"`
	Generator  Generator   `json:"generator"`
	// Reconnections is how often clients lost their gRPC connection and opened it again.
	Reconnections int64 `json:"reconnections,omitempty"`
	// Unanswered is the number of requests over HTTP that were sent again, because the server closed their connection without an answer.
	Unanswered int64 `json:"unanswered,omitempty"`
	// ReadBack has the writes beside the load that were read back. It is absent if the operations need none, and from older results.
	ReadBack []ReadBack `json:"readBack,omitempty"`
	// Pushes is the number of messages that the server sent over gRPC without a request, such as changes of services.
	Pushes int64 `json:"pushes,omitempty"`
	// Work is absent from older results.
	Work Work `json:"work,omitempty"`
	// Server is absent when the tool cannot measure the process of the server.
	Server  *Server  `json:"server,omitempty"`
	Seconds []Second `json:"seconds"`
	// Drift is present for runs of ten minutes or more.
	Drift *Drift `json:"drift,omitempty"`
	// Steps are the rates that were tried to find the highest one that the server keeps up with.
	Steps []Step `json:"steps,omitempty"`
	// Capacity is only present in the result of a search for the largest fleet, which has no operations and no seconds.
	Capacity *Capacity `json:"capacity,omitempty"`
	// Problems are other things to know, such as a file that could not be written or requests that the server does not support.
	Problems []string `json:"problems,omitempty"`
	// Cleanup is absent if the test has left nothing on the server.
	Cleanup *reports.Cleanup `json:"cleanup,omitempty"`
}

// Scenario names what was tested.
type Scenario struct {
	Name        string `json:"name"`
	Description string `json:"description"`
	// Content is equal for scenarios that send the same requests at the same Load. Older results do not have it.
	Content string `json:"content,omitempty"`
	// Published are figures of others for a similar load.
	Published []string `json:"published,omitempty"`
}

// Load is the load that was asked for.
type Load struct {
	Seed uint64 `json:"seed"`
	// Duration is the planned length in seconds.
	Duration float64 `json:"duration"`
	// Rate is the planned rate at the start. It is absent when workers send one request after the other.
	Rate float64 `json:"rate,omitempty"`
	// RampTo is the planned rate at the end, absent for a constant rate.
	RampTo float64 `json:"rampTo,omitempty"`
	// Workers is the largest number of requests that wait for an answer.
	Workers int `json:"workers"`
	// Services and Instances are the number of services, and of instances in each.
	Services  int `json:"services"`
	Instances int `json:"instances"`
	// Connections is the number of gRPC connections, absent when it is that of the instances in a service.
	Connections int `json:"connections,omitempty"`
	// PerClient is true if Instances is the number of instances of each connection, in services that it draws. Without
	// instances, Services is the number of configurations.
	PerClient bool `json:"perClient,omitempty"`
	// API is the version of the HTTP API, absent when none was asked for.
	API string `json:"api,omitempty"`
	// Nodes is the number of nodes that were started or named, absent for a single server. With OneNode, only the first had clients.
	Nodes   int  `json:"nodes,omitempty"`
	OneNode bool `json:"oneNode,omitempty"`
	// Fleet describes the applications of a search for the capacity.
	Fleet string `json:"fleet,omitempty"`
	// Part is present when the load generator sent only a part of the requests.
	Part Part `json:"part,omitzero"`
}

// Part is one of several equal parts of a load, with an index from 0.
type Part struct {
	Index int `json:"index"`
	Of    int `json:"of"`
}

// Target is the server under load.
type Target struct {
	Name      string            `json:"name"`
	Version   string            `json:"version"`
	Line      string            `json:"line"`
	Addresses map[string]string `json:"addresses,omitempty"`
	// Own reports whether the tool started the server, so that nothing else used it.
	Own bool `json:"own"`
	// Reference reports whether the target is the built-in reference server, in separate processes.
	Reference bool `json:"reference,omitempty"`
}

// Kind says in words what the target is. Only results of the same kind are comparable.
func (t Target) Kind() string {
	switch {
	case !t.Own:
		return "a running server (--target)"
	case t.Reference, strings.HasPrefix(t.Name, "reference server"): // results up to 0.6.0 have only the name
		return "the built-in reference server"
	}
	return "a server that nacos-tck starts (--process, --dist or --image)"
}

// Environment is the machine of the load generator. Absolute figures are comparable only between equal environments.
type Environment struct {
	OS     string `json:"os"`
	Arch   string `json:"arch"`
	Kernel string `json:"kernel,omitempty"`
	CPU    string `json:"cpu,omitempty"`
	CPUs   int    `json:"cpus"`
	Go     string `json:"go"`
	// Sidecars names the other containers in the pod of the load generator, such as the proxy of a service mesh.
	Sidecars string `json:"sidecars,omitempty"`
}

// Stop is the reason for an early end.
type Stop struct {
	Cause   Cause  `json:"cause"`
	Message string `json:"message"`
}

// Cause is the kind of an early end.
type Cause string

// Causes of an early end.
const (
	Interrupted Cause = "interrupted" // by the user
	TargetLost  Cause = "target-lost" // the server no longer answered
)

// Verdict is the result of the audit: whether the figures describe the server, and if not, why.
type Verdict struct {
	Value   Value    `json:"value"`
	Reasons []string `json:"reasons"`
}

// Value is the outcome of the audit of a run.
type Value string

// Outcomes of the audit.
const (
	Valid          Value = "valid"             // the server kept up with the plan
	GeneratorLimit Value = "generator-limited" // the load generator was too slow or disturbed: the figures describe it
	TargetLimit    Value = "target-limited"    // the server was slower than the plan: the rate is what it can do
	Unstable       Value = "unstable"          // the figures changed during the run
	NotExercised   Value = "not-exercised"     // too few requests succeeded, or had an effect, to say anything
)

// Operation has the figures of an operation, or of all.
type Operation struct {
	Name string `json:"name"`
	Counts
	// Planned is the number of requests that were due.
	Planned int64 `json:"planned"`
	// Rate is the number of successful requests per second.
	Rate float64 `json:"rate"`
	// Response is measured from the planned time of a request, as a client sees it whose requests do not wait for each other.
	Response Latency `json:"response"`
	// Service is measured from the moment when the request was sent.
	Service Latency `json:"service"`
	// Sent and Received are the mean sizes of a successful request and of its answer in bytes, over HTTP without the headers of the
	// answer.
	Sent     float64 `json:"sent"`
	Received float64 `json:"received"`
	// Errors counts failed requests by their error.
	Errors map[string]int64 `json:"errors,omitempty"`
}

// Counts count requests by their result.
type Counts struct {
	OK int64 `json:"ok"`
	// Failed requests got no answer, an error, or a wrong answer.
	Failed int64 `json:"failed"`
	// Dropped requests were not sent, because too many others were waiting for an answer.
	Dropped int64 `json:"dropped"`
}

// Add adds other counts.
func (c *Counts) Add(other Counts) {
	c.OK += other.OK
	c.Failed += other.Failed
	c.Dropped += other.Dropped
}

// Due returns the number of all requests.
func (c *Counts) Due() int64 { return c.OK + c.Failed + c.Dropped }

// Latency has percentiles of successful requests in milliseconds. A percentile is absent when there are too few requests for it.
type Latency struct {
	Mean float64 `json:"mean"`
	P50  float64 `json:"p50,omitempty"`
	P90  float64 `json:"p90,omitempty"`
	P99  float64 `json:"p99,omitempty"`
	P999 float64 `json:"p999,omitempty"`
	Max  float64 `json:"max"`
}

// Generator is what the load generator needed itself.
type Generator struct {
	// CPU is the CPU time per request in microseconds.
	CPU float64 `json:"cpu"`
	// CPUShare is the fraction of all processors that it used, from 0 to 1.
	CPUShare float64 `json:"cpuShare"`
	// OthersShare is the fraction that other programs of its machine used, including a server there that is not measured.
	OthersShare float64 `json:"othersShare"`
	// Lateness is how late requests were released for reasons within the generator.
	Lateness Latency `json:"lateness"`
	// Pause is the longest pause for garbage collection in milliseconds.
	Pause float64 `json:"pause"`
	// Scheduling is the 99th percentile of the times that its goroutines waited for a processor, in milliseconds.
	Scheduling float64 `json:"scheduling,omitempty"`
	// Null is absent when workers send one request after the other.
	Null *Null `json:"null,omitempty"`
	// Allocations is the number of objects that it allocated per request.
	Allocations float64 `json:"allocations,omitempty"`
	// Waiting is the mean number of requests that waited for an answer.
	Waiting float64 `json:"waiting"`
}

// Null is a short test before the run, at its highest rate, of a target that answers at once.
type Null struct {
	Counts
	Response Latency `json:"response"`
}

// Server is what the server needed.
type Server struct {
	// Source is where the figures come from: process, container or metrics.
	Source string `json:"source,omitempty"`
	// Remote is true unless the server is known to share the processors of the load generator.
	Remote bool `json:"remote,omitempty"`
	// CPU is the CPU time per request in microseconds.
	CPU float64 `json:"cpu"`
	// CPUShare is the fraction of all processors that it used, from 0 to 1. It is 0 for a remote server.
	CPUShare float64 `json:"cpuShare"`
	// Memory is its memory at the end, in bytes.
	Memory int64 `json:"memory"`
	// MemoryPerConnection is the growth of its memory since before the preparation, divided by Connections: the clients with a gRPC
	// connection or a long poll. It includes their instances and subscriptions. Both are absent for fewer than 500.
	MemoryPerConnection int64 `json:"memoryPerConnection,omitempty"`
	Connections         int64 `json:"connections,omitempty"`
}

// Drift has changes per hour: of memory in bytes, and of the median latency from the send in milliseconds.
type Drift struct {
	ServerMemory    float64 `json:"serverMemory"`
	GeneratorMemory float64 `json:"generatorMemory"`
	Latency         float64 `json:"latency"`
}

// Second is what happened within an interval: about a second, or several in a test of more than ten minutes.
type Second struct {
	// Start and End are in seconds since the start of the run.
	Start float64 `json:"start"`
	End   float64 `json:"end"`
	Counts
	// Operations are in the order of the run's operations.
	Operations []Counts `json:"operations"`
	Response   Latency  `json:"response"`
	Service    Latency  `json:"service"`
	// Percentiles are in the order of the run's operations. Older results do not have them.
	Percentiles []Percentiles `json:"percentiles,omitempty"`
	// GeneratorCPU and ServerCPU are CPU times per request in microseconds, absent if they are not known.
	GeneratorCPU float64 `json:"generatorCpu,omitempty"`
	ServerCPU    float64 `json:"serverCpu,omitempty"`
	// GeneratorMemory and ServerMemory are in bytes, absent if they are not known.
	GeneratorMemory int64 `json:"generatorMemory,omitempty"`
	ServerMemory    int64 `json:"serverMemory,omitempty"`
}

// Percentiles are latencies of an operation from the send, however few requests succeeded. They are absent if none did.
type Percentiles struct {
	Median float64 `json:"median,omitempty"`
	// Tail is the 99th percentile.
	Tail float64 `json:"tail,omitempty"`
}

// Step is a short test with one rate.
type Step struct {
	// Rate is the planned rate, Achieved that of successful requests.
	Rate     float64 `json:"rate"`
	Achieved float64 `json:"achieved"`
	Verdict  Value   `json:"verdict"`
	Response Latency `json:"response"`
}

// Package agent is the part of nacos-tck that runs in a pod: it causes faults there, or runs a command and sends its results back.
//
// A session is one "kubectl exec". Both directions carry one JSON value a line. All tasks end when the input of the session ends or
// falls silent, so a fault does not outlast the run that has asked for it.
package agent

import (
	"net/netip"
	"time"
)

// Protocol changes when an older agent would misunderstand a request.
const Protocol = 1

const (
	// heartbeat is the time between two empty requests.
	heartbeat = 3 * time.Second
	// Lease is how long tasks go on without any request.
	Lease = 30 * time.Second
)

// request starts a task, gives it input, or asks it to end. An empty one says that the run goes on.
type request struct {
	ID    int    `json:"id,omitempty"`
	Task  *Task  `json:"task,omitempty"`
	Input string `json:"input,omitempty"`
	Stop  bool   `json:"stop,omitempty"`
}

// Task has one of its fields.
type Task struct {
	Command *Command `json:"command,omitempty"`
	Filter  *Filter  `json:"filter,omitempty"`
	Signal  *Signal  `json:"signal,omitempty"`
}

// Command runs nacos-tck in an empty directory. At the end, all files below OutputDir come back.
type Command struct {
	Args []string `json:"args"`
	// Env has further environment variables, as NAME=value.
	Env []string `json:"env,omitempty"`
	// Files are written first, by their path in that directory.
	Files map[string][]byte `json:"files,omitempty"`
}

// OutputDir is the directory for the results of a Command.
const OutputDir = "nacos-tck-results"

// Filter drops packets between the pod and its peers.
type Filter struct {
	Peers []netip.Addr `json:"peers"`
	// OneWay spares the packets that arrive.
	OneWay bool `json:"oneWay,omitempty"`
	// Port, if not 0, limits the filter to TCP from and to that port.
	Port int `json:"port,omitempty"`
	// Share of the packets are dropped, or those above Rate bytes per second and link. Without both, all are.
	Share float64 `json:"share,omitempty"`
	Rate  int     `json:"rate,omitempty"`
}

// Signal acts on all processes of a container of the same node.
type Signal struct {
	// Container is its id, without the name of the runtime.
	Container string `json:"container"`
	Action    Action `json:"action"`
}

// Action is what a Signal does.
type Action string

const (
	Kill      Action = "kill"      // SIGKILL
	Terminate Action = "terminate" // SIGTERM
	Pause     Action = "pause"     // SIGSTOP, and SIGCONT when the task ends
)

// Event is a message of the agent. The first of a session has only Protocol.
type Event struct {
	Protocol int `json:"protocol,omitempty"`
	ID       int `json:"id,omitempty"`
	// InPlace says that a fault has begun.
	InPlace bool `json:"inPlace,omitempty"`
	// Stdout and Stderr are lines of a command.
	Stdout string `json:"stdout,omitempty"`
	Stderr string `json:"stderr,omitempty"`
	Chunk  *Chunk `json:"chunk,omitempty"`
	// Result is the last event of a task.
	Result *Result `json:"result,omitempty"`
}

// Result is how a task has ended.
type Result struct {
	Error string `json:"error,omitempty"`
	// Exit is the exit code of a Command.
	Exit int `json:"exit,omitempty"`
	// Dropped counts the packets of a Filter.
	Dropped uint64 `json:"dropped,omitempty"`
	// Ends is true if a paused container has ended meanwhile, or has been told to.
	Ends bool `json:"ends,omitempty"`
}

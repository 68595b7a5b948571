// Package meter reads the CPU time and the memory of a server: from its process, its container, or its Prometheus metrics.
package meter

import (
	"context"
	"time"
)

// Usage is what a server has used until a moment.
type Usage struct {
	// CPU counts from any fixed moment: only differences have a meaning.
	CPU time.Duration
	// Memory is in bytes.
	Memory int64
	// Quota is only known for a process.
	Quota Quota
}

// Meter measures one server. It is not safe for concurrent use.
type Meter struct {
	// Source is where the figures come from: "process", "container" or "metrics".
	Source string
	// Remote is true unless the server is known to share the processors of this machine.
	Remote bool
	Read   func(context.Context) (Usage, error)
	// Processes returns the ids of the measured processes. It is nil for other sources.
	Processes func() []int
}

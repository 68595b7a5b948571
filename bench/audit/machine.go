package audit

import (
	"fmt"
	"time"
)

// Machine describes the load generator and its machine during a load test, or during a step of a search for the capacity.
type Machine struct {
	// Stall is the longest time by which a timer of the load generator was late.
	Stall time.Duration
	// Generator, Server and Others are fractions of the processors of the machine. Others includes a server that is not measured.
	Generator, Server, Others float64
	// HasServer is true if the server runs on this machine, and KnowsServer if its share is known too.
	HasServer, KnowsServer bool
	// GeneratorThrottled and ServerThrottled are the fractions of the time in which each had used up a CPU quota. A quota for both
	// counts for the load generator.
	GeneratorThrottled, ServerThrottled float64
}

// Subject names the measured figure of a test.
type Subject int

// The subjects of tests.
const (
	// Latencies are milliseconds, which other programs change long before the machine is full.
	Latencies Subject = iota
	// Capacity depends on waits of seconds, and on all the processors that the server could have had.
	Capacity
)

// Disturbance says why a bad figure may not be the fault of the server, or returns "".
func (m Machine) Disturbance(subject Subject) string {
	const (
		longestStall = time.Second // a third of the shortest limit of a promise
		busy         = 0.85
		noticeable   = 0.2
		mostly       = 0.5
	)
	isBusy := m.Generator+m.Server+m.Others >= busy

	// The load generator comes first, because it disturbs a server on any machine. Each later branch needs the earlier branches to be false.
	switch {
	case m.Stall > longestStall:
		return fmt.Sprintf("the load generator was held up for %.1f s", m.Stall.Seconds())
	case m.GeneratorThrottled > mostly:
		return "the load generator had used up its CPU quota"
	case m.Generator > maxCPUShare:
		return fmt.Sprintf("the load generator used %s of all processors", percent(m.Generator))
	case !m.HasServer:
		return ""
	case m.ServerThrottled > noticeable: // the server got all the time that it may have
		return ""
	case !m.KnowsServer && isBusy:
		return "the machine that the server shares with the load generator was busy: to tell the server from other programs, add --server-pid"
	case !m.KnowsServer:
		return ""
	case subject == Latencies && m.Others > maxOthersShare:
		return fmt.Sprintf("other programs used %s of all processors", percent(m.Others))
	case subject == Capacity && isBusy && m.Generator+m.Others > noticeable:
		return fmt.Sprintf("the machine was busy, and the load generator and other programs took %s of it from the server", percent(m.Generator+m.Others))
	}
	return ""
}

package client

import "time"

// In virtual time a request takes no time, and timers fire exactly when they are due. A step of a scenario would often happen at
// the same instant as a timer of the server, or as the effect of the step before, and the scheduler would decide their order.
// The functions of this file give each step a separate instant. In real time they change nothing that can be measured.

// yield lets everything finish that happens at this instant.
func (s *Session) yield() { s.yieldFor(time.Nanosecond) }

// stagger separates the steps of a part of a scenario from those of the parts that run in parallel.
func (s *Session) stagger(part int) { s.yieldFor(time.Duration(part) * 37 * time.Nanosecond) }

func (s *Session) yieldFor(d time.Duration) {
	if s.rehearsal == nil {
		time.Sleep(d)
	}
}

// stretch makes a wait 10 µs per second longer, so that it ends after a timer of the server with the same start and length.
func stretch(d time.Duration) time.Duration { return d + d/100_000 }

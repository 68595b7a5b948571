package netswitch

import (
	"math/rand/v2"
	"slices"
	"time"
)

// Rule is a fault of the packets from one host to another. The rules of a link add up.
type Rule struct {
	// From and To are indexes of hosts.
	From, To int
	// Port, unless 0, selects the TCP and UDP packets from or to this port.
	Port int
	// Loss is the share of packets that are lost, from 0 to 1.
	Loss  float64
	Delay time.Duration
	// Rate, unless 0, is the limit in bytes per second.
	Rate int
}

// Counters count the packets that rules have affected.
type Counters struct{ Dropped, Delayed int }

// Add applies rules until remove is called.
func (s *Switch) Add(rules ...Rule) (remove func() Counters) {
	var added []*activeRule
	for _, rule := range rules {
		r := &activeRule{Rule: rule, random: rand.New(rand.NewPCG(s.seed, s.rules.Add(1)))}
		added = append(added, r)
		l := s.links[r.From][r.To]
		l.mu.Lock()
		l.rules = append(l.rules, r)
		l.mu.Unlock()
	}
	return func() (sum Counters) {
		for _, r := range added {
			l := s.links[r.From][r.To]
			l.mu.Lock()
			l.rules = slices.DeleteFunc(l.rules, func(other *activeRule) bool { return other == r })
			l.mu.Unlock()
			sum.Dropped += r.Dropped
			sum.Delayed += r.Delayed
		}
		return sum
	}
}

// activeRule is guarded by the lock of its link.
type activeRule struct {
	Rule
	Counters
	random    *rand.Rand
	busyUntil time.Time // when the last packet has passed at Rate
}

// maxBacklog is the buffer of a throttled link: packets that would wait longer for their turn are lost.
const maxBacklog = time.Second

// apply returns when a packet that arrives at some time goes on, unless it is lost.
func (r *activeRule) apply(f frame, arrival time.Time) (due time.Time, lost bool) {
	if r.Port != 0 && !f.hasPort(r.Port) {
		return arrival, false
	}
	backlog := max(0, r.busyUntil.Sub(arrival))
	if r.random.Float64() < r.Loss || backlog > maxBacklog {
		r.Dropped++
		return arrival, true
	}
	due = arrival
	if r.Rate > 0 {
		due = due.Add(backlog + time.Duration(len(f))*time.Second/time.Duration(r.Rate))
		r.busyUntil = due
	}
	if due = due.Add(r.Delay); due.After(arrival) {
		r.Delayed++
	}
	return due, false
}

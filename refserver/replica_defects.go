package refserver

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// The defects of mutants stand between the domains and Raft, which knows nothing of them. No release line has one.

// withDefects returns the domain to which the log of the cluster is applied.
func (s *Server) withDefects(d durable.Domain) durable.Domain {
	if configs, ok := d.(*config.Store); ok && !s.b.Cluster.NotifiesRemoteChanges {
		d = silentConfigs{configs}
	}
	if !s.b.Cluster.AppliesMissedWrites {
		d = recentOnly{d, s.clock.Now}
	}
	if b := s.b.Cluster; b.ApplyDelay > 0 || b.ApplyAgainAfter > 0 {
		d = delayed{d, s.clock, b.ApplyDelay, b.ApplyAgainAfter}
	}
	return d
}

// logWithDefects returns the log to which a domain writes.
func (s *Server) logWithDefects(log durable.SharedLog, d durable.Domain) durable.Log {
	if !s.b.Cluster.NeedsMajority {
		log = localFallback{log, d}
	}
	if _, ok := d.(*config.Store); ok && !s.b.Cluster.SharedCAS {
		return unlocked{log}
	}
	return log
}

// silentConfigs tells no listener of the writes of other members.
type silentConfigs struct{ *config.Store }

func (c silentConfigs) Apply(e durable.Entry) {
	c.Store.Apply(e)
	if e.Remote {
		c.DumpSilently()
	}
}

// delayed applies the writes of other members late, or twice.
type delayed struct {
	durable.Domain
	clock        *clock.Clock
	first, again time.Duration
}

func (d delayed) Apply(e durable.Entry) {
	apply := func() { d.Domain.Apply(e) }
	if e.Remote && d.first > 0 {
		d.clock.After(d.first, apply)
	} else {
		apply()
	}
	if e.Remote && d.again > 0 {
		d.clock.After(d.again, apply)
	}
}

// missedAfter is the age from which a write counts as missed.
const missedAfter = 2 * time.Second

// recentOnly ignores missed writes.
type recentOnly struct {
	durable.Domain
	now func() time.Time
}

func (d recentOnly) Apply(e durable.Entry) {
	if !e.Remote || d.now().Sub(e.Time) < missedAfter {
		d.Domain.Apply(e)
	}
}

// localFallback applies the writes that the cluster refuses to its own domain.
type localFallback struct {
	durable.SharedLog
	domain durable.Domain
}

func (l localFallback) Propose(e durable.Entry) error {
	if l.SharedLog.Propose(e) != nil {
		l.domain.Apply(e)
	}
	return nil
}

// unlocked hides the locks of the cluster.
type unlocked struct{ log durable.Log }

// Propose takes a moment, so that simultaneous writes overlap in virtual time too.
func (l unlocked) Propose(e durable.Entry) error {
	time.Sleep(20 * time.Millisecond)
	return l.log.Propose(e)
}

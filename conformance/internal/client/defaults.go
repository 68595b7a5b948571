package client

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WithoutDefaults returns a session that sends requests as they are written. It adds no header, and no parameter that the server needs.
func (s *Session) WithoutDefaults() *Session {
	plain := *s
	plain.omitsDefaults = true
	return &plain
}

// OnlyPlaced is WithoutDefaults for a scenario that is not about the place of the parameters. They go where the server reads them.
func (s *Session) OnlyPlaced() *Session {
	plain := s.WithoutDefaults()
	plain.isPlaced = true
	return plain
}

// WithoutInstanceDefaults returns a session that states no type, cluster or weight of an instance, even to a server that needs them.
func (s *Session) WithoutInstanceDefaults() *Session {
	plain := *s
	plain.omitsInstanceDefaults = true
	return &plain
}

// Complete returns a request with the headers and parameters that the session would add, for a scenario that then leaves something out.
func (s *Session) Complete(r api.Request) api.Request {
	if s.rehearsal != nil || s.omitsDefaults {
		return r
	}

	complete := s.target.CompleteInPlace(r)
	for _, name := range []string{"ephemeral", "clusterName", "weight"} {
		if s.omitsInstanceDefaults && !r.Query.Has(name) {
			complete = complete.Without(name)
		}
	}
	return complete
}

// withDefaults returns a request in the form that the run has found for its server.
func (s *Session) withDefaults(r api.Request) api.Request {
	if s.omitsDefaults && !s.isPlaced {
		return r
	}
	return s.target.Ways.Form.Place(s.Complete(r))
}

// adjusted gives a request what the server needs, whatever the session leaves out. No check is about the requests of a clean-up.
func (s *Session) adjusted(r api.Request) api.Request {
	return s.target.Ways.Form.OnlyAdjustments().Apply(r)
}

// Names of the requests of RecordDifferences.
const (
	RefusedRequest  = "refused"
	AcceptedRequest = "accepted"
)

// RecordDifferences records what the run has found out about the form of requests: both requests of each difference, and then the fact
// reports.EventRefusedForms. It returns false if the run has seen no request over HTTP work, and so knows nothing about their form.
func (s *Session) RecordDifferences() (isKnown bool) {
	if s.rehearsal != nil {
		return true
	}

	found := s.target.Ways
	for _, d := range found.Differences {
		now := time.Now()
		s.rec.Record(reports.KindRequest, RefusedRequest, now, now, d.Refused)
		s.rec.Record(reports.KindRequest, AcceptedRequest, now, now, d.Accepted)
	}
	s.rec.Fact(reports.EventRefusedForms, ways.Record(found).Differences)

	worksOverHTTP := func(w api.Way) bool { return w.Problem == "" && w.Name != api.GRPC.Name && w.Name != api.Implicit }
	return len(found.Differences) > 0 || slices.ContainsFunc(found.Tried, worksOverHTTP)
}

package client

import (
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WithoutDefaults returns a session that sends requests as they are written. It adds no header, and no parameter that the server needs.
func (s *Session) WithoutDefaults() *Session {
	plain := *s
	plain.omitsDefaults = true
	return &plain
}

// WithoutType returns a session that does not say that instances are ephemeral, even to a server that needs other defaults.
func (s *Session) WithoutType() *Session {
	plain := *s
	plain.omitsType = true
	return &plain
}

// Complete returns a request as the session would send it, for a scenario that then leaves something out.
func (s *Session) Complete(r api.Request) api.Request {
	if s.rehearsal != nil {
		return r
	}
	return s.withDefaults(r)
}

// withDefaults returns a request in the form that the run has found for its server.
func (s *Session) withDefaults(r api.Request) api.Request {
	if s.omitsDefaults {
		return r
	}

	complete := s.target.Complete(r)
	if s.omitsType && !r.Query.Has("ephemeral") {
		return complete.Without("ephemeral")
	}
	return complete
}

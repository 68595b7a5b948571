package client

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WithoutDefaults returns a session that adds no namespace or group to requests, even for a server that needs them.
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

// withDefaults completes a naming request for a target that lacks the defaults of Nacos. Official clients always name the namespace,
// the group and the type of an instance.
func (s *Session) withDefaults(r api.Request) api.Request {
	if s.target.DefaultNamespace == "" || s.omitsDefaults || !strings.Contains(r.Path, "/ns/") {
		return r
	}
	lacks := func(name string) bool { return !r.Query.Has(name) && !r.Form.Has(name) }
	if lacks("namespaceId") {
		r = r.With("namespaceId", s.target.DefaultNamespace)
	}
	if lacks("groupName") && !strings.Contains(r.Query.Get("serviceName"), "@@") {
		r = r.With("groupName", s.target.DefaultGroup)
	}
	if lacks("ephemeral") && !s.omitsType && strings.HasSuffix(r.Path, "/instance") {
		r = r.With("ephemeral", "true")
	}
	return r
}

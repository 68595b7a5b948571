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

// withDefaults adds the default namespace and group of the target, if it has them, to a naming request that names none.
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
	return r
}

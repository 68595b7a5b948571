package client

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WithoutDefaultNamespace returns a session that adds no namespace to requests, even for a server that needs one.
func (s *Session) WithoutDefaultNamespace() *Session {
	plain := *s
	plain.omitsNamespace = true
	return &plain
}

// withNamespace adds the default namespace of the target, if it has one, to a naming request without a namespace.
func (s *Session) withNamespace(r api.Request) api.Request {
	const name = "namespaceId"
	if s.target.DefaultNamespace == "" || s.omitsNamespace || !strings.Contains(r.Path, "/ns/") || r.Query.Has(name) || r.Form.Has(name) {
		return r
	}
	return r.With(name, s.target.DefaultNamespace)
}

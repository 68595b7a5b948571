package client

import (
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// NewNamespace returns a unique id for a namespace, which it records under the name.
func (s *Session) NewNamespace(name string) string {
	id := s.Name(name)
	s.RecordValue(name, id)
	return id
}

// CreateNamespace creates a namespace, and deletes it when the scenario has ended.
func (s *Session) CreateNamespace(step, id string) api.Answer {
	s.DeleteNamespaceAtEnd(id)
	return s.Send(step, s.API.CreateNamespace(id))
}

// DeleteNamespaceAtEnd deletes a namespace when the scenario has ended. Call it before the namespace is created.
func (s *Session) DeleteNamespaceAtEnd(id string) {
	_ = s.undoOnceAtEnd("namespace "+id, "delete a namespace of a test", s.API.DeleteNamespace(id)) // only a killed run would leave it
}

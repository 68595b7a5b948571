package api

import (
	"net/http"
	"net/url"
)

// Namespace is an entry in the list of namespaces. Before 3.0, the id of the default namespace is empty.
type Namespace struct {
	ID   string `json:"namespace"`
	Name string `json:"namespaceShowName"`
}

// CreateNamespace creates a namespace whose name is its id.
func (v *Version) CreateNamespace(id string) Request {
	return v.admin(http.MethodPost, v.routes.namespace, url.Values{"customNamespaceId": {id}, "namespaceId": {id}, "namespaceName": {id}})
}

// DeleteNamespace deletes a namespace, but not the data in it.
func (v *Version) DeleteNamespace(id string) Request {
	return v.admin(http.MethodDelete, v.routes.namespace, url.Values{"namespaceId": {id}})
}

// ListNamespaces reads all namespaces.
func (v *Version) ListNamespaces() Request { return v.get(v.routes.namespaces) }

// Namespaces returns the entries in a list of namespaces, nil for other answers.
func (a Answer) Namespaces() []Namespace { return dataOf[[]Namespace](a) }

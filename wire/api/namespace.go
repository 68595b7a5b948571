package api

import (
	"net/http"
	"net/url"
)

// Namespace is an entry in the list of namespaces. Before 3.0, the id of the default namespace is empty.
type Namespace struct {
	ID   string `json:"namespace"`
	Name string `json:"namespaceShowName"`
	// Configs is the number of configurations in it.
	Configs int `json:"configCount"`
}

// CreateNamespace creates a namespace whose name is its id.
func (v *Version) CreateNamespace(id string) Request {
	return v.admin(http.MethodPost, v.routes.namespace, url.Values{"customNamespaceId": {id}, "namespaceId": {id}, "namespaceName": {id}})
}

// RenameNamespace changes the name and the description of a namespace.
func (v *Version) RenameNamespace(id, name, description string) Request {
	q := url.Values{"namespaceId": {id}, "namespaceName": {name}, "namespaceDesc": {description}}
	if !v.HasCodes {
		q = url.Values{"namespace": {id}, "namespaceShowName": {name}, "namespaceDesc": {description}}
	}
	return v.admin(http.MethodPut, v.routes.namespace, q)
}

// GetNamespace reads one namespace with its description.
func (v *Version) GetNamespace(id string) Request {
	return v.admin(http.MethodGet, v.routes.namespace, url.Values{"namespaceId": {id}, "show": {"all"}})
}

// DeleteNamespace deletes a namespace, but not the data in it.
func (v *Version) DeleteNamespace(id string) Request {
	return v.admin(http.MethodDelete, v.routes.namespace, url.Values{"namespaceId": {id}}).of(NamespaceItem)
}

// ListNamespaces reads all namespaces.
func (v *Version) ListNamespaces() Request { return v.get(v.routes.namespaces) }

// Namespaces returns the entries in a list of namespaces, nil for other answers.
func (a Answer) Namespaces() []Namespace { return dataOf[[]Namespace](a) }

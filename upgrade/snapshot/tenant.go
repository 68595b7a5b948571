package snapshot

import (
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Before Nacos 3, the configurations of the default namespace have an empty tenant. A client that publishes with the namespace
// "public" makes a row of its own on older releases, which the console does not show. Nacos 3 moves both kinds of rows into one
// namespace, and does not start if two of them differ.

// TenantPublic is the namespace in the keys of these rows. No real namespace has such an id.
const TenantPublic = `the tenant "public"`

// RealNamespace returns the namespace with which the namespace of a key is read.
func RealNamespace(namespace string) string {
	if namespace == TenantPublic {
		return api.DefaultNamespace
	}
	return namespace
}

// InDefaultNamespace returns the key that a row with the tenant "public" has after its move.
func (k Key) InDefaultNamespace() Key {
	k.Namespace = RealNamespace(k.Namespace)
	return k
}

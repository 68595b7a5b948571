package snapshot

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Before Nacos 3, the configurations of the default namespace have an empty tenant. A client that publishes with the namespace
// "public" makes a row of its own on older releases, which the console does not show. Nacos 3 moves both kinds of rows into one
// namespace, and does not start if two of them differ.

// TenantPublic is the namespace in the keys of these rows. No real namespace has such an id.
const TenantPublic = `the tenant "public"`

// firstMappingPublic is the first release known to store a publication for the tenant "public" in the default namespace.
const firstMappingPublic = "2.3.0"

// realNamespace returns the namespace with which the namespace of a key is read.
func realNamespace(namespace string) string {
	if namespace == TenantPublic {
		return api.DefaultNamespace
	}
	return namespace
}

// isAlias reports whether the server would store a publication for another namespace in the default one, where it could replace one.
func (p *planner) isAlias(namespace string) bool {
	isSpecial := strings.EqualFold(namespace, "null") || strings.EqualFold(namespace, api.DefaultNamespace)
	return isSpecial && namespace != api.DefaultNamespace && release.Between(p.found.version(), firstMappingPublic, "3.0.0")
}

// inDefaultNamespace returns the key that a row with the tenant "public" has after its move.
func (k Key) inDefaultNamespace() Key {
	k.Namespace = realNamespace(k.Namespace)
	return k
}

// followMoves gives a row with the tenant "public" its successor in the default namespace, unless that name had another content.
func followMoves(old, now items) {
	for key, was := range old {
		if _, stays := now[key]; stays || key.Namespace != TenantPublic {
			continue
		}
		moved := key.inDefaultNamespace()
		successor, exists := now[moved]
		twin, hasTwin := old[moved]
		switch {
		case !exists:
		case !hasTwin:
			now[key] = successor
			delete(now, moved)
		case twin.attributes["content"] == was.attributes["content"]: // the twin is compared, with its own attributes
			now[key] = was
		}
	}
}

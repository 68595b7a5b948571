package snapshot

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/permission"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// How is how an item differs in the second snapshot.
type How string

const (
	Missing How = "missing"
	Changed How = "changed"
	New     How = "new"
)

// Kind is a kind of item.
type Kind string

const (
	Instance   Kind = "persistent instance"
	Config     Kind = "configuration"
	Beta       Kind = "beta"
	Namespace  Kind = "namespace"
	Settings   Kind = "service setting" // the threshold, metadata and selector of a service, unless all have their defaults
	Cluster    Kind = "cluster setting" // the same for the health check and metadata of a cluster with persistent instances
	Ephemeral  Kind = "ephemeral instance"
	Service    Kind = "service"
	User       Kind = "user"
	Role       Kind = "role"
	Permission Kind = "permission"
	Switch     Kind = "switch"
	Access     Kind = "anonymous request"

	// EphemeralSettings are the weight and metadata of an ephemeral instance, and whether it is enabled.
	EphemeralSettings Kind = "ephemeral instance setting"
)

// Kinds returns all kinds, the most important first.
func Kinds() []Kind {
	return []Kind{Instance, Config, Beta, Namespace, Settings, Cluster, Ephemeral, EphemeralSettings, Service, User, Role, Permission, Switch, Access}
}

// Count returns "1 switch" or "2 switches".
func (k Kind) Count(n int) string {
	switch {
	case n == 1:
		return "1 " + string(k)
	case k == Switch:
		return fmt.Sprint(n, " switches")
	}
	return fmt.Sprint(n, " ", k, "s")
}

// Part returns the part of a snapshot that has the items of the kind.
func (k Kind) Part() string {
	switch k {
	case Service, Settings, Cluster, Instance, Ephemeral, EphemeralSettings:
		return PartServices
	case Config:
		return PartConfigs
	case Switch:
		return PartSwitches
	}
	return string(k) + "s"
}

// Key identifies an item in the same way for all versions.
type Key struct {
	Kind      Kind   `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	// Name is group@@name for services and configurations.
	Name string `json:"name"`
	// Member is the instance or cluster of a service, the user of a role, or the resource and action of a permission.
	Member string `json:"member,omitempty"`
}

func (k Key) String() string {
	name := strings.TrimPrefix(k.Name, api.DefaultGroup+"@@")
	if k.Member != "" {
		name = k.Member + " of " + name
	}
	if k.Namespace != "" && k.Namespace != api.DefaultNamespace {
		name += " in " + k.Namespace
	}
	if k.Kind == Ephemeral || k.Kind == Settings {
		return string(k.Kind) + "s of " + name
	}
	return string(k.Kind) + " " + name
}

// Owner returns the service or configuration with which an item is read.
func (k Key) Owner() Key {
	if k.Kind.Part() == PartServices {
		return Key{Kind: Service, Namespace: k.Namespace, Name: k.Name}
	}
	return Key{Kind: Config, Namespace: k.Namespace, Name: k.Name}
}

// Whole returns the service of an instance, a cluster or a setting, and other items as they are.
func (k Key) Whole() Key {
	if k.Kind.Part() == PartServices {
		return k.Owner()
	}
	return k
}

// CompareKeys sorts the most important kind first.
func CompareKeys(a, b Key) int {
	if a.Kind != b.Kind {
		return slices.Index(Kinds(), a.Kind) - slices.Index(Kinds(), b.Kind)
	}
	return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name), strings.Compare(a.Member, b.Member))
}

// ServiceKey returns the key of a service, or of an item in it. member is empty for the service and its settings.
func ServiceKey(kind Kind, s seed.Service, member string) Key {
	return Key{Kind: kind, Namespace: NamespaceID(s.Namespace), Name: cmp.Or(s.Group, api.DefaultGroup) + "@@" + s.Name, Member: member}
}

// InstanceKey returns the key of a persistent instance.
func InstanceKey(s seed.Service, i seed.Instance) Key { return ServiceKey(Instance, s, memberOf(i)) }

// ClusterKey returns the key of the settings of the cluster that an instance is in.
func ClusterKey(s seed.Service, i seed.Instance) Key {
	return ServiceKey(Cluster, s, cmp.Or(i.Cluster, api.DefaultCluster))
}

// AddressOf returns the host and port of an instance.
func AddressOf(i seed.Instance) string { return net.JoinHostPort(i.IP, strconv.Itoa(i.Port)) }

// memberOf identifies an instance in its service.
func memberOf(i seed.Instance) string {
	if cluster := OmitDefault(i.Cluster, api.DefaultCluster); cluster != "" {
		return AddressOf(i) + " (" + cluster + ")"
	}
	return AddressOf(i)
}

// KeyOf returns the key of a configuration or beta.
func KeyOf(c seed.Config) Key {
	key := Key{Kind: Config, Namespace: NamespaceID(c.Namespace), Name: cmp.Or(c.Group, api.DefaultGroup) + "@@" + c.DataID}
	if c.Beta != "" {
		key.Kind = Beta
	}
	if c.TenantPublic {
		key.Namespace = TenantPublic
	}
	return key
}

// AccessKey returns the key of a request without a login, such as ReadConfigs.
func AccessKey(request string) Key { return Key{Kind: Access, Name: "to " + request} }

// RoleKey returns the key of a role of one user.
func RoleKey(r seed.Role) Key { return Key{Kind: Role, Name: r.User, Member: r.Role} }

// PermissionKey is the same for both spellings of the default namespace. What they grant is compared apart from it.
func PermissionKey(p seed.Permission) Key {
	p.Resource = permission.SpelledWithPublic(p.Resource)
	return LiteralKey(p)
}

// LiteralKey returns the key of a permission with its resource as it is spelled.
func LiteralKey(p seed.Permission) Key {
	return Key{Kind: Permission, Name: p.Role, Member: p.Action + " on " + p.Resource}
}

// KeyOfDisagreement returns the item on which nodes disagree.
func KeyOfDisagreement(d seed.Disagreement) Key {
	return Key{Kind: Kind(d.Kind), Namespace: d.Namespace, Name: d.Name, Member: d.Member}
}

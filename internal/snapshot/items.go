package snapshot

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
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

// part returns the part of a snapshot that has the items of the kind.
func (k Kind) part() string {
	switch k {
	case Service, Settings, Cluster, Instance, Ephemeral, EphemeralSettings:
		return partServices
	case Config:
		return partConfigs
	case Switch:
		return partSwitches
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

// owner returns the service or configuration with which an item is read.
func (k Key) owner() Key {
	if k.Kind.part() == partServices {
		return Key{Kind: Service, Namespace: k.Namespace, Name: k.Name}
	}
	return Key{Kind: Config, Namespace: k.Namespace, Name: k.Name}
}

// Whole returns the service of an instance, a cluster or a setting, and other items as they are.
func (k Key) Whole() Key {
	if k.Kind.part() == partServices {
		return k.owner()
	}
	return k
}

func compareKeys(a, b Key) int {
	if a.Kind != b.Kind {
		return slices.Index(Kinds(), a.Kind) - slices.Index(Kinds(), b.Kind)
	}
	return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name), strings.Compare(a.Member, b.Member))
}

// item is what is compared. It leaves out generated ids, and all that has its default.
type item struct {
	attributes attributes
	// count is 1, or the number of ephemeral instances.
	count int
	// expires is true for a service without instances, which servers remove by themselves.
	expires bool
	// isUnhealthy is for a persistent instance whose health a check decides. A health that is set by hand is an attribute.
	isUnhealthy bool
}

type attributes map[string]string

// The attributes, or beginnings of attributes, whose values can be secrets.
const (
	metadataPrefix = "metadata "
	checkPassword  = "password"
)

// set adds an attribute unless it has its default.
func (a *attributes) set(name, value, byDefault string) {
	if value == byDefault {
		return
	}
	if *a == nil {
		*a = attributes{}
	}
	(*a)[name] = value
}

func (a *attributes) setMetadata(metadata map[string]string) {
	for name, value := range metadata {
		a.set(metadataPrefix+name, "="+value, "")
	}
}

// healthy is an attribute of the instances whose health is set by hand.
const healthy = "healthy"

type items map[Key]item

func (all items) add(key Key, a attributes) { all[key] = item{attributes: a, count: 1} }

func (s Snapshot) items() items {
	all := items{}
	for _, n := range s.Namespaces {
		a := attributes{"name": n.Name}
		a.set("description", or(n.Description, ""), "")
		all.add(Key{Kind: Namespace, Name: n.ID}, a)
	}
	for _, service := range s.Services {
		all.addService(service)
	}
	for key, password := range s.checkPasswords {
		if cluster, isCompared := all[key]; isCompared {
			cluster.attributes[checkPassword] = password
		}
	}
	for _, c := range s.Configs {
		if c.Tag == "" { // no API lists these
			all.add(configKey(c), configAttributes(c))
		}
	}
	for _, u := range s.Users {
		all.add(Key{Kind: User, Name: u.Name}, nil) // see compareUsers
	}
	for _, r := range s.Roles {
		all.add(roleKey(r), nil)
	}
	for _, p := range s.Permissions {
		all.add(permissionKey(p), nil)
	}
	for _, w := range s.Switches {
		if known, found := findSwitch(switchKey(w)); found && canonical(w.Value) != known.byDefault {
			all.add(switchKey(w), attributes{"value": canonical(w.Value)})
		}
	}
	for name, result := range s.about().Anonymous {
		all.add(Key{Kind: Access, Name: "to " + name}, attributes{"result": result})
	}
	return all
}

func (all items) addService(s seed.Service) {
	isEmpty := len(s.Instances) == 0
	all[serviceKey(Service, s, "")] = item{count: 1, expires: isEmpty || s.Ephemeral}
	if a := settingsAttributes(s); len(a) > 0 {
		all[serviceKey(Settings, s, "")] = item{attributes: a, count: 1, expires: isEmpty}
	}
	ephemeral := s.EphemeralInstances
	if s.Ephemeral {
		ephemeral = countHealthy(s.Instances)
	}
	if ephemeral > 0 {
		all[serviceKey(Ephemeral, s, "")] = item{count: ephemeral}
	}
	if s.Ephemeral {
		return
	}
	for _, i := range s.Instances {
		it := item{attributes: instanceAttributes(i), count: 1}
		if isChecked(s, i) {
			it.isUnhealthy = !or(i.Healthy, true)
		} else {
			it.attributes.set(healthy, fmt.Sprint(or(i.Healthy, true)), "true")
		}
		all[instanceKey(s, i)] = it
	}
	for _, c := range s.Clusters {
		if a := clusterAttributes(c); len(a) > 0 && hasInstances(s, c) {
			all.add(serviceKey(Cluster, s, c.Name), a)
		}
	}
}

// isChecked reports whether a health check decides the health of a persistent instance.
func isChecked(s seed.Service, i seed.Instance) bool {
	return !slices.ContainsFunc(s.Clusters, func(c seed.Cluster) bool {
		return c.Name == cmp.Or(i.Cluster, api.DefaultCluster) && c.Checker.Type == "NONE"
	})
}

// hasInstances reports whether a cluster has any. Since 2.0, servers do not show the others.
func hasInstances(s seed.Service, c seed.Cluster) bool {
	return slices.ContainsFunc(s.Instances, func(i seed.Instance) bool { return cmp.Or(i.Cluster, api.DefaultCluster) == c.Name })
}

func serviceKey(kind Kind, s seed.Service, member string) Key {
	return Key{Kind: kind, Namespace: namespaceID(s.Namespace), Name: cmp.Or(s.Group, api.DefaultGroup) + "@@" + s.Name, Member: member}
}

func instanceKey(s seed.Service, i seed.Instance) Key { return serviceKey(Instance, s, memberOf(i)) }

func addressOf(i seed.Instance) string { return net.JoinHostPort(i.IP, strconv.Itoa(i.Port)) }

// memberOf identifies an instance in its service.
func memberOf(i seed.Instance) string {
	if cluster := omitDefault(i.Cluster, api.DefaultCluster); cluster != "" {
		return addressOf(i) + " (" + cluster + ")"
	}
	return addressOf(i)
}

// KeyOf returns the key of a configuration or beta.
func KeyOf(c seed.Config) Key { return configKey(c) }

func configKey(c seed.Config) Key {
	key := Key{Kind: Config, Namespace: namespaceID(c.Namespace), Name: cmp.Or(c.Group, api.DefaultGroup) + "@@" + c.DataID}
	if c.Beta != "" {
		key.Kind = Beta
	}
	if c.TenantPublic {
		key.Namespace = TenantPublic
	}
	return key
}

func roleKey(r seed.Role) Key { return Key{Kind: Role, Name: r.User, Member: r.Role} }

func instanceAttributes(i seed.Instance) (a attributes) {
	a.set("weight", fmt.Sprint(float32(or(i.Weight, 1))), "1") // 2.x keeps some weights with this precision
	a.set("enabled", fmt.Sprint(or(i.Enabled, true)), "true")
	a.setMetadata(i.Metadata)
	return a
}

func settingsAttributes(s seed.Service) (a attributes) {
	a.set("protectThreshold", fmt.Sprint(s.ProtectThreshold), "0")
	a.set("selector", or(s.Selector, seed.Selector{}).Expression, "")
	a.setMetadata(s.Metadata)
	return a
}

func clusterAttributes(c seed.Cluster) (a attributes) {
	a.set("checker", c.Checker.Type, "TCP")
	a.set("path", c.Checker.Path, "")
	a.set("headers", c.Checker.Headers, "")
	a.set("expectedCode", fmt.Sprint(or(c.Checker.ExpectedCode, 200)), "200")
	a.set("user", or(c.Checker.User, ""), "")
	a.set(checkPassword, Hash(or(c.Checker.Password, "")), Hash(""))
	a.set("command", or(c.Checker.Command, ""), "")
	if !or(c.UseInstancePort, true) {
		a.set("checkPort", fmt.Sprint(or(c.CheckPort, 80)), "")
	}
	a.setMetadata(c.Metadata)
	return a
}

func configAttributes(c seed.Config) (a attributes) {
	a.set("content", ContentHash(c), "")
	a.set(dataKey, dataKeyOf(c), "")
	a.set("addresses", c.Beta, "")
	a.set("appName", c.AppName, "")
	if c.Beta != "" {
		return a
	}
	a.set("type", cmp.Or(or(c.Type, ""), "text"), "text")
	a.set("desc", or(c.Desc, ""), "")
	a.set("use", or(c.Use, ""), "")
	a.set("effect", or(c.Effect, ""), "")
	a.set("schema", or(c.Schema, ""), "")
	a.set("tags", strings.TrimLeft(strings.Join(slices.Sorted(slices.Values(c.Tags)), ","), ","), "") // an empty tag marks nothing
	return a
}

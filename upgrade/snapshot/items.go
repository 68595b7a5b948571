package snapshot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

// Item is what is compared. It leaves out generated ids, and all that has its default.
type Item struct {
	Attributes Attributes
	// Count is 1, or the number of ephemeral instances.
	Count int
	// Expires is true for a service without instances, which servers remove by themselves.
	Expires bool
	// IsUnhealthy is for a persistent instance whose health a check decides. A health that is set by hand is an attribute.
	IsUnhealthy bool
}

// Attributes are the values of an item that differ from their defaults, by their names.
type Attributes map[string]string

// The attributes, or beginnings of attributes, whose values can be secrets.
const (
	MetadataPrefix         = "metadata "
	CheckPasswordAttribute = "password"
)

// set adds an attribute unless it has its default.
func (a *Attributes) set(name, value, byDefault string) {
	if value == byDefault {
		return
	}
	if *a == nil {
		*a = Attributes{}
	}
	(*a)[name] = value
}

func (a *Attributes) setMetadata(metadata map[string]string) {
	for name, value := range metadata {
		a.set(MetadataPrefix+name, "="+value, "")
	}
}

// HealthyAttribute is an attribute of the instances whose health is set by hand.
const HealthyAttribute = "healthy"

// Items is a snapshot in the form that is compared.
type Items map[Key]Item

func (all Items) add(key Key, a Attributes) { all[key] = Item{Attributes: a, Count: 1} }

// Items returns new items at each call, which the caller may change.
func (s Snapshot) Items() Items {
	all := Items{}
	for _, n := range s.Namespaces {
		a := Attributes{"name": n.Name}
		a.set("description", generic.Deref(n.Description, ""), "")
		all.add(Key{Kind: Namespace, Name: n.ID}, a)
	}
	for _, service := range s.Services {
		all.addService(service)
	}
	for key, password := range s.CheckPasswords {
		if cluster, isCompared := all[key]; isCompared {
			cluster.Attributes[CheckPasswordAttribute] = password
		}
	}
	for _, c := range s.Configs {
		if c.Tag == "" { // no API lists these
			all.add(KeyOf(c), configAttributes(c))
		}
	}
	for _, u := range s.Users {
		all.add(Key{Kind: User, Name: u.Name}, nil) // see compareUsers
	}
	for _, r := range s.Roles {
		all.add(RoleKey(r), nil)
	}
	for _, p := range s.Permissions {
		all.add(PermissionKey(p), nil)
	}
	for _, w := range s.Switches {
		if known, found := findSwitch(SwitchKey(w)); found && canonical(w.Value) != known.byDefault {
			all.add(SwitchKey(w), Attributes{"value": canonical(w.Value)})
		}
	}
	for name, result := range s.About().Anonymous {
		all.add(AccessKey(name), Attributes{"result": result})
	}
	return all
}

func (all Items) addService(s seed.Service) {
	isEmpty := len(s.Instances) == 0
	all[ServiceKey(Service, s, "")] = Item{Count: 1, Expires: isEmpty || s.Ephemeral}
	if a := SettingsAttributes(s); len(a) > 0 {
		all[ServiceKey(Settings, s, "")] = Item{Attributes: a, Count: 1, Expires: isEmpty}
	}
	ephemeral := s.EphemeralInstances
	if s.Ephemeral {
		ephemeral = CountHealthy(s.Instances)
	}
	if ephemeral > 0 {
		all[ServiceKey(Ephemeral, s, "")] = Item{Count: ephemeral}
	}
	if s.Ephemeral {
		return
	}
	for _, i := range s.Instances {
		it := Item{Attributes: InstanceAttributes(i), Count: 1}
		if isChecked(s, i) {
			it.IsUnhealthy = !generic.Deref(i.Healthy, true)
		} else {
			it.Attributes.set(HealthyAttribute, fmt.Sprint(generic.Deref(i.Healthy, true)), "true")
		}
		all[InstanceKey(s, i)] = it
	}
	for _, c := range s.Clusters {
		if a := ClusterAttributes(c); len(a) > 0 && hasInstances(s, c) {
			all.add(ServiceKey(Cluster, s, c.Name), a)
		}
	}
}

// InstanceAttributes returns the settings of an instance, without its health.
func InstanceAttributes(i seed.Instance) (a Attributes) {
	a.set("weight", fmt.Sprint(float32(generic.Deref(i.Weight, 1))), "1") // 2.x keeps some weights with this precision
	a.set("enabled", fmt.Sprint(generic.Deref(i.Enabled, true)), "true")
	a.setMetadata(i.Metadata)
	return a
}

// SettingsAttributes returns the threshold, the selector and the metadata of a service.
func SettingsAttributes(s seed.Service) (a Attributes) {
	a.set("protectThreshold", fmt.Sprint(s.ProtectThreshold), "0")
	a.set("selector", generic.Deref(s.Selector, seed.Selector{}).Expression, "")
	a.setMetadata(s.Metadata)
	return a
}

// ClusterAttributes returns the health check and the metadata of a cluster.
func ClusterAttributes(c seed.Cluster) (a Attributes) {
	a.set("checker", c.Checker.Type, "TCP")
	a.set("path", c.Checker.Path, "")
	a.set("headers", c.Checker.Headers, "")
	a.set("expectedCode", fmt.Sprint(generic.Deref(c.Checker.ExpectedCode, 200)), "200")
	a.set("user", generic.Deref(c.Checker.User, ""), "")
	a.set(CheckPasswordAttribute, Hash(generic.Deref(c.Checker.Password, "")), Hash(""))
	a.set("command", generic.Deref(c.Checker.Command, ""), "")
	if !generic.Deref(c.UseInstancePort, true) {
		a.set("checkPort", fmt.Sprint(generic.Deref(c.CheckPort, 80)), "")
	}
	a.setMetadata(c.Metadata)
	return a
}

func configAttributes(c seed.Config) (a Attributes) {
	a.set("content", ContentHash(c), "")
	a.set(DataKeyAttribute, DataKeyOf(c), "")
	a.set("addresses", c.Beta, "")
	a.set("appName", c.AppName, "")
	if c.Beta != "" {
		return a
	}
	a.set("type", cmp.Or(generic.Deref(c.Type, ""), "text"), "text")
	a.set("desc", generic.Deref(c.Desc, ""), "")
	a.set("use", generic.Deref(c.Use, ""), "")
	a.set("effect", generic.Deref(c.Effect, ""), "")
	a.set("schema", generic.Deref(c.Schema, ""), "")
	a.set("tags", strings.TrimLeft(strings.Join(slices.Sorted(slices.Values(c.Tags)), ","), ","), "") // an empty tag marks nothing
	return a
}

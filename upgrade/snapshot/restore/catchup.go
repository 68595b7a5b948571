package restore

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A catch-up compares three states of each item: in the snapshot, on the server, and at the last copy. It changes or deletes an item
// only if the server still has it as that copy left it.

// copiedKinds are the durable kinds, in the order in which a catch-up deletes them.
var copiedKinds = []snapshot.Kind{
	snapshot.Beta, snapshot.Config, snapshot.Cluster, snapshot.Settings, snapshot.Instance,
	snapshot.Permission, snapshot.Role, snapshot.User, snapshot.Namespace, snapshot.Switch,
}

// The kinds of conflicts.
const (
	changedOnBothSides = "it has also changed on the server"
	neverEqual         = "no earlier restore from this machine has found it equal, so either side may be the newer one"
	deletedOnServer    = "it was deleted on the server; a restore without --catch-up creates it again"
	deletedAndChanged  = "the snapshot no longer has it, but it has changed on the server"
)

// keepDeletions keeps a catch-up from creating a copied item again.
func (p *planner) keepDeletions() {
	for key := range p.copied {
		// Servers remove an empty service by themselves, with its settings.
		hasExpired := isSetting(key) && p.present[key.Owner()].Count == 0
		if p.missing[key] && !hasExpired {
			p.leaveAlone(key, deletedOnServer)
		}
	}
}

// catchUp plans a write that gives an item the values of the snapshot. It returns nil unless only the snapshot has changed the item.
func (p *planner) catchUp(key snapshot.Key, write api.Request) *Step {
	if p.copied == nil || !p.changed[key] || key.Kind == snapshot.EphemeralSettings {
		return nil
	}

	was, is := p.wanted[key], p.present[key]
	switch last, wasCopied := p.copied[key]; {
	case !wasCopied:
		p.conflicts[key] = neverEqual
		return nil
	case last.Source == fingerprint(was): // only the server has changed it
		return nil
	case last.Target != fingerprint(is):
		p.conflicts[key] = changedOnBothSides
		return nil
	}

	return p.replace(key, was.Attributes, is.Attributes, write)
}

// replace plans a write that gives an item with the attributes is the attributes was.
func (p *planner) replace(key snapshot.Key, was, is snapshot.Attributes, write api.Request) *Step {
	names := generic.SortedSet(slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is)))
	names = slices.DeleteFunc(names, func(name string) bool { return was[name] == is[name] })
	step := p.change(key, names, is, write)
	step.replaces = true

	return step
}

// removals returns the steps that would delete the items of the server, or give them their defaults.
func (p *planner) removals(s snapshot.Snapshot) map[snapshot.Key]Step {
	all := map[snapshot.Key]Step{}
	for _, n := range p.found.Namespaces {
		all[snapshot.Key{Kind: snapshot.Namespace, Name: n.ID}] = Step{write: p.API.DeleteNamespace(n.ID)}
	}
	for _, w := range p.found.Switches {
		key := snapshot.SwitchKey(w)
		all[key] = Step{write: p.API.SetSwitch(w.Entry, snapshot.DefaultOfSwitch(key)).With("debug", "false")}
	}

	for key, c := range p.configs {
		id := api.Config{Namespace: p.Tenant(key.Namespace), Group: c.Group, DataID: c.DataID}
		switch {
		case c.TenantPublic: // newer releases would delete the configuration in the default namespace
		case c.Beta != "":
			all[key] = Step{write: p.API.DeleteBeta(id)}
		default:
			all[key] = Step{write: p.API.DeleteConfig(id)}
		}
	}

	wanted := s.ServicesByKey()
	for key, service := range p.services {
		p.addServiceRemovals(all, service, wanted[key])
	}
	p.addAccountRemovals(all)

	return all
}

// addServiceRemovals leaves the settings of a service or a cluster that the snapshot lacks altogether: the old servers remove those by
// themselves when the last client has moved.
func (p *planner) addServiceRemovals(all map[snapshot.Key]Step, s, wanted seed.Service) {
	id := snapshot.IDOfService(s)
	for _, i := range s.Instances {
		all[snapshot.InstanceKey(s, i)] = Step{write: p.API.Deregister(instanceOf(id, i))}
	}

	if len(wanted.Instances) > 0 {
		all[snapshot.ServiceKey(snapshot.Settings, s, "")] = Step{write: p.API.UpdateService(id, settingsOf(seed.Service{Ephemeral: s.Ephemeral}))}
	}
	for _, c := range s.Clusters {
		if slices.ContainsFunc(wanted.Instances, func(i seed.Instance) bool { return cmp.Or(i.Cluster, api.DefaultCluster) == c.Name }) {
			all[snapshot.ServiceKey(snapshot.Cluster, s, c.Name)] = Step{write: p.updateCluster(id, defaultCluster(c.Name))}
		}
	}
}

func (p *planner) addAccountRemovals(all map[snapshot.Key]Step) {
	const ofAdministrator = "a restore deletes no administrator: do that in the database"

	for _, u := range p.found.Users {
		all[snapshot.Key{Kind: snapshot.User, Name: u.Name}] = Step{write: p.API.DeleteAccount(api.User, url.Values{"username": {u.Name}})}
	}
	for _, r := range p.found.Roles {
		all[snapshot.RoleKey(r)] = Step{write: p.API.DeleteAccount(api.Role, url.Values{"role": {r.Role}, "username": {r.User}})}
		if r.Role == seed.AdministratorRole {
			all[snapshot.RoleKey(r)] = Step{Obstacle: ofAdministrator}
			all[snapshot.Key{Kind: snapshot.User, Name: r.User}] = Step{Obstacle: ofAdministrator}
		}
	}
	for _, each := range p.found.Permissions {
		id := url.Values{"role": {each.Role}, "resource": {each.Resource}, "action": {each.Action}}
		all[snapshot.PermissionKey(each)] = Step{write: p.API.DeleteAccount(api.Permission, id), guard: guard{key: snapshot.LiteralKey(each)}}
	}
}

// clearRemovedFields names the fields of a publication that the snapshot no longer has. Servers keep the old value of a parameter that
// is absent.
func (p *planner) clearRemovedFields(step *Step) {
	if !step.replaces || step.Kind != snapshot.Config {
		return
	}

	for _, name := range step.Fields {
		parameter := strings.Replace(name, "tags", p.tagsParameter(), 1)
		if !step.write.Form.Has(parameter) && name != snapshot.DataKeyAttribute {
			step.write.Form.Set(parameter, "")
		}
	}
}

// ConflictingItems is Conflicts without the reasons, which advise the user of a restore.
func (r *Plan) ConflictingItems() (names []string) {
	for _, key := range slices.SortedFunc(maps.Keys(cmp.Or(r.left, r).conflicts), snapshot.CompareKeys) {
		names = append(names, key.String())
	}

	return names
}

// Conflicts names the items that a catch-up leaves as they are on the server, although the snapshot has another state.
func (r *Plan) Conflicts() (lines []string) {
	conflicts := cmp.Or(r.left, r).conflicts
	for _, key := range slices.SortedFunc(maps.Keys(conflicts), snapshot.CompareKeys) {
		lines = append(lines, key.String()+": "+conflicts[key])
	}

	return lines
}

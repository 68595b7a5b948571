package restore

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"net/url"
	"strconv"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Step creates an item that a server lacks, or puts back fields that it has lost.
type Step struct {
	snapshot.Key
	// Obstacle says why the item cannot be created. Remark is what to know about one that can.
	Obstacle, Remark string
	// Without is what the created item loses, and why: "its password, because …".
	Without string
	// Fields are those that an update puts back. A step without them creates the item.
	Fields []string

	// then, if it has a path, follows the write.
	write, then api.Request
	guard       guard
	// A step that replaces values is of a catch-up or of a backup. Only a catch-up deletes items.
	replaces, deletes bool
	// dependents are the items that must be deleted before this item.
	dependents []snapshot.Key
}

func (s Step) verb() string {
	switch {
	case s.deletes:
		return "delete"
	case s.Fields != nil:
		return "update"
	}
	return "create"
}

// planner finds the steps from the state of a server to that of a snapshot, each after those that it needs.
type planner struct {
	*client.Client
	// In 1.x a service can have instances of both kinds. v2 can create one of either kind.
	is1x, hasV2 bool
	// hasBasicConfigs is true if the server stores only the content, the type and perhaps the description of a configuration.
	hasBasicConfigs bool
	// lacksPasswords is true for a snapshot that was taken without contents.
	lacksPasswords bool
	mayUpdate      bool
	onlyHealth     bool
	// missing and changed are the losses on which all nodes agree. created has what an earlier round of this restore has written.
	missing, changed, created map[snapshot.Key]bool
	// disputed has what each node shows of the persistent instances on which they disagree.
	disputed map[snapshot.Key][]snapshot.Attributes
	// wanted has the items of the snapshot.
	wanted snapshot.Items
	// found is the state of the server. The other fields have its items, and the attributes that it does not show.
	found    snapshot.Snapshot
	present  snapshot.Items
	services map[snapshot.Key]seed.Service
	configs  map[snapshot.Key]seed.Config
	hidden   map[string]string

	// copied is nil unless the restore catches up. conflicts says why it leaves some items alone.
	copied    map[snapshot.Key]copiedItem
	conflicts map[snapshot.Key]string
	healthy   Choice
	// undone is nil unless the snapshot is a backup.
	undone replacements

	steps []Step
	// updatable has the items for which there would be a step with mayUpdate.
	updatable map[snapshot.Key]bool
	// refused has the configurations that cannot be created.
	refused map[snapshot.Key]bool
	// omitted describes what is left out although nothing is lost with it.
	omitted []string
}

// add plans a write if the item is missing, and returns its step for further details.
func (p *planner) add(key snapshot.Key, write api.Request) *Step {
	if !p.missing[key] {
		return &Step{}
	}
	p.steps = append(p.steps, Step{Key: key, write: write, guard: guard{key: key}})
	return &p.steps[len(p.steps)-1]
}

// addOrUpdate is add for an item that the same request also updates.
func (p *planner) addOrUpdate(key snapshot.Key, write api.Request) *Step {
	if step := p.update(key, p.wanted[key].Attributes, p.present[key].Attributes, write); step != nil {
		return step
	}
	return p.add(key, write)
}

func (p *planner) plan(s snapshot.Snapshot) {
	p.lacksPasswords = s.Seed.Snapshot != nil && !s.About().Contents
	p.present = p.found.Items()
	p.services = p.found.ServicesByKey()
	p.configs = p.found.ConfigsByKey()
	p.hidden = p.found.HiddenAttributes()
	p.refused = map[snapshot.Key]bool{}
	p.updatable = map[snapshot.Key]bool{}
	p.conflicts = map[snapshot.Key]string{}
	p.keepDeletions()
	if p.undone != nil {
		p.chooseSaved(s)
	}

	for _, n := range s.Namespaces {
		key := snapshot.Key{Kind: snapshot.Namespace, Name: n.ID}
		description := generic.Deref(n.Description, "")
		p.add(key, p.API.CreateNamespace(n.ID).With("namespaceName", n.Name).With("namespaceDesc", description))
		p.update(key, p.wanted[key].Attributes, p.present[key].Attributes, p.API.RenameNamespace(n.ID, n.Name, description))
	}
	for _, service := range s.Services {
		p.service(service)
	}
	p.allConfigs(s.Configs)
	p.accounts(s)
	for _, w := range s.Switches {
		step := p.addOrUpdate(snapshot.SwitchKey(w), p.API.SetSwitch(w.Entry, w.Value).With("debug", "false"))
		step.Remark = w.Value + ", for the whole server"
	}
}

func (p *planner) service(s seed.Service) {
	id := api.Service{Namespace: snapshot.NamespaceID(s.Namespace), Group: cmp.Or(s.Group, api.DefaultGroup), Name: s.Name}
	first := len(p.steps)
	p.settings(id, s)
	for _, i := range s.Instances {
		if !s.Ephemeral {
			p.instance(id, s, i)
		}
	}
	p.ephemeralSettings(id, s)
	for _, c := range s.Clusters {
		step := p.addOrUpdate(snapshot.ServiceKey(snapshot.Cluster, s, c.Name), p.updateCluster(id, c))
		if c.Checker.Type == "MYSQL" && c.Checker.Password == nil && p.lacksPasswords {
			step.Without = "the password of its check, which only a snapshot with --contents has"
			if step.guard.seen.Attributes[snapshot.CheckPasswordAttribute] != "" {
				step.Obstacle = "the write would erase " + step.Without
			}
		}
	}
	if s.EphemeralInstances > 0 && !p.is1x {
		for i := first; i < len(p.steps); i++ {
			p.steps[i].Obstacle = "the service also had ephemeral instances, and since 2.0 it cannot have both: move one kind to another service"
		}
	}
}

// settingsOf returns the parameters that create or update a service.
func settingsOf(s seed.Service) map[string]string {
	settings := map[string]string{
		"protectThreshold": fmt.Sprint(s.ProtectThreshold), "metadata": metadataJSON(s.Metadata, nil),
		"ephemeral": strconv.FormatBool(s.Ephemeral),
	}
	if s.Selector != nil {
		settings["selector"] = client.ToJSON(map[string]string{"type": s.Selector.Type, "expression": s.Selector.Expression})
	}
	return settings
}

// settings creates a service of the right kind, because since 2.0 it refuses instances of the other.
func (p *planner) settings(id api.Service, s seed.Service) {
	key := snapshot.ServiceKey(snapshot.Settings, s, "")
	settings := settingsOf(s)
	if _, exists := p.present[key.Owner()]; exists {
		p.addOrUpdate(key, p.API.UpdateService(id, settings))
		return
	}
	step := p.add(key, p.API.CreateService(id, settings))
	switch {
	case !s.Ephemeral || p.is1x || p.IsV3():
	case p.hasV2: // v1 creates only persistent services
		step.write = api.V2.CreateService(id, settings)
	default:
		step.Obstacle = "this version cannot create an ephemeral service: repeat this when its clients have registered"
	}
	if s.Ephemeral || len(s.Instances) == 0 {
		step.Remark = "servers remove a service that stays without instances, so repeat this when its clients have registered"
	}
}

func (p *planner) updateCluster(id api.Service, c seed.Cluster) api.Request {
	checks := api.HealthChecks{Checker: checkerJSON(c.Checker)}
	if !generic.Deref(c.UseInstancePort, true) {
		checks.Port = generic.Deref(c.CheckPort, 80)
	}

	write := p.API.UpdateCluster(id, c.Name, checks).With("metadata", metadataJSON(c.Metadata, nil))
	if !p.IsV3() { // this route has no parameter for the group
		write = write.With("serviceName", id.Grouped()).Without("groupName")
	}
	if c.Checker.Password != nil || c.Checker.Headers != "" { // servers and gateways log the query
		write = write.InForm()
	}

	return write
}

func instanceOf(s api.Service, i seed.Instance) api.Instance {
	return api.Instance{Service: s, IP: i.IP, Port: i.Port, Params: map[string]string{
		"ephemeral": "false", "clusterName": cmp.Or(i.Cluster, api.DefaultCluster), "metadata": metadataJSON(i.Metadata, i.Nulls),
		"weight":  strconv.FormatFloat(generic.Deref(i.Weight, 1), 'f', -1, 64),
		"enabled": strconv.FormatBool(generic.Deref(i.Enabled, true)), "healthy": strconv.FormatBool(generic.Deref(i.Healthy, true)),
	}}
}

func checkerJSON(c seed.Checker) string {
	switch c.Type {
	case "HTTP":
		code := generic.Deref(c.ExpectedCode, 200)
		return client.ToJSON(map[string]any{"type": c.Type, "path": c.Path, "headers": c.Headers, "expectedResponseCode": code})
	case "MYSQL":
		return client.ToJSON(map[string]any{"type": c.Type, "user": c.User, "pwd": c.Password, "cmd": c.Command})
	}
	return client.ToJSON(map[string]any{"type": c.Type})
}

func metadataJSON(metadata map[string]string, nulls []string) string {
	all := map[string]any{}
	for name, value := range metadata {
		all[name] = value
	}
	for _, name := range nulls {
		all[name] = nil
	}
	return client.ToJSON(all)
}

func (p *planner) accounts(s snapshot.Snapshot) {
	for _, u := range s.Users {
		write := p.API.CreateAccount(api.User, url.Values{"username": {u.Name}}, cmp.Or(u.Password, rand.Text()))
		step := p.add(snapshot.Key{Kind: snapshot.User, Name: u.Name}, write)
		switch {
		case u.Password != "":
		case u.PasswordHash != "": // the password is not lost: one of the statements puts it back
			step.Remark = "with a random password, because no API sets a hash"
		default:
			step.Without = "its password, which only a snapshot with --contents has: it gets a random password"
		}
	}
	for _, r := range s.Roles {
		step := p.add(snapshot.RoleKey(r), p.API.CreateAccount(api.Role, url.Values{"role": {r.Role}, "username": {r.User}}, ""))
		if r.Role == seed.AdministratorRole {
			step.Obstacle = "no API gives this role: with an external database, add the row to the table roles"
		}
	}
	p.permissions(s)
}

package snapshot

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Step creates an item that a server lacks.
type Step struct {
	Key
	// Obstacle says why the item cannot be created. Remark is what to know about one that can.
	Obstacle, Remark string

	write api.Request
	// check, if it has a path, reads the item again just before the write, which would replace it.
	check api.Request
}

// planner finds the steps from the state of a server to that of a snapshot, each after those that it needs.
type planner struct {
	*client
	// In 1.x a service can have instances of both kinds. v2 can create one of either kind.
	is1x, hasV2 bool
	missing     map[Key]bool
	// found is the state of the server, and present has its items.
	found   Snapshot
	present items
	steps   []Step
	// refused has the configurations that cannot be created.
	refused map[Key]bool
	// omitted describes what is left out although nothing is lost with it.
	omitted []string
}

// add plans a write if the item is missing, and returns its step for further details.
func (p *planner) add(key Key, write api.Request) *Step {
	if !p.missing[key] {
		return &Step{}
	}
	p.steps = append(p.steps, Step{Key: key, write: write})
	return &p.steps[len(p.steps)-1]
}

func (p *planner) plan(s Snapshot) {
	p.refused = map[Key]bool{}
	for _, n := range s.Namespaces {
		p.add(Key{Kind: Namespace, Name: n.ID}, p.version.CreateNamespace(n.ID).
			With("namespaceName", n.Name).With("namespaceDesc", or(n.Description, "")))
	}
	for _, service := range s.Services {
		p.service(service)
	}
	for _, isBeta := range []bool{false, true} {
		for _, c := range s.Configs {
			if c.Tag == "" && (c.Beta != "") == isBeta {
				p.config(c)
			}
		}
	}
	p.accounts(s)
	for _, w := range s.Switches {
		step := p.add(switchKey(w), p.version.SetSwitch(w.Entry, w.Value).With("debug", "false"))
		step.Remark = w.Value + ", for the whole server"
	}
}

func (p *planner) service(s seed.Service) {
	id := api.Service{Namespace: namespaceID(s.Namespace), Group: cmp.Or(s.Group, api.DefaultGroup), Name: s.Name}
	first := len(p.steps)
	p.settings(id, s)
	for _, i := range s.Instances {
		if !s.Ephemeral {
			p.add(instanceKey(s, i), p.version.Register(instanceOf(id, i)))
		}
	}
	for _, c := range s.Clusters {
		checks := api.HealthChecks{Checker: checkerJSON(c.Checker)}
		if !or(c.UseInstancePort, true) {
			checks.Port = or(c.CheckPort, 80)
		}
		write := p.version.UpdateCluster(id, c.Name, checks).With("metadata", metadataJSON(c.Metadata, nil))
		if !p.isV3() {
			write = write.With("serviceName", id.Grouped()).Without("groupName") // this route has no parameter for the group
		}
		p.add(serviceKey(Cluster, s, c.Name), write)
	}
	if s.EphemeralInstances > 0 && !p.is1x {
		for i := first; i < len(p.steps); i++ {
			p.steps[i].Obstacle = "the service also had ephemeral instances, and since 2.0 it cannot have both: move one kind to another service"
		}
	}
}

// settings creates a service of the right kind, because since 2.0 it refuses instances of the other.
func (p *planner) settings(id api.Service, s seed.Service) {
	key := serviceKey(Settings, s, "")
	settings := map[string]string{
		"protectThreshold": fmt.Sprint(s.ProtectThreshold), "metadata": metadataJSON(s.Metadata, nil),
		"ephemeral": strconv.FormatBool(s.Ephemeral),
	}
	if s.Selector != nil {
		settings["selector"] = toJSON(map[string]string{"type": s.Selector.Type, "expression": s.Selector.Expression})
	}
	switch _, exists := p.present[key.owner()]; {
	case exists:
		p.add(key, p.version.UpdateService(id, settings))
	case !s.Ephemeral || p.is1x || p.isV3():
		p.add(key, p.version.CreateService(id, settings))
	case p.hasV2: // v1 creates only persistent services
		p.add(key, api.V2.CreateService(id, settings))
	default:
		p.add(key, api.Request{}).Obstacle = "this version cannot create an ephemeral service: repeat this when its clients have registered"
	}
}

func instanceOf(s api.Service, i seed.Instance) api.Instance {
	return api.Instance{Service: s, IP: i.IP, Port: i.Port, Params: map[string]string{
		"ephemeral": "false", "clusterName": cmp.Or(i.Cluster, api.DefaultCluster), "metadata": metadataJSON(i.Metadata, i.Nulls),
		"weight":  strconv.FormatFloat(or(i.Weight, 1), 'f', -1, 64),
		"enabled": strconv.FormatBool(or(i.Enabled, true)), "healthy": strconv.FormatBool(or(i.Healthy, true)),
	}}
}

func checkerJSON(c seed.Checker) string {
	switch c.Type {
	case "HTTP":
		return toJSON(map[string]any{"type": c.Type, "path": c.Path, "headers": c.Headers, "expectedResponseCode": or(c.ExpectedCode, 200)})
	case "MYSQL":
		return toJSON(map[string]any{"type": c.Type, "user": c.User, "pwd": c.Password, "cmd": c.Command})
	}
	return toJSON(map[string]any{"type": c.Type})
}

func metadataJSON(metadata map[string]string, nulls []string) string {
	all := map[string]any{}
	for name, value := range metadata {
		all[name] = value
	}
	for _, name := range nulls {
		all[name] = nil
	}
	return toJSON(all)
}

func toJSON(value any) string {
	text, _ := json.Marshal(value) // strings and numbers always encode
	return string(text)
}

func (p *planner) config(c seed.Config) {
	id := api.Config{Namespace: p.tenant(c.Namespace), Group: c.Group, DataID: c.DataID}
	write := p.version.PublishConfig(id, c.Content)
	tags := "config_tags"
	if p.isV3() {
		tags = "configTags"
	}
	for name, value := range configSettings(c, tags) {
		write.Form.Set(name, value)
	}
	check := p.details(id)
	if c.Beta != "" {
		write.Header = map[string]string{"betaIps": c.Beta}
		check = p.version.GetBeta(id)
	}
	if !p.missing[configKey(c)] {
		p.lostDataKey(c)
		return
	}
	step := p.add(configKey(c), write)
	step.check = check
	p.dataKey(step, c, id)
	if c.ContentHash != "" {
		step.Obstacle = "the snapshot has only the hash of its content: take it with --contents"
	}
	if c.Beta == "" {
		p.refused[step.Key] = step.Obstacle != ""
	} else if step.Obstacle == "" && p.refused[step.owner()] { // no list of the server would show such a beta
		step.Obstacle = "its configuration cannot be created"
	}
}

// configSettings returns the parameters of a publication that are not empty. tags is the name of the one for the tags.
func configSettings(c seed.Config, tags string) map[string]string {
	settings := map[string]string{
		"type": or(c.Type, ""), "appName": c.AppName, tags: strings.Join(c.Tags, ","),
		"desc": or(c.Desc, ""), "use": or(c.Use, ""), "effect": or(c.Effect, ""), "schema": or(c.Schema, ""),
	}
	maps.DeleteFunc(settings, func(_, value string) bool { return value == "" })
	return settings
}

func (p *planner) accounts(s Snapshot) {
	for _, u := range s.Users {
		write := p.version.CreateAccount(api.User, url.Values{"username": {u.Name}}, cmp.Or(u.Password, rand.Text()))
		if step := p.add(Key{Kind: User, Name: u.Name}, write); u.Password == "" {
			step.Remark = "with a random password, because no API sets a hash: give it a new one"
		}
	}
	for _, r := range s.Roles {
		step := p.add(roleKey(r), p.version.CreateAccount(api.Role, url.Values{"role": {r.Role}, "username": {r.User}}, ""))
		if r.Role == administratorRole {
			step.Obstacle = "no API gives this role: add the row to the table roles"
		}
	}
	p.permissions(s)
}

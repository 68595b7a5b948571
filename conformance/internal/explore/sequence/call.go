package sequence

import (
	"archive/zip"
	"cmp"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Namespace is the namespace for the value "named". It is the same in all runs, because Nacos keeps a row with the capacity of each.
const Namespace = client.ConfigNamespace

// Ports are those of instances. The Java hashes of two addresses with these ports differ by 840, so in a cluster of up to eight nodes
// one node is responsible for both.
var Ports = [2]int{31040, 31103}

// HighestPort is the port of the address "highest-port".
const HighestPort = 65535

// Names keep the data of one attempt apart from all other data of a server.
type Names struct {
	// Unique ends the name of each service, group of services, configuration, new namespace, account and lock.
	Unique string
	// IPs are the loopback addresses of instances.
	IPs [2]string
	// HighestPortIP goes with HighestPort. With one of IPs, another node of a cluster would be responsible for that address.
	HighestPortIP string
	// Password is that of new users.
	Password string
}

// Call is a step with the names of one attempt.
type Call struct {
	Step
	Names
	// ConfigID is the id of Config on the server, for operations with NeedsID.
	ConfigID string
}

// Request returns the request of the step, false if the step has none.
func (c Call) Request() (api.Request, bool) {
	build := c.Operation().request
	if build == nil {
		return api.Request{Feature: c.Version().Client}, false
	}
	return c.spell(build(c.Version(), c)), true
}

// spell writes a request in another way in which clients send it.
func (c Call) spell(r api.Request) api.Request {
	if r.Payload != nil {
		return r
	}
	if c.With[namespace] == "empty" {
		r = withEmptyNamespace(r)
	}
	switch {
	case c.With[spelling] == "grouped" && c.Version() == api.V1 && r.Query.Has("serviceName"):
		return r.With("serviceName", c.service().Grouped()).Without("groupName")
	case c.With[spelling] == "form" && (r.Method == http.MethodPost || r.Method == http.MethodPut):
		return r.InForm()
	case c.With[spelling] == "ungrouped" && r.Query.Get("serviceName") == c.service().Grouped():
		return r.With("serviceName", c.service().Name).With("groupName", cmp.Or(c.service().Group, api.DefaultGroup))
	case c.With[spelling] == "beat-only" && r.Query.Has("beat"): // the JSON of the beat names the cluster too
		return r.Without("clusterName")
	case c.With[spelling] == "app":
		return r.With("app", "unknown")
	case c.With[spelling] == "capitals":
		return withCapitalBooleans(r)
	}
	return r
}

// withCapitalBooleans writes True and False as the Python client does. It leaves the type of an instance alone, so that the clean-up
// finds the instance on any server.
func withCapitalBooleans(r api.Request) api.Request {
	for _, name := range []string{healthy, enabled, healthyOnly} {
		if capital := map[string]string{"true": "True", "false": "False"}[r.Query.Get(name)]; capital != "" {
			r = r.With(name, capital)
		}
	}
	return r
}

func withEmptyNamespace(r api.Request) api.Request {
	const listened = "Listening-Configs"
	name := "namespaceId"
	if strings.HasPrefix(r.Path, "/v1/cs/") {
		name = "tenant"
	}
	switch {
	case r.Form.Has(listened): // the Python client sends an empty fourth field
		r.Form.Set(listened, strings.ReplaceAll(r.Form.Get(listened), "\x01", "\x02\x01"))
	case r.Form != nil:
		r.Form.Set(name, "")
	default:
		return r.With(name, "")
	}
	return r
}

// Undo returns the requests that remove what the step may create, also on a server that carries it out wrongly. admin is the version
// of the API for administrators. The last request must be sent first.
func (c Call) Undo(admin *api.Version) (requests []api.Request) {
	op := c.Operation()
	switch {
	case op.Area == Naming && op.takes(service):
		requests = append(requests, admin.DeleteService(c.service()))
		if op.IsWrite && op.takes(address) && (c.Version() != api.GRPC || c.IsPersistent()) {
			requests = append(requests, admin.Deregister(c.address()))
		}
	case op.ChangesConfig():
		return c.undoConfig(admin)
	case op.Area == Namespaces && op.IsWrite:
		requests = append(requests, admin.DeleteNamespace(c.name("namespace")))
	case op.Area == Accounts && op.IsWrite:
		requests = append(requests, admin.DeleteAccount(c.account()))
	}
	return requests
}

func (c Call) undoConfig(admin *api.Version) (requests []api.Request) {
	deleting := admin
	if c.Version() == api.V1 { // it needs no administrator
		deleting = api.V1
	}
	config := c.Written()
	namespaces := []string{config.Namespace}
	if config.Namespace == api.DefaultNamespace { // some routes take it for the namespace with the empty id, and others do not
		namespaces = append(namespaces, "")
	}
	for _, config.Namespace = range namespaces {
		requests = append(requests, deleting.DeleteConfig(config))
		if c.Operation().takes(betaIP) {
			requests = append(requests, admin.DeleteBeta(config))
		}
	}
	return requests
}

// Updated returns the instances for which the steps may store operational metadata, each as an ephemeral one without data.
func (q Sequence) Updated(names Names) (instances []api.Instance) {
	if !slices.ContainsFunc(q, func(s Step) bool { return slices.Contains(operatorWrites, s.Do) }) {
		return nil
	}
	add := func(i api.Instance) {
		if !slices.ContainsFunc(instances, func(other api.Instance) bool { return reflect.DeepEqual(i, other) }) {
			instances = append(instances, i)
		}
	}
	for _, s := range q {
		if !s.Operation().IsWrite || !s.Operation().takes(address) || slices.Contains(pools()[cluster].invalid, s.With[cluster]) {
			continue
		}
		c := Call{Step: s, Names: names}
		i := c.address()
		i.Params = map[string]string{"clusterName": c.cluster()}
		add(i)
		if s.Do == registerBatch {
			for _, neighbour := range c.neighbours() {
				neighbour.Params = map[string]string{"clusterName": cmp.Or(neighbour.Params["clusterName"], api.DefaultCluster)}
				add(neighbour)
			}
		}
	}
	return instances
}

// IsPersistent reports whether the step is about a persistent instance or service.
func (s Step) IsPersistent() bool {
	return s.With[lifetime] == "persistent" || strings.HasSuffix(s.Do, "-persistent")
}

// HasSignsInService reports whether the name of the service has characters that need an escape sequence in a URL.
func (s Step) HasSignsInService() bool { return s.With[service] == "signs" }

// NamespaceID returns the namespace as the request names it.
func (s Step) NamespaceID() string {
	return map[string]string{"public": api.DefaultNamespace, "named": Namespace}[s.With[namespace]]
}

func (c Call) name(stem string) string { return "tck-" + stem + "-" + c.Unique }

func (c Call) service() api.Service {
	s := api.Service{Namespace: c.NamespaceID(), Name: c.name("service")}
	switch c.With[service] {
	case "second":
		s.Name = c.name("second")
	case "capitals":
		s.Name = c.name("SERVICE")
	case "signs":
		s.Name = c.name("a+%41")
	}
	switch value := c.With[group]; value {
	case "default":
		s.Group = api.DefaultGroup
	case "named", "other":
		s.Group = c.name(value)
	}
	return s
}

// ownGroup returns a group without services of other users.
func (c Call) ownGroup() api.Service {
	return api.Service{Namespace: c.NamespaceID(), Group: c.name("named")}
}

func (c Call) cluster() string {
	if c.With[cluster] == "empty" {
		return api.DefaultCluster
	}
	return cmp.Or(c.With[cluster], api.DefaultCluster)
}

func (c Call) clusters() []string {
	return strings.FieldsFunc(c.With[clusters], func(r rune) bool { return r == ',' })
}

// address returns the instance with only what identifies it.
func (c Call) address() api.Instance {
	i := api.Instance{Service: c.service(), IP: c.IPs[0], Port: Ports[0], Params: map[string]string{}}
	switch c.With[address] {
	case "other-port":
		i.Port = Ports[1]
	case "other-ip":
		i.IP = c.IPs[1]
	case "highest-port":
		i.IP = c.HighestPortIP
		i.Port = HighestPort
	}
	if name := c.With[cluster]; name != "" {
		i.Params["clusterName"] = strings.TrimPrefix(name, "empty")
	}
	if c.With[lifetime] != "" || c.IsPersistent() {
		i.Params["ephemeral"] = fmt.Sprint(!c.IsPersistent())
	}
	return i
}

// instance returns the instance with its data, which no server changes by itself unless the step has a timeout.
func (c Call) instance() api.Instance {
	i := c.address()
	for _, name := range []string{weight, healthy, enabled} {
		if value := c.With[name]; value != "" {
			i.Params[name] = value
		}
	}
	if c.IsPersistent() { // nothing listens at its address, so a health check would change it at a random moment
		i.Params[healthy] = "false"
	}
	if text := c.metadata(c.timeouts()); text != "" {
		i.Params[metadata] = text
	}
	return i
}

const malformedJSON = `{"version"`

// metadata returns the metadata of the step with further pairs, "" if there are none.
func (c Call) metadata(further map[string]string) string {
	isText := c.Version() != api.GRPC // payloads have an object
	switch {
	case c.With[metadata] == "malformed" && isText:
		return malformedJSON
	case c.With[metadata] == "pairs" && isText:
		text := "version=3"
		for name, value := range further {
			text += "," + name + "=" + value
		}
		return text
	}
	pairs := c.pairs(further)
	if len(pairs) == 0 {
		return ""
	}
	text, _ := json.Marshal(pairs) // texts always encode
	return string(text)
}

func (c Call) pairs(further map[string]string) map[string]string {
	pairs := map[string]string{}
	maps.Copy(pairs, metadataValues[c.With[metadata]])
	maps.Copy(pairs, further)
	return pairs
}

// Config returns the configuration that the step names.
func (c Call) Config() api.Config {
	config := api.Config{Namespace: c.NamespaceID(), DataID: c.name("config")}
	config.Group = map[string]string{"named": client.ConfigGroup, "other": client.ConfigGroup + "-other"}[c.With[group]]
	switch c.With[dataID] {
	case "second":
		config.DataID += ".yaml"
	case "capitals":
		config.DataID = c.name("CONFIG")
	}
	return config
}

// Written returns the configuration that the step changes. A clone has the other data id of the pool.
func (c Call) Written() api.Config {
	config := c.Config()
	if c.Do == "clone-config" {
		config.DataID = c.name("config")
		if c.With[dataID] == "" {
			config.DataID += ".yaml"
		}
	}
	return config
}

func (c Call) content() string { return contents[cmp.Or(c.With[content], "first")] }

func (c Call) publication() api.Publication {
	p := api.Publication{Content: c.content(), Type: c.With[format], CASMD5: api.MD5(contents[c.With[cas]])}
	if c.With[labels] != "" {
		p.Description = "a description"
		p.Tags = "tck-tag"
		p.App = "tck-app"
	}
	return p
}

func (c Call) knownConfig() api.KnownConfig {
	return api.KnownConfig{Config: c.Config(), MD5: api.MD5(contents[c.With[known]])}
}

// archive returns the configuration in the format of an export.
func (c Call) archive() string {
	config := c.Config()
	folder := cmp.Or(config.Group, api.DefaultGroup)
	var archive strings.Builder // writes to it cannot fail
	files := zip.NewWriter(&archive)
	add := func(name, text string) { // Java needs the size of an uncompressed file before its content
		size := uint64(len(text))
		sum := crc32.ChecksumIEEE([]byte(text))
		file, _ := files.CreateRaw(&zip.FileHeader{Name: name, CRC32: sum, CompressedSize64: size, UncompressedSize64: size})
		fmt.Fprint(file, text)
	}
	add(folder+"/"+config.DataID, c.content())
	add(".metadata.yml", fmt.Sprintf("metadata:\n- dataId: %s\n  group: %s\n  type: text\n", config.DataID, folder))
	_ = files.Close()
	return archive.String()
}

func (c Call) account() (api.AccountKind, url.Values) {
	user := []string{c.name("user")}
	role := []string{c.name("role")}
	switch kind := api.AccountKind(c.With[account]); kind {
	case api.Role:
		return kind, url.Values{"username": user, "role": role}
	case api.Permission:
		return kind, url.Values{"role": role, "resource": {c.name("namespace") + ":*:*"}, "action": {"r"}}
	default:
		return api.User, url.Values{"username": user}
	}
}

func (c Call) password() string { return c.Password + c.With[password] }

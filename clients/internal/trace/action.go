package trace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// ItemKind is a kind of thing that a client keeps on a server.
type ItemKind string

// The kinds of items.
const (
	Instance     ItemKind = "instance"
	Subscription ItemKind = "subscription"
	Listener     ItemKind = "listener"
	FuzzyWatch   ItemKind = "fuzzy watch"
)

// DefaultGroup is the group of requests that name none.
const DefaultGroup = "DEFAULT_GROUP"

// Item is what a request is about. All requests for a service but those for its instances have the kind Subscription, and all for
// a configuration the kind Listener.
type Item struct {
	Kind ItemKind `json:"kind"`
	// Namespace is empty for the default one, however the client has named it.
	Namespace string `json:"namespace,omitempty"`
	Group     string `json:"group,omitempty"`
	// Name is the service, the data id or the pattern.
	Name string `json:"name"`
	// Detail is the address of an instance, or the clusters of a subscription.
	Detail string `json:"detail,omitempty"`
}

// Subject names the service or configuration: "orders in group shop".
func (i Item) Subject() string {
	name := i.Name
	if i.Group != "" && i.Group != DefaultGroup {
		name += " in group " + i.Group
	}
	if i.Namespace != "" {
		name += " in namespace " + i.Namespace
	}
	return name
}

func (i Item) String() string {
	name := i.Subject()
	switch {
	case i.Kind == Instance:
		return fmt.Sprintf("the instance %s of %s", i.Detail, name)
	case i.Kind == Subscription && i.Detail != "":
		return fmt.Sprintf("the subscription to the clusters %s of %s", i.Detail, name)
	case i.Kind == Subscription:
		return "the subscription to " + name
	}
	return fmt.Sprintf("the %s on %s", i.Kind, name)
}

// covers reports whether two items are the same, or if the first has no detail, whether they differ only in that.
func (i Item) covers(other Item) bool {
	if i.Detail == "" {
		other.Detail = ""
	}
	return i == other
}

// Verb is what a request does with an item.
type Verb string

// The verbs.
const (
	// Add registers, subscribes, listens or watches. A list over HTTP subscribes if it names a UDP port.
	Add Verb = "add"
	// Withdraw undoes Add.
	Withdraw Verb = "withdraw"
	// Beat is a heartbeat.
	Beat Verb = "beat"
	// Read asks for the instances of a service, or for a configuration.
	Read Verb = "read"
	// Publish and Remove change a configuration.
	Publish Verb = "publish"
	Remove  Verb = "remove"
)

// Action is one thing that a request asks for. A batch has several.
type Action struct {
	Verb Verb
	Item Item
	// Instance has the fields of a registration or a full heartbeat, otherwise it is nil.
	Instance *adapter.Instance
	// MD5 is that of a listener.
	MD5 string
}

// Does reports whether the event is a request with such an action. An item without Detail stands for all details.
func (e *Event) Does(verb Verb, item Item) bool {
	return slices.ContainsFunc(e.Actions, func(a Action) bool { return a.Verb == verb && item.covers(a.Item) })
}

// IsAbout is Does for any verb.
func (e *Event) IsAbout(item Item) bool {
	return slices.ContainsFunc(e.Actions, func(a Action) bool { return item.covers(a.Item) })
}

func actionsOf(e *Event) []Action {
	switch {
	case !e.IsRequest():
		return nil
	case e.Protocol == refserver.GRPC:
		return grpcActions(e.Operation, e.RequestBody)
	}
	return httpActions(e.Operation, e.Params())
}

func newItem(kind ItemKind, namespace, group, name string) Item {
	if prefix, rest, isGrouped := strings.Cut(name, "@@"); isGrouped && kind != Listener {
		group = prefix
		name = rest
	}
	if namespace == "public" {
		namespace = ""
	}
	return Item{Kind: kind, Namespace: namespace, Group: cmp.Or(group, DefaultGroup), Name: name}
}

func (i Item) with(detail string) Item {
	i.Detail = detail
	return i
}

// sortedClusters makes lists of clusters comparable.
func sortedClusters(clusters string) string {
	return strings.Join(slices.Sorted(strings.SplitSeq(clusters, ",")), ",")
}

// wireInstance is an instance in a gRPC request or in a full heartbeat.
type wireInstance struct {
	IP                          string
	Port                        json.Number
	Weight                      json.Number
	ClusterName, Cluster        string
	Healthy, Enabled, Ephemeral *bool
	Metadata                    map[string]string
}

// instance fills in the defaults of servers.
func (w wireInstance) instance() *adapter.Instance {
	port, _ := strconv.Atoi(w.Port.String()) // the server rejects what is no number
	weight, _ := cmp.Or(w.Weight, "1").Float64()
	isNotFalse := func(b *bool) bool { return b == nil || *b }
	return &adapter.Instance{
		IP: w.IP, Port: port, Cluster: cmp.Or(w.ClusterName, w.Cluster, "DEFAULT"), Weight: weight, Metadata: w.Metadata,
		Healthy: isNotFalse(w.Healthy), Enabled: isNotFalse(w.Enabled), Ephemeral: isNotFalse(w.Ephemeral),
	}
}

func (w wireInstance) action(verb Verb, service Item) Action {
	instance := w.instance()
	service.Kind = Instance
	return Action{Verb: verb, Item: service.with(instance.Address()), Instance: instance}
}

func addOrWithdraw(adds bool) Verb {
	if adds {
		return Add
	}
	return Withdraw
}

func grpcActions(payloadType, body string) (actions []Action) {
	type configuration struct{ Tenant, Group, DataID, MD5 string }
	var r struct {
		configuration
		Namespace, GroupName, ServiceName, Type, Clusters, Cluster string
		Instance                                                   wireInstance
		Instances                                                  []wireInstance
		Subscribe                                                  bool
		Listen                                                     *bool
		ConfigListenContexts                                       []configuration
		GroupKeyPattern, WatchType                                 string
	}
	_ = json.Unmarshal([]byte(body), &r) // fields of other types stay empty, and the server decides about the request
	service := newItem(Subscription, r.Namespace, r.GroupName, r.ServiceName)
	config := newItem(Listener, r.Tenant, r.Group, r.DataID)
	switch payloadType {
	case "InstanceRequest", "PersistentInstanceRequest":
		if payloadType == "PersistentInstanceRequest" {
			r.Instance.Ephemeral = new(false)
		}
		return []Action{r.Instance.action(addOrWithdraw(r.Type == "registerInstance"), service)}
	case "BatchInstanceRequest":
		for _, instance := range r.Instances {
			actions = append(actions, instance.action(Add, service))
		}
	case "SubscribeServiceRequest":
		return []Action{{Verb: addOrWithdraw(r.Subscribe), Item: service.with(sortedClusters(r.Clusters))}}
	case "ServiceQueryRequest":
		return []Action{{Verb: Read, Item: service.with(sortedClusters(r.Cluster))}}
	case "ConfigBatchListenRequest":
		verb := addOrWithdraw(r.Listen == nil || *r.Listen)
		for _, c := range r.ConfigListenContexts {
			actions = append(actions, Action{Verb: verb, Item: newItem(Listener, c.Tenant, c.Group, c.DataID), MD5: c.MD5})
		}
	case "ConfigQueryRequest":
		return []Action{{Verb: Read, Item: config}}
	case "ConfigPublishRequest":
		return []Action{{Verb: Publish, Item: config}}
	case "ConfigRemoveRequest":
		return []Action{{Verb: Remove, Item: config}}
	case "NamingFuzzyWatchRequest", "ConfigFuzzyWatchRequest":
		return []Action{{Verb: addOrWithdraw(r.WatchType != "CANCEL_WATCH"), Item: Item{Kind: FuzzyWatch, Name: r.GroupKeyPattern}}}
	}
	return actions
}

func httpActions(operation string, p url.Values) []Action {
	method, path, _ := strings.Cut(operation, " ")
	path = strings.TrimSuffix(path, "/")
	service := newItem(Subscription, p.Get("namespaceId"), p.Get("groupName"), p.Get("serviceName"))
	switch {
	case strings.HasSuffix(path, "/ns/instance/beat"):
		return []Action{beatAction(service, p)}
	case strings.HasSuffix(path, "/ns/instance") && p.Get("heartBeat") == "true":
		return []Action{beatAction(service, p)}
	case strings.HasSuffix(path, "/ns/instance") && (method == "POST" || method == "DELETE"):
		return []Action{instanceIn(p).action(addOrWithdraw(method == "POST"), service)}
	case strings.HasSuffix(path, "/ns/instance/list"):
		service = service.with(sortedClusters(cmp.Or(p.Get("clusters"), p.Get("clusterName"))))
		if port := p.Get("udpPort"); port != "" && port != "0" {
			return []Action{{Verb: Read, Item: service}, {Verb: Add, Item: service}}
		}
		return []Action{{Verb: Read, Item: service}}
	case strings.HasSuffix(path, "/cs/configs/listener") && method == "POST":
		return longPollActions(p.Get("Listening-Configs"))
	case strings.HasSuffix(path, "/cs/configs"), strings.HasSuffix(path, "/cs/config"):
		verb := map[string]Verb{"GET": Read, "POST": Publish, "DELETE": Remove}[method]
		namespace := cmp.Or(p.Get("tenant"), p.Get("namespaceId"))
		config := newItem(Listener, namespace, cmp.Or(p.Get("group"), p.Get("groupName")), p.Get("dataId"))
		return []Action{{Verb: verb, Item: config}}
	}
	return nil
}

func instanceIn(p url.Values) wireInstance {
	flag := func(text string) *bool { return new(!strings.EqualFold(text, "false")) }
	w := wireInstance{
		IP: p.Get("ip"), Port: json.Number(p.Get("port")), Weight: json.Number(p.Get("weight")), ClusterName: p.Get("clusterName"),
		Healthy: flag(p.Get("healthy")), Enabled: flag(cmp.Or(p.Get("enabled"), p.Get("enable"))), Ephemeral: flag(p.Get("ephemeral")),
	}
	_ = json.Unmarshal([]byte(p.Get("metadata")), &w.Metadata) // it is optional
	return w
}

// beatAction reads a full beat, which has the instance as JSON, or a light one, which has only its address.
func beatAction(service Item, p url.Values) Action {
	var full wireInstance
	if _ = json.Unmarshal([]byte(p.Get("beat")), &full); full.IP != "" {
		return full.action(Beat, service)
	}
	light := instanceIn(p).action(Beat, service)
	light.Instance = nil
	return light
}

// longPollActions reads lines of data id, group, MD5 and an optional namespace.
func longPollActions(configs string) (actions []Action) {
	for line := range strings.SplitSeq(configs, "\x01") {
		if fields := strings.Split(line, "\x02"); len(fields) >= 3 {
			fields = append(fields, "")
			actions = append(actions, Action{Verb: Add, Item: newItem(Listener, fields[3], fields[1], fields[0]), MD5: fields[2]})
		}
	}
	return actions
}

package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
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

// InPlaceOf names the first part in which the item differs from the expected one, "" if there is none: `the group "a" in place of "b"`.
// An expected item without a detail stands for all details.
func (i Item) InPlaceOf(expected Item) string {
	detail := map[ItemKind]string{Instance: "address", Subscription: "clusters"}[expected.Kind]
	name := map[ItemKind]string{Instance: "service", Subscription: "service", Listener: "data id", FuzzyWatch: "pattern"}[expected.Kind]

	for _, part := range []struct{ name, expected, found string }{
		{name, expected.Name, i.Name},
		{"group", expected.Group, i.Group},
		{"namespace", cmp.Or(expected.Namespace, api.DefaultNamespace), cmp.Or(i.Namespace, api.DefaultNamespace)},
		{detail, cmp.Or(expected.Detail, i.Detail), i.Detail},
	} {
		if part.found != part.expected {
			return fmt.Sprintf("the %s %q in place of %q", part.name, part.found, part.expected)
		}
	}
	return ""
}

// Whole returns the item without its detail, which stands for all instances or clusters of a service.
func (i Item) Whole() Item {
	i.Detail = ""
	return i
}

// Covers reports whether two items are the same, or if the first has no detail, whether they differ only in that.
func (i Item) Covers(other Item) bool {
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
	// Update changes an instance that exists.
	Update Verb = "update"
	// Beat is a heartbeat.
	Beat Verb = "beat"
	// Read asks for the instances of a service, or for a configuration.
	Read Verb = "read"
	// Publish and Remove change a configuration.
	Publish Verb = "publish"
	Remove  Verb = "remove"
)

// Action is one thing that a request asks for, as the server has understood it. A batch has several.
type Action struct {
	Verb Verb `json:"verb"`
	Item Item `json:"item"`
	// Instance has the fields of a request for an instance. It is nil for a light heartbeat.
	Instance *adapter.Instance `json:"instance,omitempty"`
	// Cluster is the cluster of the instance, also for a light heartbeat. Logs up to release 0.6.0 lack it.
	Cluster string `json:"cluster,omitempty"`
	// MD5 is the checksum of a listener.
	MD5 string `json:"md5,omitempty"`
	// Effect is what the server has made of the action, and Reason says why it has not done it.
	Effect refserver.Effect `json:"effect,omitempty"`
	Reason string           `json:"reason,omitempty"`
}

// Does reports whether the event is a request with such an action. An item without Detail stands for all details.
func (e *Event) Does(verb Verb, item Item) bool {
	return slices.ContainsFunc(e.Actions, func(a Action) bool { return a.Verb == verb && item.Covers(a.Item) })
}

// IsAbout is Does for any verb.
func (e *Event) IsAbout(item Item) bool {
	return slices.ContainsFunc(e.Actions, func(a Action) bool { return item.Covers(a.Item) })
}

// Effect returns what the server has made of a request, "" before its answer and for a request without actions.
func (e *Event) Effect() refserver.Effect {
	if len(e.Actions) == 0 {
		return ""
	}
	return e.Actions[0].Effect
}

// meanings has the verb and the kind of item for each operation of the server.
var meanings = map[refserver.Verb]struct {
	verb Verb
	kind ItemKind
}{
	refserver.VerbRegister: {Add, Instance}, refserver.VerbDeregister: {Withdraw, Instance},
	refserver.VerbUpdate: {Update, Instance}, refserver.VerbBeat: {Beat, Instance},

	refserver.VerbList: {Read, Subscription}, refserver.VerbSubscribe: {Add, Subscription}, refserver.VerbUnsubscribe: {Withdraw, Subscription},

	refserver.VerbGet: {Read, Listener}, refserver.VerbPublish: {Publish, Listener}, refserver.VerbRemove: {Remove, Listener},
	refserver.VerbListen: {Add, Listener}, refserver.VerbUnlisten: {Withdraw, Listener},

	refserver.VerbWatch: {Add, FuzzyWatch}, refserver.VerbUnwatch: {Withdraw, FuzzyWatch},
}

// actionsOf converts the actions that a server has recorded. The result is never nil, which tells it from that of an old log.
func actionsOf(recorded []refserver.Action) []Action {
	actions := make([]Action, len(recorded))
	for i, a := range recorded {
		meaning := meanings[a.Verb]
		item := Item{Kind: meaning.kind, Group: a.Group, Name: a.Name, Detail: sortedClusters(a.Clusters)}
		if a.Namespace != api.DefaultNamespace {
			item.Namespace = a.Namespace
		}

		instance := (*adapter.Instance)(a.Instance)
		if instance != nil {
			item.Detail = instance.Address()
		}
		if a.IsLight {
			instance = nil
		}

		actions[i] = Action{Verb: meaning.verb, Item: item, Instance: instance, MD5: a.MD5, Effect: a.Effect, Reason: a.Reason}
		if a.Instance != nil {
			actions[i].Cluster = a.Instance.Cluster
		}
	}
	return actions
}

// sortedClusters makes lists of clusters comparable.
func sortedClusters(clusters string) string {
	return strings.Join(slices.Sorted(strings.SplitSeq(clusters, ",")), ",")
}

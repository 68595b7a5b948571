// Package action has what the server understands of a request, in the same form for all transports and versions of the API.
package action

import (
	"cmp"
	"math"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Verb is what a request asks for.
type Verb string

// The verbs for instances, services, configurations and patterns.
const (
	Register   Verb = "register"
	Update     Verb = "update"
	Deregister Verb = "deregister"
	Beat       Verb = "beat"

	List        Verb = "list"
	Subscribe   Verb = "subscribe"
	Unsubscribe Verb = "unsubscribe"

	Get      Verb = "get"
	Publish  Verb = "publish"
	Remove   Verb = "remove"
	Listen   Verb = "listen"
	Unlisten Verb = "unlisten"

	Watch   Verb = "watch"
	Unwatch Verb = "unwatch"
)

// Effect is what the server has made of an action.
type Effect string

// The effects.
const (
	// Done is a success.
	Done Effect = "done"
	// Ignored is an answer without an error to a heartbeat for an unknown instance, or to a deregistration whose instance stays.
	Ignored Effect = "ignored"
	// NotFound is the read of a configuration that does not exist.
	NotFound Effect = "not-found"
	// Refused is an error.
	Refused Effect = "refused"
	// Unserved is the error for a route or a payload type that the release line lacks.
	Unserved Effect = "unserved"
)

// Action is one thing that a request asks for. A batch or a long poll has several.
type Action struct {
	Verb Verb `json:"verb"`
	// Namespace and Group have the defaults of the server filled in. Name is the service, the data id or the pattern.
	Namespace string `json:"namespace,omitempty"`
	Group     string `json:"group,omitempty"`
	Name      string `json:"name"`
	// Clusters is the comma list of a List or a Subscribe, empty for all clusters.
	Clusters string `json:"clusters,omitempty"`
	// Instance is nil for a Deregister of all that a connection has in a service.
	Instance *Instance `json:"instance,omitempty"`
	// IsLight says that a Beat has only the address and the cluster of its instance.
	IsLight bool `json:"isLight,omitempty"`
	// MD5 is the checksum of a Listen.
	MD5 string `json:"md5,omitempty"`

	// Effect is empty before the response, unless it is Unserved. Reason says why an action was not done.
	Effect Effect `json:"effect,omitempty"`
	Reason string `json:"reason,omitempty"`
}

// Instance has the properties of an instance that consumers get.
type Instance struct {
	IP        string            `json:"ip"`
	Port      int               `json:"port"`
	Cluster   string            `json:"cluster"`
	Weight    float64           `json:"weight"`
	Healthy   bool              `json:"healthy"`
	Enabled   bool              `json:"enabled"`
	Ephemeral bool              `json:"ephemeral"`
	Metadata  map[string]string `json:"metadata,omitempty"`
}

// InstanceOf converts an instance. A weight that JSON cannot hold becomes 0, because no client can choose by it.
func InstanceOf(in naming.Instance, ephemeral bool) *Instance {
	if math.IsNaN(in.Weight) || math.IsInf(in.Weight, 0) {
		in.Weight = 0
	}

	return &Instance{
		IP: in.IP, Port: in.Port, Cluster: cmp.Or(in.Cluster, "DEFAULT"), Weight: in.Weight,
		Healthy: in.Healthy, Enabled: in.Enabled, Ephemeral: ephemeral, Metadata: in.Metadata,
	}
}

// OnService returns an action on some clusters of a service.
func OnService(verb Verb, key naming.ServiceKey, clusters string) Action {
	return Action{Verb: verb, Namespace: key.Namespace, Group: key.Group, Name: key.Name, Clusters: clusters}
}

// OnInstance returns an action on an instance.
func OnInstance(verb Verb, key naming.ServiceKey, in naming.Instance, ephemeral bool) Action {
	a := OnService(verb, key, "")
	a.Instance = InstanceOf(in, ephemeral)
	return a
}

// OnConfig returns an action on a configuration.
func OnConfig(verb Verb, key config.Key) Action {
	return Action{Verb: verb, Namespace: key.Namespace, Group: key.Group, Name: key.DataID}
}

// NotServed returns the actions of a request that the release line cannot serve.
func NotServed(actions []Action, reason string) []Action {
	for i := range actions {
		actions[i].Effect = Unserved
		actions[i].Reason = reason
	}
	return actions
}

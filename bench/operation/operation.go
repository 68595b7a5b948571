// Package operation sends the requests that scenarios name, and checks the answers. Requests are encoded before the load begins.
//
// A new request that writes or reads data needs a row in markerKinds.
//
// For Capacity in package bench, a Fleet runs the applications and counts the checks of each promise. They use package leangrpc.
package operation

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Operation is a kind of request over one API.
type Operation struct {
	// Name is the kind and the API: "register/http".
	Name string
	// Send sends a request; see load.Options.
	Send func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error)
}

// kinds are the operations by their names.
var kinds = map[string]struct {
	about string
	build func(*Session, context.Context) (Operation, error)
}{
	"register/http":         {"register an instance again", (*Session).registerHTTP},
	"query/http":            {"read the instances of a service", (*Session).queryHTTP},
	"beat/http":             {"send the heartbeat of an instance", (*Session).beatHTTP},
	"change/grpc":           {"change an instance, and wait until the last subscriber knows", (*Session).changeGRPC},
	"change-config/http":    {"change a configuration, and wait until the last client with a long poll knows", (*Session).changeConfigHTTP},
	"change-config/grpc":    {"change a configuration, and wait until the last listener knows", (*Session).changeConfigGRPC},
	"connect/grpc":          {"open one more connection with a subscription, which stays open", (*Session).connectGRPC},
	"reconnect/grpc":        {"close all connections at once, and wait until clients have restored everything", (*Session).reconnectGRPC},
	"release/grpc":          {"replace the next instance of a service: deregister it, and register the one before again", (*Session).releaseGRPC},
	"probe/grpc":            {"read a service during a release, and check that its list has the instances that run", (*Session).probeGRPC},
	"churn/http":            {"register an instance and deregister it", (*Session).churnHTTP},
	"churn/grpc":            {"register an instance and deregister it", (*Session).churnGRPC},
	"churn-persistent/http": {"register a persistent instance and deregister it", (*Session).churnPersistent},
	"register-batch/grpc":   {"register all instances of a service at once", (*Session).registerBatchGRPC},
	"restart/grpc":          {"deregister an instance, register it again, and wait until the last subscriber knows", (*Session).restartGRPC},
	"join/grpc":             {"open one more connection with an instance, which stays", (*Session).joinGRPC},
	"register/sdk":          {"register an instance again with the official Go client", (*Session).registerSDK},
	"register/grpc":         {"register an instance again on its connection", (*Session).registerGRPC},
	"publish-config/grpc":   {"publish a configuration with new content", (*Session).publishGRPC},
	"get-config/grpc":       {"read a configuration", (*Session).readGRPC},
	"subscribe/grpc":        {"subscribe a connection to a service", (*Session).subscribeGRPC},
	"query/grpc":            {"read the instances of a service", (*Session).queryGRPC},
	"beat/grpc":             {"send a health check, which keeps a connection and its instances alive", (*Session).beatGRPC},
	"boot/grpc":             {"start a node without its data, and wait until it answers", (*Session).bootGRPC},
	"boot-and-sync/grpc":    {"start a node without its data, and wait until it has all instances and configurations", (*Session).bootAndSyncGRPC},
	"failover/grpc":         {"kill a node, and wait until its clients have restored everything at the others", (*Session).failoverGRPC},

	"deregister/http":     {"deregister an instance that is there", rotating("http", (*rotation).deregister)},
	"reregister/http":     {"register an instance that was deregistered", rotating("http", (*rotation).reregister)},
	"deregister/grpc":     {"deregister an instance that is there", rotating("grpc", (*rotation).deregister)},
	"reregister/grpc":     {"register an instance that was deregistered", rotating("grpc", (*rotation).reregister)},
	"publish-config/http": {"publish a configuration with new content", (*Session).publishHTTP},
	"login/http":          {"log in with the password", (*Session).loginHTTP},
	"get-config/http":     {"read a configuration", (*Session).readHTTP},
	publishGray:           {"publish new content of a configuration for some clients", (*Session).publishGray},

	"deregister/" + NacosBench:     {"deregister an instance of a client", rotating(NacosBench, (*rotation).deregister)},
	"reregister/" + NacosBench:     {"register it again a second later", rotating(NacosBench, (*rotation).reregister)},
	"query/" + NacosBench:          {"read a service in which the client has an instance", (*Session).queryNacosBench},
	"publish-config/" + NacosBench: {"publish a random configuration", (*Session).publishNacosBench},
	"get-config/" + NacosBench:     {"read a random configuration", (*Session).readGRPC},

	"nothing/none": {"send nothing", func(*Session, context.Context) (Operation, error) { return Operation{Send: SendNothing}, nil }},
}

// SendNothing is the request to a null target, which answers at once.
func SendNothing(context.Context, int, plan.Arrival) (load.Traffic, error) {
	return load.Traffic{}, nil
}

// withOwnInstances are the operations over gRPC that register the whole population themselves.
var withOwnInstances = []string{"change/grpc", "restart/grpc", "register-batch/grpc", "deregister/grpc", "reregister/grpc"}

var httpAPIs = map[string]*api.Version{"v1": api.V1, "v2": api.V2, "v3": api.V3}

// CheckAPI returns an error for a name that is neither empty nor a version of the HTTP API.
func CheckAPI(name string) error {
	if name != "" && httpAPIs[name] == nil {
		return fmt.Errorf("expected v1, v2 or v3, found %q", name)
	}
	return nil
}

// Names returns the names of all operations.
func Names() []string { return slices.Sorted(maps.Keys(kinds)) }

// About describes an operation.
func About(name string) string { return kinds[name].about }

// Check returns an error for a name that is no operation.
func Check(name string) error {
	if _, known := kinds[name]; known {
		return nil
	}
	hint := "expected one of " + strings.Join(Names(), ", ")
	if near := suggest.Nearest(name, Names(), 1); len(near) > 0 {
		hint = "did you mean " + near[0] + "?"
	}
	return fmt.Errorf("no operation has the name %q: %s", name, hint)
}

// Population is what the server holds during the load.
type Population struct {
	// Services is the number of services for each API, and Instances the number of instances in each of them. Over gRPC, every
	// instance of a service belongs to another connection.
	Services, Instances int
	// Connections is the number of gRPC connections, at least one for each instance of a service.
	Connections int
	// Subscriptions is the number of changing services that each connection subscribes to, 0 for all.
	Subscriptions int
	// API is the version of the HTTP API for instances. By default it is v3 if the server has that, otherwise v1.
	API string
	// MetadataLength is the length of the metadata of instances over gRPC, and ConfigLength that of configurations, in bytes.
	MetadataLength, ConfigLength int
	// OneNode connects all clients to the first node of a cluster. Otherwise they take the nodes in turns.
	OneNode bool
	// Rate is the planned number of requests per second, 0 if there is none.
	Rate int
	// Lifetime is how long the instances stay without heartbeats, so that the server removes them if the tool is killed.
	Lifetime time.Duration
}

package refclient

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// persistentOverGRPC is the ability of a server to register persistent instances over gRPC.
const persistentOverGRPC = "supportPersistentInstanceByGrpc"

// grpcNaming registers and subscribes on a gRPC connection, and again on each new one.
type grpcNaming struct {
	*naming
	link  *link
	redo  *redo
	fuzzy *fuzzyWatches

	batchesMu sync.Mutex
	batches   map[api.Service][]adapter.Instance
}

func newGRPCNaming(n *naming) *grpcNaming {
	g := &grpcNaming{naming: n, batches: map[api.Service][]adapter.Instance{}}
	g.link = &link{core: n.core, module: wire.ModuleNaming, onPush: g.onPush, doubt: newSignal()}
	g.redo = newRedo(g.link)
	g.fuzzy = &fuzzyWatches{redo: g.redo, dispatcher: n.dispatcher}
	g.link.onConnect = g.redo.connected.raise
	n.tasks.Go(g.link.run)
	n.tasks.Go(g.redo.run)
	return g
}

func (g *grpcNaming) onPush(m wire.StreamMessage) bool {
	if m.Type != "NotifySubscriberRequest" {
		return g.fuzzy.onPush(m)
	}
	if g.defects.IgnoresPushWithIPv6 && strings.Contains(m.Body, "::") {
		return false
	}
	if info := decode[wire.NotifySubscriberRequest](m.Body).ServiceInfo; info != nil && !g.defects.DropsPushedLists {
		g.update(g.service(text(info.GroupName), text(info.Name)), *info)
	}
	return true
}

func (g *grpcNaming) register(s api.Service, instance adapter.Instance) error {
	if !instance.Ephemeral {
		return g.writePersistent(described(s, instance), api.RegisterPersistent, api.V1.Register)
	}
	if g.defects.LosesWeight {
		instance.Weight = 1
	}
	g.setBatch(s, nil)
	request := api.GRPC.Register(described(s, instance))
	if g.defects.SendsEmptyNamespace && g.settings.Namespace == "" {
		request = withEmptyNamespace(request)
	}
	return g.redo.declare("instances "+s.Grouped(), &intent{request: request, once: g.defects.DoesNotRegisterAgain})
}

func (g *grpcNaming) registerBatch(s api.Service, instances []adapter.Instance) error {
	g.setBatch(s, instances)
	var list []api.Instance
	for _, instance := range instances {
		list = append(list, described(s, instance))
	}
	return g.redo.declare("instances "+s.Grouped(), &intent{request: api.RegisterBatch(s, list...), once: g.defects.DoesNotRedoBatch})
}

// setBatch replaces the batch of a service, and returns the old one.
func (g *grpcNaming) setBatch(s api.Service, instances []adapter.Instance) []adapter.Instance {
	g.batchesMu.Lock()
	defer g.batchesMu.Unlock()
	old := g.batches[s]
	g.batches[s] = slices.Clone(instances)
	return old
}

func (g *grpcNaming) deregister(s api.Service, instance adapter.Instance) error {
	if !instance.Ephemeral {
		return g.writePersistent(described(s, instance), api.DeregisterPersistent, api.V1.Deregister)
	}
	// A deregistration removes all that the connection has in the service, so the rest of a batch is registered in its place.
	rest := slices.DeleteFunc(g.setBatch(s, nil), func(i adapter.Instance) bool { return i.Address() == instance.Address() })
	if len(rest) > 0 && !g.defects.DeregistersWholeBatch {
		return g.registerBatch(s, rest)
	}
	return g.redo.declare("instances "+s.Grouped(), &intent{request: api.GRPC.Deregister(described(s, instance)), withdraws: true})
}

// writePersistent sends a request about a persistent instance: over gRPC if the server has that ability, otherwise over HTTP. The
// server keeps such an instance, so the request is never repeated.
func (g *grpcNaming) writePersistent(instance api.Instance, overGRPC, overHTTP func(api.Instance) api.Request) error {
	ctx, cancel := context.WithTimeout(g.ctx, requestTimeout)
	defer cancel()
	conn, err := g.link.await(ctx)
	switch {
	case err != nil:
		return err
	case g.defects.IgnoresAbilities, !conn.has(persistentOverGRPC) && !g.defects.AssumesAbilities:
		_, err = g.sendHTTP(ctx, overHTTP(instance), requestTimeout)
	case g.defects.RedoesPersistent:
		err = g.redo.declare("persistent "+instance.Address(), &intent{request: overGRPC(instance)})
	default:
		_, err = g.link.sendOn(ctx, conn, overGRPC(instance))
	}
	return err
}

func (g *grpcNaming) subscribe(s api.Service) error {
	update := func(answer api.Answer) {
		if info := decode[wire.SubscribeServiceResponse](answer.Body).ServiceInfo; info != nil {
			g.update(s, *info)
		}
	}
	in := &intent{request: api.Subscribe(s, true), onAnswer: update, once: g.defects.DoesNotSubscribeAgain}
	return g.redo.declare("subscription "+s.Grouped(), in)
}

func (g *grpcNaming) unsubscribe(s api.Service) error {
	return g.redo.declare("subscription "+s.Grouped(), &intent{request: api.Subscribe(s, false), withdraws: true})
}

func (g *grpcNaming) query(s api.Service) (wire.ServiceInfo, error) {
	answer, err := g.link.send(api.GRPC.ListInstances(s))
	if info := decode[wire.QueryServiceResponse](answer.Body).ServiceInfo; info != nil {
		return *info, err
	}
	return wire.ServiceInfo{}, err
}

// described returns an instance as requests describe it.
func described(s api.Service, instance adapter.Instance) api.Instance {
	params := map[string]string{
		"weight":    strconv.FormatFloat(instance.Weight, 'f', -1, 64),
		"healthy":   strconv.FormatBool(instance.Healthy),
		"enabled":   strconv.FormatBool(instance.Enabled),
		"ephemeral": strconv.FormatBool(instance.Ephemeral),
	}
	if instance.Cluster != "" {
		params["clusterName"] = instance.Cluster
	}
	if len(instance.Metadata) > 0 {
		metadata, _ := json.Marshal(instance.Metadata) // texts always encode
		params["metadata"] = string(metadata)
	}
	return api.Instance{Service: s, IP: instance.IP, Port: instance.Port, Params: params}
}

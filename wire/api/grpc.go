package api

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// GRPC is the API of clients since 2.0. An instance belongs to the connection that registers it.
var GRPC = &Version{
	Name: "grpc", Client: "grpc",
	Register:   func(i Instance) Request { return instancePayload(wire.VerbRegister, i) },
	Deregister: func(i Instance) Request { return instancePayload(wire.VerbDeregister, i) },
	ListInstances: func(s Service, clusters ...string) Request {
		return payload(wire.ServiceQueryRequest{
			Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: s.Ref(), Cluster: new(wire.Text(strings.Join(clusters, ","))),
		})
	},
	ListServices: func(s Service) Request {
		return payload(wire.ServiceListRequest{Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: s.Ref(), PageNo: 1, PageSize: 500})
	},
	readResult: resultInPayload,
}

// FeatureBatch is the feature of servers with batch registration over gRPC.
const FeatureBatch = "grpc.batch"

// RegisterBatch replaces all instances that the connection has in the service.
func RegisterBatch(s Service, instances ...Instance) Request {
	list := []*wire.Instance{}
	for _, i := range instances {
		list = append(list, new(i.Payload()))
	}
	r := payload(wire.BatchInstanceRequest{
		Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: s.Ref(), Type: new(wire.Text(wire.VerbBatchRegister)), Instances: list,
	})
	r.Feature = FeatureBatch
	return r
}

// RegisterPersistent registers an instance that does not belong to the connection.
func RegisterPersistent(i Instance) Request { return persistentPayload(wire.VerbRegister, i) }

// DeregisterPersistent removes such an instance.
func DeregisterPersistent(i Instance) Request { return persistentPayload(wire.VerbDeregister, i) }

func persistentPayload(verb string, i Instance) Request {
	instance := i.Payload()
	instance.Ephemeral = false
	return payload(wire.PersistentInstanceRequest{
		Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: i.Service.Ref(), Type: new(wire.Text(verb)), Instance: &instance,
	})
}

// Subscribe starts or ends the subscription of the connection to the clusters of the service, to all if none is given.
func Subscribe(s Service, subscribe bool, clusters ...string) Request {
	return payload(wire.SubscribeServiceRequest{
		Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: s.Ref(), Subscribe: wire.Bool(subscribe), Clusters: new(wire.Text(strings.Join(clusters, ","))),
	})
}

func payload(v any) Request { return Request{Payload: v, Feature: "grpc"} }

func instancePayload(verb string, i Instance) Request {
	return payload(wire.InstanceRequest{
		Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: i.Service.Ref(), Type: new(wire.Text(verb)), Instance: new(i.Payload()),
	})
}

// Ref returns the service as gRPC requests name it, with defaults for empty parts: over gRPC the server does not apply them.
func (s Service) Ref() wire.ServiceRef {
	s = s.withDefaults()
	return wire.ServiceRef{Namespace: new(wire.Text(s.Namespace)), ServiceName: new(wire.Text(s.Name)), GroupName: new(wire.Text(s.Group))}
}

// Payload returns the instance for gRPC requests. It panics if the weight is not a number or the metadata is not a JSON object.
func (i Instance) Payload() wire.Instance {
	p := wire.NewInstance(i.IP, i.Port)
	p.ClusterName = new(wire.Text(DefaultCluster))
	if cluster, ok := i.Params["clusterName"]; ok {
		p.ClusterName = new(wire.Text(cluster))
	}
	p.Healthy = i.Params["healthy"] != "false"
	p.Enabled = i.Params["enabled"] != "false"
	if text, ok := i.Params["weight"]; ok {
		weight, err := strconv.ParseFloat(text, 64)
		if err != nil {
			panic(fmt.Sprintf("instance %s: expected a number as weight, found %q", i.Address(), text))
		}
		p.Weight = wire.Double(weight)
	}
	if text, ok := i.Params["metadata"]; ok {
		if err := json.Unmarshal([]byte(text), &p.Metadata); err != nil {
			panic(fmt.Sprintf("instance %s: expected a JSON object as metadata over gRPC, found %q", i.Address(), text))
		}
	}
	return p
}

package grpcapi

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/paramcheck"
	"github.com/nacos-tck/nacos-tck/wire"
)

// check returns the error of paramcheck.Check with the limits of the line.
func (s *Server) check(p paramcheck.Params) string {
	p.MaxMetadata = s.line.Metadata.MaxLength
	p.MaxPort = s.line.Registration.MaxPort
	return paramcheck.Check(p)
}

func namesOf(r wire.ServiceRef) paramcheck.Params {
	return paramcheck.Params{Namespace: text(r.Namespace), Service: text(r.ServiceName), Group: text(r.GroupName)}
}

func withInstance(p paramcheck.Params, in *wire.Instance) paramcheck.Params {
	if in != nil {
		p.IP = text(in.IP)
		p.Port = (*int64)(&in.Port)
		p.Cluster = text(in.ClusterName)
		p.Metadata = paramcheck.Length(in.Metadata)
	}
	return p
}

// checkParams returns the message for the first invalid parameter of a request, or an empty string.
func (s *Server) checkParams(r any) string {
	service, _ := serviceOf(r)
	p := namesOf(service)
	switch r := r.(type) {
	case *wire.InstanceRequest:
		p = withInstance(p, r.Instance)
	case *wire.PersistentInstanceRequest:
		p = withInstance(p, r.Instance)
	case *wire.ServiceQueryRequest:
		p.Clusters = text(r.Cluster)
	case *wire.SubscribeServiceRequest:
		p.Clusters = text(r.Clusters)
	case *wire.BatchInstanceRequest:
		return s.checkBatch(r)
	case *wire.ConfigBatchListenRequest:
		return s.checkConfigListen(r)
	case *wire.ConfigQueryRequest, *wire.ConfigPublishRequest, *wire.ConfigRemoveRequest:
		return s.checkConfig(configOf(r))
	case *mcpRequest:
		p.Namespace = string(r.Namespace)
		p.MCP = string(r.Name)
	case *agentRequest:
		p.Namespace = string(r.Namespace)
	case *mcpReleaseRequest:
		if r.Spec != nil {
			r.Name = r.Spec.Name
		}
		return s.checkParams(&r.mcpRequest)
	}
	return s.check(p)
}

// checkBatch checks each instance with its own service name.
func (s *Server) checkBatch(r *wire.BatchInstanceRequest) string {
	if slices.Contains(r.Instances, nil) {
		return `Cannot invoke "com.alibaba.nacos.api.naming.pojo.Instance.getIp()" because "instance" is null`
	}
	text := s.check(namesOf(r.ServiceRef))
	for _, in := range r.Instances {
		if text != "" {
			return text
		}
		text = s.check(withInstance(namesOf(wire.ServiceRef{ServiceName: in.ServiceName}), in))
	}
	return text
}

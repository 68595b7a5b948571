package grpcapi

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// instance registers or deregisters the connection's instance of a service. The instance is always ephemeral, and deregistering
// ignores its address.
func (s *Server) instance(c call, r *wire.InstanceRequest) (any, *errorResponse) {
	if no := s.requireNames(r.ServiceRef); no != nil {
		return nil, no
	}
	if no := requireOperation(r.Type, wire.VerbRegister, wire.VerbDeregister); no != nil {
		return nil, no
	}
	answer := wire.InstanceResponse{Response: wire.OK(), Type: s.echoOperation(r.Type)}
	key := s.keyOf(r.ServiceRef)
	if key.IsUnnamed() && !s.line.Requests.ChecksNames {
		return s.writeUnnamedService(r, key, answer)
	}
	if *r.Type == wire.VerbDeregister {
		if no := s.readable(r.ServiceRef); no != nil {
			return nil, no
		}
		if s.b.RefusesVainWithdrawal && !s.naming.Publishes(c.id, key) {
			return nil, thrownResponse(http.StatusNotFound, "no matched ip found!")
		}
		if in := r.Instance; in != nil && !s.naming.Withdraws(c.id, key, text(in.IP), int(in.Port)) {
			return answer, nil
		}
		if in := r.Instance; in != nil && s.line.Deregister.AnyConnection {
			s.naming.UnpublishAddress(key, text(in.IP), int(in.Port))
		}
		err := s.naming.Unpublish(c.id, key)
		if err == nil && r.Instance == nil && s.line.Requests.ChecksInstances {
			return nil, nullPointer("the instance")
		}
		return s.outcome(err, answer)
	}
	if r.Instance == nil {
		return s.registerWithoutInstance(c, key, answer)
	}
	if s.line.Registration.ServiceOfInstance && r.Instance.ServiceName != nil {
		key.Name = text(r.Instance.ServiceName)
	}
	in, err := s.instanceOf(r.Instance, key)
	if err == nil && s.line.Requests.ChecksInstances {
		err = s.naming.CheckLegal(in)
	}
	if err != nil {
		return nil, domainErrorResponse(err)
	}
	if no := s.requireNamespace(r.ServiceRef); no != nil {
		return nil, no
	}
	return s.outcome(s.naming.Publish(c.id, key, in), answer)
}

// registerWithoutInstance answers a registration without instance. Lines that do not check this create the service.
func (s *Server) registerWithoutInstance(c call, key naming.ServiceKey, answer any) (any, *errorResponse) {
	if s.line.Requests.ChecksInstances {
		return nil, thrownResponse(http.StatusBadRequest, s.line.Requests.NoInstanceText)
	}
	if err := s.naming.EnsureService(key); err != nil {
		return nil, domainErrorResponse(err)
	}
	if s.naming.HasClient(c.id) {
		return nil, nullPointer("the instance")
	}
	return answer, nil
}

// writeUnnamedService answers a write to a service without a name or a group, which has no effect. A null name fails only after
// an earlier write to such a service, because a real server then compares the names.
func (s *Server) writeUnnamedService(r *wire.InstanceRequest, key naming.ServiceKey, answer any) (any, *errorResponse) {
	register := *r.Type == wire.VerbRegister
	s.mu.Lock()
	written := s.unnamedServices[key]
	if register {
		s.unnamedServices[key] = true
	}
	s.mu.Unlock()
	switch {
	case written && (r.ServiceName == nil || r.GroupName == nil):
		return nil, nullPointer("the name")
	case register && r.Instance == nil:
		return nil, nullPointer("the instance")
	}
	return answer, nil
}

// batch replaces all instances that the connection has registered for a service.
func (s *Server) batch(c call, r *wire.BatchInstanceRequest) (any, *errorResponse) {
	if no := s.requireNames(r.ServiceRef); no != nil {
		return nil, no
	}
	if no := requireOperation(r.Type, wire.VerbBatchRegister); no != nil {
		return nil, no
	}
	if no := s.requireNamespace(r.ServiceRef); no != nil {
		return nil, no
	}
	key := s.keyOf(r.ServiceRef)
	var instances []naming.Instance
	if r.Instances != nil {
		instances = make([]naming.Instance, 0, len(r.Instances))
	}
	for _, in := range r.Instances {
		if in == nil {
			return nil, nullPointer("the instance")
		}
		instance, err := s.instanceOf(in, key)
		if err != nil {
			return nil, domainErrorResponse(err)
		}
		instances = append(instances, instance)
	}
	return s.outcome(s.naming.PublishBatch(c.id, key, instances), wire.BatchInstanceResponse{Response: wire.OK(), Type: s.echoOperation(r.Type)})
}

// persistent registers or deregisters a persistent instance, which does not belong to the connection.
func (s *Server) persistent(c call, r *wire.PersistentInstanceRequest) (any, *errorResponse) {
	if s.line.Requests.PersistentAsEphemeral {
		return s.instance(c, (*wire.InstanceRequest)(r))
	}
	if no := s.requireNames(r.ServiceRef); no != nil {
		return nil, no
	}
	if no := requireOperation(r.Type, wire.VerbRegister, wire.VerbDeregister); no != nil {
		return nil, no
	}
	if r.Instance == nil {
		return nil, nullPointer("the instance")
	}
	key := s.keyOf(r.ServiceRef)
	answer := wire.InstanceResponse{Response: wire.OK(), Type: s.echoOperation(r.Type)}
	if *r.Type == wire.VerbDeregister && r.Namespace == nil {
		return answer, nil
	}
	if no := s.requireNamespace(r.ServiceRef); no != nil {
		return nil, no
	}
	if *r.Type == wire.VerbDeregister {
		return s.outcome(s.naming.DeregisterPersistent(key, text(r.Instance.IP), int(r.Instance.Port)), answer)
	}
	in, err := s.instanceOf(r.Instance, key)
	if err == nil {
		err = s.naming.RegisterPersistent(key, in)
	}
	return s.outcome(err, answer)
}

// requireNamespace rejects writes to a service without namespace. Reading the service fails after such a write.
func (s *Server) requireNamespace(r wire.ServiceRef) *errorResponse {
	if r.Namespace != nil {
		return nil
	}
	if no := s.readable(r); no != nil {
		return no
	}
	s.mu.Lock()
	s.unnamedServices[s.keyOf(r)] = true
	s.mu.Unlock()
	return &errorResponse{code: http.StatusInternalServerError, thrown: true}
}

// instanceOf converts an instance. On some lines the instances of connections lose their weight, cluster and metadata.
func (s *Server) instanceOf(in *wire.Instance, key naming.ServiceKey) (naming.Instance, error) {
	out := naming.Instance{
		ID: text(in.InstanceID), IP: text(in.IP), NoIP: in.IP == nil, Port: int(in.Port), Weight: float64(in.Weight),
		Healthy: bool(in.Healthy), Enabled: bool(in.Enabled), Cluster: text(in.ClusterName),
	}
	if len(in.Metadata) > 0 {
		out.Metadata = make(map[string]string, len(in.Metadata))
		for k, v := range in.Metadata {
			out.Metadata[k] = string(v)
		}
	}
	out.Nulls = in.Nulls
	if !s.line.Registration.ConnectionsCarryData {
		out.Weight = s.line.Registration.DefaultWeight
		out.Cluster = ""
		out.Metadata = nil
	}
	if s.line.Requests.IgnoresInstanceID {
		out.ID = ""
	}
	if out.ID != "" || !s.b.FillsInstanceID {
		return out, nil
	}
	named, service := out, key.Grouped()
	if in.ClusterName == nil {
		named.Cluster = "null" // as Java concatenates null
	}
	if in.IP == nil {
		named.IP = "null"
	}
	if own := text(in.ServiceName); !java.IsBlank(own) {
		service = own
	}
	var err error
	out.ID, err = s.naming.InstanceID(named, service)
	return out, err
}

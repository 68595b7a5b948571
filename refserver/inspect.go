package refserver

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/internal/action"
	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// current returns the running process, or the last one of a closed server.
func (s *Server) current() *process {
	s.embedded().mu.RLock()
	defer s.mu.RUnlock()
	return s.process
}

// Key returns the key of a service in the default namespace and group.
func (s *Server) Key(name string) naming.ServiceKey {
	return naming.ServiceKey{Namespace: s.b.Registration.DefaultNamespace, Group: s.b.Registration.DefaultGroup, Name: name}
}

// Services returns the existing services, ordered by namespace, group and name.
func (s *Server) Services() []naming.ServiceState { return s.current().registry.ServiceStates() }

// Instances returns the instances of a service in the order of their registration, as the server knows them. Protection and
// selectors, which change what clients get, are not applied.
func (s *Server) Instances(key naming.ServiceKey) []naming.Instance {
	var all []naming.Instance
	for _, p := range s.current().registry.Publishers(key) {
		all = append(all, p.Instances...)
	}
	return all
}

// Hosts returns the instances of a service as its consumers get them, with the settings of operators and the protection threshold
// applied. Disabled instances are included.
func (s *Server) Hosts(key naming.ServiceKey) (hosts []Host) {
	text := func(t *wire.Text) string { return string(*cmp.Or(t, new(wire.Text))) }

	for _, host := range s.current().registry.View(key, naming.Selection{WithDisabled: true}).Hosts {
		in := naming.Instance{
			IP: text(host.IP), Port: int(host.Port), Cluster: text(host.ClusterName), Weight: float64(host.Weight),
			Healthy: bool(host.Healthy), Enabled: bool(host.Enabled), Metadata: map[string]string{},
		}
		for name, value := range host.Metadata {
			in.Metadata[name] = string(value)
		}
		hosts = append(hosts, *action.InstanceOf(in, bool(host.Ephemeral)))
	}
	return hosts
}

// Clients returns the clients with instances or subscriptions, ordered by id: gRPC connections and ip:port#ephemeral.
func (s *Server) Clients() []naming.ClientInfo { return s.current().registry.Clients() }

// Subscribers returns all subscriptions to services, ordered by service and client.
func (s *Server) Subscribers() []naming.Subscription {
	return s.current().registry.Subscribers(func(naming.ServiceKey) bool { return true })
}

// Connections returns the gRPC connections after their set-up, ordered by id.
func (s *Server) Connections() []grpcapi.Connection { return s.current().grpc.Connections() }

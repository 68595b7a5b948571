package client

import (
	"cmp"
	"math/rand/v2"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// NewInstance returns an instance of the service with a unique address, and records the address as "instance".
func (s *Session) NewInstance(service api.Service) api.Instance {
	return s.NewInstanceAs("instance", service)
}

// Instances have random ports, so that scenarios do not share addresses.
const firstPort, ports = 10_000, 20_000

// nextPort returns a port that the scenario has not used yet. Otherwise an endpoint could get the address of a closed one.
func (s *Session) nextPort() int {
	const step = 37 // leaves room for neighbours, and reaches every port
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.port == 0 {
		s.port = firstPort + rand.IntN(ports)
	}
	s.port = firstPort + (s.port-firstPort+step)%ports
	return s.port
}

// NewInstanceAs is NewInstance for scenarios with several instances. It records the address under the name.
func (s *Session) NewInstanceAs(name string, service api.Service) api.Instance {
	port := s.nextPort()
	i := api.Instance{Service: service, IP: s.IP(port), Port: port}
	s.RecordValue(name, i.Address())
	return i
}

// NewNeighbour returns an instance with the service and IP address of i, and another port. It records the address under the name.
func (s *Session) NewNeighbour(name string, i api.Instance) api.Instance {
	i.Port++
	for s.target != nil && !s.target.Owns(i.IP, i.Port) {
		i.Port++
	}
	s.RecordValue(name, i.Address())
	return i
}

// Registrar registers instances: a Session over HTTP, or a Connection over gRPC.
type Registrar interface {
	Register(name string, i api.Instance) api.Answer
	Deregister(name string, i api.Instance) api.Answer
}

// Register registers the instance. It is deregistered when the scenario has ended.
func (s *Session) Register(name string, i api.Instance) api.Answer {
	if version := s.wayFor(api.Register); version != api.GRPC { // there the instance ends with its connection
		s.Over(version).deregisterAtEnd(i)
	}
	return s.changeInstance(name, i, func(v *api.Version) api.Request { return v.Register(i) })
}

// RegisterAs registers with any parameters, and deregisters with them when the scenario has ended.
func (s *Session) RegisterAs(name string, r api.Request) api.Answer {
	if p := r.Parameters(); p.Get("serviceName") != "" && !strings.HasPrefix(p.Get("serviceName"), "@@") { // Nacos 1.x accepts any name
		s.deleteAtEnd(api.Service{Namespace: p.Get("namespaceId"), Group: p.Get("groupName"), Name: p.Get("serviceName")})
	}
	return s.Create(name, r, "deregister an instance of a test")
}

// deregisterAtEnd deregisters the instance once, when the scenario has ended and before its service is deleted.
func (s *Session) deregisterAtEnd(i api.Instance) {
	cluster := cmp.Or(i.Params["clusterName"], api.DefaultCluster)
	key := strings.Join([]string{"deregister", i.Service.Namespace, i.Service.Grouped(), cluster, i.Address(), i.Params["ephemeral"]}, " ")
	_ = s.undoOnceAtEnd(key, "deregister an instance of a test", s.API.Deregister(i)) // the server removes an instance that does not beat
}

// Deregister deregisters the instance.
func (s *Session) Deregister(name string, i api.Instance) api.Answer {
	return s.changeInstance(name, i, func(v *api.Version) api.Request { return v.Deregister(i) })
}

// Update changes the weight of the instance, whether it is enabled, and its metadata.
// These changes outlive the instance by a minute. A real 2.x server then creates the empty service again, until its cleaner
// removes it. No request can prevent that.
func (s *Session) Update(name string, i api.Instance) api.Answer {
	return s.Send(name, s.API.Update(i))
}

// Beat sends a light beat, which contains only the address.
func (s *Session) Beat(name string, i api.Instance) api.Answer { return s.Send(name, s.API.Beat(i)) }

// FullBeat sends a beat with the JSON of Nacos 1.x clients. Values in change replace properties of the JSON; nil removes them.
// FullBeat does nothing if the API has no such beats.
func (s *Session) FullBeat(name string, i api.Instance, change map[string]any) api.Answer {
	if s.API.FullBeat == nil {
		return api.Answer{}
	}
	s.deregisterAtEnd(i)
	if cluster, changed := change["cluster"].(string); changed {
		s.deregisterAtEnd(i.With("clusterName", cluster))
	}
	return s.Send(name, s.API.FullBeat(i, change))
}

// List reads the instances of the service, including unhealthy ones.
func (s *Session) List(name string, service api.Service, clusters ...string) api.Answer {
	return s.listInstances(reports.KindRequest, name, service, clusters)
}

// SampleList is List as one sample of the series "list".
func (s *Session) SampleList(service api.Service, clusters ...string) api.Answer {
	return s.listInstances(reports.KindSample, "list", service, clusters)
}

// SampleDetail reads one instance as one sample of the series "detail".
func (s *Session) SampleDetail(i api.Instance) api.Answer {
	return s.Sample("detail", s.API.GetInstance(i))
}

// SampleStatuses reads the health of all instances of the service as one sample of the series "statuses".
func (s *Session) SampleStatuses(service api.Service) api.Answer {
	return s.Sample("statuses", s.API.ListAllInstances(service))
}

// FullBeatInForm is FullBeat with the JSON in the body.
func (s *Session) FullBeatInForm(name string, i api.Instance) api.Answer {
	s.deregisterAtEnd(i)
	beat := s.API.FullBeat(i, nil)
	form := url.Values{"beat": beat.Query["beat"]}
	beat = beat.Without("beat")
	beat.Form = form
	return s.Send(name, beat)
}

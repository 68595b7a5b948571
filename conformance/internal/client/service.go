package client

import (
	"net/http"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// NewService returns a service with a unique name, and records the name as "service".
func (s *Session) NewService(stem string) api.Service {
	return s.CleanUpAfter(s.ServiceBeside(api.Service{}, stem))
}

// NewServiceIn returns a service in the namespace and a new group, so that only this scenario affects the service list of the
// group.
func (s *Session) NewServiceIn(namespace, stem string) api.Service {
	return s.CleanUpAfter(s.ServiceBeside(api.Service{Namespace: namespace, Group: s.Name("group")}, stem))
}

// ServiceBeside returns a service with a unique name in the namespace and group of another one. It records and deletes nothing.
// In a cluster, the tested node is responsible for it.
func (s *Session) ServiceBeside(service api.Service, stem string) api.Service {
	service.Name = s.Name(stem)
	for n := 0; s.target != nil && !s.target.OwnsService(service.Grouped()); n++ {
		service.Name = s.Name(stem + "-" + strconv.Itoa(n))
	}
	return service
}

// CleanUpAfter deletes the service when the scenario has ended and its instances are deregistered. It records the name of the
// service as "service".
func (s *Session) CleanUpAfter(service api.Service) api.Service {
	s.RecordValue("service", service.Name)
	s.deleteAtEnd(service)
	return service
}

// deleteAtEnd uses the API of the run, because a server may have that of the scenario only for clients.
func (s *Session) deleteAtEnd(service api.Service) {
	version := s.API
	if s.target != nil && s.target.API == api.V3 {
		version = api.V3
	}
	key := "delete " + service.Namespace + " " + service.Grouped()
	_ = s.undoOnceAtEnd(key, "delete a service of a test", version.DeleteService(service)) // the server removes an empty service
}

// DeleteService deletes a service, and waits up to d until lists no longer have it. Nacos 1.x deletes it after its answer, with all
// that was written meanwhile.
func (s *Session) DeleteService(name string, service api.Service, d time.Duration) {
	s.Send(name, s.API.DeleteService(service))
	s.Watch(d, func() bool { return s.SampleServiceNames(service).State(service.Name) == api.Absent })
}

// CreateService creates the service with settings: ephemeral, protectThreshold, metadata … If that succeeds, it waits until the
// service can be read: Nacos 1.x creates it after its answer.
func (s *Session) CreateService(name string, service api.Service, settings map[string]string) api.Answer {
	a := s.Send(name, s.API.CreateService(service, settings))
	if a.Status == http.StatusOK {
		s.AwaitVisible(func() bool { return s.Sample("new-service", s.API.GetService(service)).Status == http.StatusOK })
	}
	return a
}

// ServiceNames reads the names of the services in the group and namespace of the service.
func (s *Session) ServiceNames(name string, service api.Service) api.Answer {
	return s.Send(name, s.API.ListServices(service))
}

// SampleServiceNames is ServiceNames as one sample of the series "services".
func (s *Session) SampleServiceNames(service api.Service) api.Answer {
	return s.Sample("services", s.API.ListServices(service))
}

// SampleSubscribers reads the subscribers of the service as one sample of the series "subscribers".
func (s *Session) SampleSubscribers(service api.Service) api.Answer {
	return s.Sample("subscribers", s.API.ListSubscribers(service))
}

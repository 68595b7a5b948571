package client

import (
	"fmt"
	"maps"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file has the steps that are not the subject of a check. Each takes the usual way, unless the run has found that the server
// lacks it; see package ways.

// FeatureSetUp is what a session of SetUp needs: the HTTP API, or else another way to register and to list.
const FeatureSetUp = "http.set-up"

// SetUp returns a session whose Register, Deregister, List and SampleList use any way that works, as do the publications and removals of
// its Configs. It is for scenarios in which it does not matter how the data was written. Over gRPC such an instance does not expire,
// and gets no beats. Only the checks that read another HTTP request of the session need HTTP.
func (s *Session) SetUp() *Session {
	other := *s
	other.isSetUp = true
	return &other
}

// wayFor returns the version for a task. A scenario over a named version has that version as its subject, unless it has called SetUp.
func (s *Session) wayFor(task api.Task) *api.Version {
	if s.rehearsal != nil {
		return s.API
	}

	version := s.target.Ways.Version(task, s.API)
	if s.isSetUp || (s.takesAnyHTTP && version != api.GRPC) {
		return version
	}
	return s.API
}

// forTask returns the request with the feature that the session needs for it.
func (s *Session) forTask(r api.Request) api.Request {
	if s.isSetUp {
		r.Feature = FeatureSetUp
	}
	return r
}

// changeInstance sends a registration or a deregistration.
func (s *Session) changeInstance(name string, i api.Instance, build func(*api.Version) api.Request) api.Answer {
	version := s.wayFor(api.Register)
	if version != api.GRPC {
		return s.Send(name, s.forTask(build(version)))
	}

	// A connection has only one instance in each service.
	return s.standIn(i.Address()+" "+i.Params["clusterName"]).change(name, build(version))
}

// listInstances sends a read of the kind.
func (s *Session) listInstances(kind reports.Kind, name string, service api.Service, clusters []string) api.Answer {
	version := s.wayFor(api.ListInstances)
	r := version.ListInstances(service, clusters...)
	if version == api.GRPC {
		return s.standIn("reader").exchange(kind, name, r)
	}
	return api.HTTPAnswer(s.exchange(s.ctx, kind, name, s.forTask(r)))
}

// standIn returns a connection that records its requests under the names that they would have over HTTP.
func (s *Session) standIn(key string) *Connection {
	s.mu.Lock()
	c := s.standIns[key]
	s.mu.Unlock()
	if c != nil {
		return c
	}

	c = s.Connect("set-up")
	c.hasPlainSteps = true
	c.keepAliveUnrecorded()

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.standIns == nil {
		s.standIns = map[string]*Connection{}
	}
	s.standIns[key] = c
	return c
}

// PrepareService is CreateService for a scenario that only needs the service. On a server that cannot create a service, a registration
// creates it, and an update gives it its settings.
func (s *Session) PrepareService(name string, service api.Service, settings map[string]string) {
	problem := s.TryPrepareService(name, service, settings)
	s.Require(problem == "", "a service with settings is needed: %s", problem)
}

// TryPrepareService is PrepareService for a scenario in which only some checks need the settings. It returns why the service lacks them, or "".
func (s *Session) TryPrepareService(name string, service api.Service, settings map[string]string) (problem string) {
	version := s.API
	if s.rehearsal == nil {
		version = s.target.Ways.Version(api.CreateService, s.API)
	}
	if version != nil {
		s.Over(version).CreateService(name, service, settings)
		return ""
	}

	// Nacos creates a persistent service by default.
	i := s.NewInstanceAs("first-instance", service)
	if settings["ephemeral"] != "true" {
		i = i.With("ephemeral", "false")
	}
	state := func() api.State {
		return s.Sample("new-service", s.API.ListInstances(service)).State(i.Address())
	}

	registration := s.Register(name, i)
	if registration.Status != http.StatusOK {
		s.Deregister(name, i) // a write can have its effect in spite of an error
		return ""
	}
	s.AwaitVisible(func() bool { return state().IsPresent() })

	problem = s.updateSettings(name, service, settings)

	s.Deregister(name, i)
	s.AwaitVisible(func() bool { return state() == api.Absent })
	return problem
}

// updateSettings gives a service the settings besides its type. It returns why the server has refused that, or "".
func (s *Session) updateSettings(name string, service api.Service, settings map[string]string) (problem string) {
	others := maps.Clone(settings)
	delete(others, "ephemeral")
	if len(others) == 0 {
		return ""
	}

	update := map[string]string{"protectThreshold": "0"} // v1 demands it
	maps.Copy(update, settings)

	r := s.API.UpdateService(service, update)
	a := s.Send(name, r)
	if a.Status != http.StatusOK {
		return fmt.Sprintf("%s %s answered %d %s", r.Method, r.Path, a.Status, strings.TrimSpace(a.Err))
	}

	s.WaitOutVisibilityLimit()
	return ""
}

// PrepareNamespace is CreateNamespace for a scenario that only stores data in the namespace. Nacos also stores data in a namespace that
// does not exist, so a server that cannot create one gets no request.
func (s *Session) PrepareNamespace(step, id string) {
	version := s.API
	if s.rehearsal == nil {
		version = s.target.Ways.Version(api.CreateNamespace, s.API)
	}
	if version != nil {
		s.Over(version).CreateNamespace(step, id)
	}
}

// OtherNamespace returns a unique namespace for instances. It creates the namespace only on a server that refuses instances otherwise.
func (s *Session) OtherNamespace(stem string) string {
	id := s.Name(stem)
	if s.rehearsal != nil {
		return id
	}

	if s.target.Ways.Choose(api.CreateNamespace, api.Implicit) != api.Implicit {
		s.Administration().PrepareNamespace("create-namespace", id)
	}
	return id
}

// Publisher returns a client that publishes and deletes in a way that works. It prefers the HTTP API of the run.
func (s *Session) Publisher(name string) *Configs {
	admin := s.Administration()
	if s.rehearsal != nil {
		c := admin.Configs(name, admin.API)
		c.isSetUp = true
		return c
	}

	version := s.target.Ways.Version(api.Publish, admin.API)
	if version == api.GRPC {
		return admin.Configs(name, version)
	}
	return admin.Over(version).Configs(name, version)
}

package auth

import (
	"fmt"
	"net/url"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// scopes say for which APIs authentication is on. Nacos 3 has a switch for each, and by default leaves that for clients open.
type scopes struct{ clients, administrators bool }

// Names of the values that are recorded for a scope that is off.
const (
	clientsOff        = "authentication of clients is off"
	administratorsOff = "authentication of administrators is off"
)

// findScopes ends the scenario if authentication is off altogether. A scope counts as on if the server refuses any anonymous read in it,
// or says so in its state. Otherwise a server that fails to check some requests would look like one without authentication.
func findScopes(s *client.Session) scopes {
	anonymous := s.Administration().As(nil)
	v := anonymous.API
	config := api.Config{Namespace: namespace, Group: group, DataID: s.Name("probe")}
	service := api.Service{Name: s.Name("probe")}
	refuses := func(r api.Request) bool { return anonymous.Send("probe", r).IsRefused() }
	state := s.Send("state", v.GetState())
	s.Require(!state.IsMissing(), "the state of the server is needed: %s", state.Err)
	declared := fmt.Sprint(state.Content()["auth_enabled"]) == "true"
	on := scopes{
		clients:        refuses(v.GetConfig(config)) || refuses(v.ListInstances(service)) || anonymous.RefusesOverGRPC(api.GRPC.GetConfig(config)),
		administrators: refuses(v.ListHistory(config)) || refuses(v.GetService(service)),
	}
	if v == api.V3 {
		on.administrators = on.administrators || declared && !on.clients // the state says whether any is on
	} else {
		isOn := declared || on.clients || on.administrators || refuses(v.FindAccount(api.User, url.Values{"username": {service.Name}}))
		on = scopes{clients: isOn, administrators: isOn}
	}
	if v == api.AnyHTTP { // a rehearsal
		return scopes{clients: true, administrators: true}
	}
	if !on.clients {
		s.RecordValue(clientsOff, true)
	}
	if !on.administrators {
		s.RecordValue(administratorsOff, true)
	}
	s.Assume(on.clients || on.administrators, "%w: the server refuses no anonymous request", engine.ErrOpenAPI)
	return on
}

func recordedScopes(h engine.History) scopes {
	return scopes{clients: len(h.Named(clientsOff).Events()) == 0, administrators: len(h.Named(administratorsOff).Events()) == 0}
}

func (on scopes) cover(r api.Request) bool {
	if api.IsAdmin(r.Feature) {
		return on.administrators
	}
	return on.clients
}

// protectedRead returns a read in the namespace of the suite that needs a permission. It succeeds without data.
func (on scopes) protectedRead(s *client.Session) api.Request {
	v := s.Administration().API
	if on.clients {
		return v.ListInstances(api.Service{Namespace: namespace, Group: group, Name: s.Name("probe")})
	}
	return v.ListHistory(api.Config{Namespace: namespace, Group: group, DataID: s.Name("probe")})
}

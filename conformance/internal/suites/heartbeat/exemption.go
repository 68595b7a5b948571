package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// exemption is the metadata that exempts an instance from the beat check, although its name suggests the opposite.
const exemption = `{"enableClientBeat":"true"}`

// exempt registers an exempt instance, and one that an update exempts.
func exempt() scenario {
	return scenario{
		ID:          "heartbeat.exempt",
		Description: "Two instances register and then send nothing; the metadata of one, and an update of the other, exempt them from the beat check.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			registered := s.NewInstanceAs("registered", s.NewService("exempt"))
			updated := s.NewInstanceAs("updated", registered.Service)
			s.Register("register-registered", registered.With("metadata", exemption))
			s.Register("register-updated", updated)
			s.AwaitVisible(until.Listed(s.List, registered, updated))
			s.Update("update", updated.With("metadata", exemption))
			watch(s, registered.Service, time.Second, removalSeen)
		},
		Checks: []suites.Check{
			expect("exempt-from-check.registered-*", match.StayHealthy("registered").Since("register-registered").In("list")),
			expect("exempt-from-check.updated-*",
				match.HaveResponse("update").Succeeding(),
				match.StayHealthy("updated").Since("update").In("list")), // some servers count it as a heartbeat
		},
	}
}

// exemptService creates a service whose metadata exempts all its instances.
func exemptService() scenario {
	return scenario{
		ID:          "heartbeat.exempt-service",
		Description: "A service is created whose metadata exempts it from the beat check; an instance of it registers and then sends nothing.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstanceAs("served", s.NewService("exempt"))
			s.PrepareService("create", i.Service, map[string]string{"ephemeral": "true", "metadata": exemption})
			s.Register("register-served", i)
			watch(s, i.Service, time.Second, removalSeen)
		},
		Checks: []suites.Check{
			expect("exempt-service", match.HaveResponse("create").Succeeding(), match.StayHealthy("served").Since("register-served").In("list")),
		},
	}
}

package config

import (
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/nulls"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var kindsWithNulls = []nulls.Kind{
	{Name: "publication", OfClient: func(c official.Client) string { return c.Publish }, Prepare: preparePublication},
	{Name: "read", OfClient: func(c official.Client) string { return c.Read }, Prepare: prepareRead},
	{Name: "listener", OfClient: func(c official.Client) string { return c.Listen }, Prepare: prepareListener},
}

func nullProperties() scenario {
	return scenario{
		ID:          "config.null-properties",
		Description: "A client publishes, reads and listens with null for optional properties. If that has no effect, each null is sent alone.",
		APIs:        suites.GRPC,
		Run:         func(s *client.Session) { nulls.Search(s, kindsWithNulls) },
		Checks:      []suites.Check{check("null-properties", nulls.Verify(kindsWithNulls)).NamedByViolation()},
	}
}

// withFirstContent returns a new client, and a configuration that it has published.
func withFirstContent(s *client.Session, name string) (*client.Configs, api.Config) {
	c := s.Configs(name, api.GRPC)
	config := s.NewConfig(name)

	c.Put("publish", config, first)
	return c, config
}

func preparePublication(s *client.Session, name string) nulls.Trial {
	c, config := withFirstContent(s, name)

	return nulls.Trial{Connection: c.Connection, Request: api.GRPC.PublishConfig(config, second), HasEffect: func(a api.Answer) bool {
		if !a.Acknowledged() {
			return false
		}

		s.LeavesHistory()
		c.Await("change-read", config, second)
		return c.Sample("change-read", api.GRPC.GetConfig(config)).Is(second)
	}}
}

func prepareRead(s *client.Session, name string) nulls.Trial {
	c, config := withFirstContent(s, name)

	return nulls.Trial{Connection: c.Connection, Request: api.GRPC.GetConfig(config), HasEffect: func(a api.Answer) bool {
		return api.GRPC.ServedConfig(a, nil).Is(first)
	}}
}

func prepareListener(s *client.Session, name string) nulls.Trial {
	c, config := withFirstContent(s, name)
	outdated := api.KnownConfig{Config: config, MD5: api.MD5(second)}

	return nulls.Trial{Connection: c.Connection, Request: api.Listen(true, outdated), HasEffect: func(a api.Answer) bool {
		return len(a.ChangedConfigs()) > 0
	}}
}

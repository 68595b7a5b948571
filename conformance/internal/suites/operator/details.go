package operator

import (
	"net/url"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// details returns the scenarios about what operators read and set.
func details() []scenario {
	return []scenario{
		reading("metrics-format", "the metrics", exact.Get("/operator/metrics", url.Values{"onlyStatus": {"false"}})),
		reading("push-state", "the details of pushes", exact.Get("/operator/push/state", url.Values{"detail": {"true"}})),
		reading("server-health", "the health of the server", exact.Get("/health/server", nil)),
		reading("checkers", "the types of health checks", exact.Get("/health/checkers", nil)),
		reading("version-switches", "the switches", exact.Get("/operator/switches", nil)),
		reading("double-write-switch", "the switches", exact.Get("/operator/switches", nil)),
		reading("server-list", "the list of servers", exact.Get("/operator/servers", nil)),
		reading("distro-status", "the status of Distro", exact.Get("/operator/distro/status", nil)),
		reading("upgrade-metrics", "the progress of an upgrade", exact.Get("/upgrade/ops/metrics", nil)),
		exact.OverV1("oldest-list", "Instances are listed at the path of the oldest clients.",
			func(_ *client.Session, i api.Instance) api.Request {
				return exact.Get("/api/srvIPXT", url.Values{"dom": {i.Service.Grouped()}})
			}),
		invalidSwitch("probe-switch", "tcpHealthParams", `{"min":1,"max":1,"factor":9}`),
		invalidSwitch("batch-switch", "batch", `{"httpHealthParams":{"min":1,"max":1,"factor":9}}`),
		csharpSwitch(),
	}
}

func reading(name, what string, r api.Request) scenario {
	return exact.OverV1(name, "An operator reads "+what+".", func(*client.Session, api.Instance) api.Request { return r })
}

// invalidSwitch shows whether the server knows a switch: it ignores unknown ones.
func invalidSwitch(name, entry, value string) scenario {
	s := exact.OverV1(name, "An operator sets the switch "+entry+" to an invalid value.",
		func(s *client.Session, _ api.Instance) api.Request { return s.API.SetSwitch(entry, value) })
	s.Class = engine.Destructive // a server may accept the value
	return s
}

func csharpSwitch() scenario {
	s := exact.OverV1("csharp-switch", "An operator sets the oldest client in C# that gets pushes to its default.",
		func(s *client.Session, _ api.Instance) api.Request {
			return s.API.SetSwitch("pushVersion", "csharp:0.9.0")
		})
	s.Class = engine.Destructive
	return s
}

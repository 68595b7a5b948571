package details

import (
	"net/url"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// operations returns the scenarios about what operators read and set.
func operations() []scenario {
	return []scenario{
		reading("metrics-format", "the metrics", get("/operator/metrics", url.Values{"onlyStatus": {"false"}})),
		reading("push-state", "the details of pushes", get("/operator/push/state", url.Values{"detail": {"true"}})),
		reading("server-health", "the health of the server", get("/health/server", nil)),
		reading("checkers", "the types of health checks", get("/health/checkers", nil)),
		reading("version-switches", "the switches", get("/operator/switches", nil)),
		reading("double-write-switch", "the switches", get("/operator/switches", nil)),
		reading("server-list", "the list of servers", get("/operator/servers", nil)),
		reading("distro-status", "the status of Distro", get("/operator/distro/status", nil)),
		reading("upgrade-metrics", "the progress of an upgrade", get("/upgrade/ops/metrics", nil)),
		overV1("oldest-list", "Instances are listed at the path of the oldest clients.",
			func(_ *client.Session, i api.Instance) api.Request {
				return get("/api/srvIPXT", url.Values{"dom": {i.Service.Grouped()}})
			}),
		invalidSwitch("probe-switch", "tcpHealthParams", `{"min":1,"max":1,"factor":9}`),
		invalidSwitch("batch-switch", "batch", `{"httpHealthParams":{"min":1,"max":1,"factor":9}}`),
		csharpSwitch(),
	}
}

func reading(name, what string, r api.Request) scenario {
	return overV1(name, "An operator reads "+what+".", func(*client.Session, api.Instance) api.Request { return r })
}

// invalidSwitch shows whether the server knows a switch: it ignores unknown ones.
func invalidSwitch(name, entry, value string) scenario {
	s := overV1(name, "An operator sets the switch "+entry+" to an invalid value.",
		func(s *client.Session, _ api.Instance) api.Request { return s.API.SetSwitch(entry, value) })
	s.Class = engine.Destructive // a server may accept the value
	return s
}

func csharpSwitch() scenario {
	s := overV1("csharp-switch", "An operator sets the oldest client in C# that gets pushes to its default.",
		func(s *client.Session, _ api.Instance) api.Request {
			return s.API.SetSwitch("pushVersion", "csharp:0.9.0")
		})
	s.Class = engine.Destructive
	return s
}

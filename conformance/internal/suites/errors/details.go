package errors

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// details returns the scenarios about parameters, headers and error pages.
func details() []scenario {
	return []scenario{
		exact.OverV1("missing-parameter", "A service is read without a name.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.GetService(i.Service).Without("serviceName")
			}),
		exact.OverV1("parameter-dom", "A list names its service in the parameter dom, as the oldest clients do.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.ListInstances(i.Service).Without("serviceName").With("dom", i.Service.Name)
			}),
		exact.OverHTTP([]*api.Version{api.V2}, "escaped-error", "A request has a method that its path does not have.",
			func(s *client.Session, i api.Instance) api.Request {
				r := s.API.GetService(i.Service)
				r.Method = http.MethodPatch
				return r
			}),
		exact.OverV1("charset", "The instances of a service are listed.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.ListInstances(i.Service)
			}),
		exact.OverV1("vary", "The instances of a service are listed without the header Origin.",
			func(s *client.Session, i api.Instance) api.Request {
				return s.API.ListInstances(i.Service)
			}),
		exact.OverV1("invalid-accept", "A list is requested with an invalid header Accept.",
			func(s *client.Session, i api.Instance) api.Request {
				return accepting("nonsense", s.API.ListInstances(i.Service))
			}),
		exact.OverV1("unacceptable-error", "A client that accepts only images requests an unknown path.",
			func(_ *client.Session, _ api.Instance) api.Request {
				return accepting("image/png", exact.Get("/nothing", nil))
			}),
	}
}

func accepting(types string, r api.Request) api.Request {
	r.Header = map[string]string{"Accept": types}
	return r
}

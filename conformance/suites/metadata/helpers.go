package metadata

import (
	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/match"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// untilListed reads the instances of the service until all of the given ones are among them.
func untilListed(s *client.Session, instances ...api.Instance) {
	s.AwaitVisible(func() bool {
		list := s.SampleList(instances[0].Service)
		for _, i := range instances {
			if !list.State(i.Address()).IsPresent() {
				return false
			}
		}
		return true
	})
}

// listAfterChange reads the instances of the service when a change must be visible.
func listAfterChange(s *client.Session, name string, service api.Service) {
	s.AwaitVisible()
	s.List(name, service)
}

// override returns the instance with the values of an operator.
func override(i api.Instance) api.Instance {
	return i.With("weight", "2").With("metadata", `{"a":"2"}`)
}

// overridden matches a response in which the instance has the values of override.
func overridden(h engine.History, step string) *match.ResponseMatcher {
	return match.HaveResponse(step).ShowingWeight(h, "instance", 2).ShowingMetadata(h, "instance", "a=2")
}

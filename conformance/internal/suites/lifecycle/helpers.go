package lifecycle

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// untilListed reads the instances of the service until the instance is among them.
func untilListed(s *client.Session, i api.Instance) {
	s.AwaitVisible(func() bool { return s.SampleList(i.Service).State(i.Address()).IsPresent() })
}

// showsOrIsClosed reports whether there is no reason to repeat a read for administrators, which some servers do not serve.
func showsOrIsClosed(a api.Answer, i api.Instance) bool {
	return a.State(i.Address()).IsPresent() || a.LacksRoute() || a.IsForbidden()
}

// untilGone reads the instances of the service until the instance is not among them.
func untilGone(s *client.Session, i api.Instance) {
	s.Watch(client.VisibleWithin(), func() bool { return s.SampleList(i.Service).State(i.Address()) == api.Absent })
}

// inStatuses matches statuses with the instance. Clients do not read them, so a server without the route passes too.
func inStatuses(h engine.History, instance string) *match.ResponseMatcher {
	address := match.Fact(h, instance)
	return match.HaveResponse("statuses").Satisfying(address+" to be healthy", func(a match.Answer) bool {
		return a.State(address) == api.Healthy || suites.LacksRoute(a.Answer)
	})
}

package push

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// changes changes a service several times at once, then again and again.
func changes(t transport) scenario {
	const (
		interval = 200 * time.Millisecond
		length   = 3 * time.Second
		last     = 100 // a version above those of the steady changes
	)
	return scenario{
		ID:          "push.changes." + t.name,
		Description: "A client subscribes a service with an instance. At once, two others register and the first one deregisters. Then one registers with other metadata five times a second, and at last twice in a row.",
		APIs:        t.apis,
		Run: func(s *client.Session) {
			subscriber := s
			s = s.SetUp()
			first := s.NewInstanceAs("first", s.NewServiceIn("public", "changing"))
			second := s.NewInstance(first.Service)
			third := s.NewInstanceAs("third", first.Service)
			s.Register("register", first)
			_, repeat := t.subscribe(subscriber, "a", first.Service)
			s.WaitOutVisibilityLimit() // the push for the subscription would be counted below
			s.Mark("changes")
			s.Parallel(
				func() { s.Register("change", second) },
				func() { s.Register("change", third) },
				func() { s.Deregister("change", first) },
			)
			s.WaitOutVisibilityLimit() // only one push may come
			repeat()
			s.Mark("steady")
			n := 0
			s.Repeat(interval, length, func() {
				n++
				s.Register("version", second.With("metadata", versioned(n)))
			})
			s.WaitOutVisibilityLimit() // the pushes for these changes must not be merged with the next one
			repeat()
			s.Register("version", second.With("metadata", versioned(last-1)))
			s.Register("last-version", second.With("metadata", versioned(last)))
			s.WaitOutVisibilityLimit() // no older version may follow the last one
		},
		Checks: []suites.Check{
			check("changes-merged."+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the remaining instances", match.Only(h, "instance", "third")).Since("change"))
				g.Expect(h).To(match.ReceiveMessages("a.push", 1, "changes", "steady"))
			}),
			check("steady-changes-pushed."+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with a new version", func(a match.Answer) bool {
					_, found := version(h, a)
					return found
				}).Since("steady"))
			}),
			check("last-change-pushed."+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the last version", inVersion(h, last)).Since("last-version"))
			}),
			check("newest-last."+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(newestLast(h, "a"))
			}),
			check("times-increase."+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveInOrder("a.push", "time", func(a match.Answer) (int, bool) {
					milliseconds, found := a.Content()["lastRefTime"].(float64)
					return int(milliseconds), found
				}))
			}),
		},
	}
}

// persistent registers and deregisters a persistent instance.
func persistent(t transport) scenario {
	return scenario{
		ID:          "push.persistent." + t.name,
		Description: "A client subscribes a service. A persistent instance registers and deregisters.",
		APIs:        t.apis,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "persistent")).With("ephemeral", "false")
			a, _ := t.subscribe(s, "a", i.Service)
			s.WaitOutVisibilityLimit() // the push for the subscription must not be merged with the next one
			s.Register("register", i)
			s.Sleep(1500 * time.Millisecond) // the first health check comes after 2 s, and may cause a push
			s.Deregister("deregister", i)
			s.AwaitVisible(until.RemovalPushed(a, i))
		},
		Checks: []suites.Check{
			check("change-pushed.persistent-"+t.name, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the instance", match.Only(h, "instance")).Since("register"))
				g.Expect(h).To(pushed("a", "without instances", match.Only(h)).Since("deregister"))
			}),
		},
	}
}

package compat

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The applications of this file start before their data exists. Their checks count for the same cells of the table of clients as those
// with existing data. They have their own ids, because an expectations file or a baseline of an earlier release says nothing about them.

var (
	firstComes = change{
		"first-comes", "first-came", []string{"instance"}, "Subscribers do not learn of a new instance",
	}
	secondCloses = change{
		"second-closes", "second-closed", []string{"instance"}, "Subscribers do not learn that a provider has closed its connection",
	}
)

func earlySubscription(c official.Client) scenario {
	s := scenario{
		ID:          "compat.subscribe-early." + c.ID,
		Description: "An application subscribes to an unknown service with the requests of " + c.Name + ". Then providers come.",
		APIs:        []*api.Version{c.API},
		Run:         func(s *client.Session) { subscribeEarly(s, c) },
	}

	if c.API != api.GRPC {
		s.Checks = []suites.Check{c.Check("subscribe-early", subscribes(c), learnsOf(c, firstComes), official.InLast(consumer+".poll", asksInTime))}
		return s
	}

	connects := c.Connects(consumer)

	s.Description += " One of them only closes its connection."
	s.Checks = []suites.Check{
		c.Check("subscribe-early", connects, subscribes(c), learnsOf(c, firstComes)),
		c.Check("subscribe-closed", connects, subscribes(c), learnsOf(c, secondComes), learnsOf(c, secondCloses)),
	}
	return s
}

func subscribeEarly(s *client.Session, c official.Client) {
	first := newInstance(s)
	second := s.NewInstanceAs("second", first.Service)
	p := start(s, c, consumer, c.Naming)
	if p == nil {
		return
	}

	application := newSubscriber(s, c, p, first)
	application.follow(firstComes, func() { provide(s, c, provider, first) }, first.Address())
	if p.Connection == nil {
		return
	}

	// The provider is no official client, so that a server which refuses the registrations of this client still gets a verdict.
	closing := s.Connect("second-provider")
	register := func() {
		a := closing.Register("register", second)
		s.Require(a.IsMissing() || a.Acknowledged(), "an instance that is registered over gRPC is needed: the server answered %q", a.Body)
	}

	application.follow(secondComes, register, first.Address(), second.Address())
	application.follow(secondCloses, closing.Close, first.Address())
	acknowledgePushes(s, p)
}

func earlyListening(c official.Client) scenario {
	checks := []suites.Check{c.Check("listen-early", c.Connects(consumer), getsChange(c), readsListenAnswers(c))}
	if c.NeedsNotFound {
		isMissing := func(_ engine.History, a api.Answer) *match.Fault { return c.AcceptMissing(a) }
		readsNothing := official.InLast(consumer+".read-early", isMissing)
		checks = append(checks, c.Check("read-config-early", c.Connects(consumer), readsNothing, readsContent(c, secondContent)))
	}

	return scenario{
		ID:          listeningPrefix + "early." + c.ID,
		Description: "An application reads and listens with the requests of " + c.Name + " before its configuration is published.",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			config := newConfig(s)
			p := start(s, c, consumer, c.Config)
			if p == nil {
				return
			}

			p.Send("read-early", c.Read, official.ForConfig(config, ""))

			l := &listener{client: c, process: p, config: config}
			l.follow(s, func() { publishFirst(s, c, config, secondContent) })
			if c.NeedsNotFound {
				awaitContent(s, c, p, config, secondContent)
			}
		},
		Checks: checks,
	}
}

package compat

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The ids of the scenarios with configurations begin with these prefixes.
const (
	readingPrefix   = "compat.read-config."
	listeningPrefix = "compat.listen."
)

// UsesConfigs reports whether a scenario needs the configurations of a server, although its requirement belongs to naming.
func UsesConfigs(scenario string) bool {
	return strings.HasPrefix(scenario, readingPrefix) || strings.HasPrefix(scenario, listeningPrefix)
}

const (
	firstContent  = "first"
	secondContent = "second"

	// changeMark comes before the publication of the second content.
	changeMark = "change"
	// unpublishedMark says that no way to publish has worked. Ending the scenario would hide that the client is refused.
	unpublishedMark = "unpublished"
)

// newConfig returns a configuration in the default namespace, which servers treat differently from all others.
func newConfig(s *client.Session) api.Config {
	config := s.NewConfig("config")
	config.Namespace = ""
	return config
}

func configOf(h engine.History) api.Config {
	return api.Config{Group: client.ConfigGroup, DataID: match.Fact(h, "config")}
}

// publisher publishes a configuration as the client does, or else in any way that works.
type publisher struct {
	session *client.Session
	client  official.Client
	config  api.Config
	// own is nil if the client is refused. Then other is used.
	own   *official.Process
	other *client.Configs
}

// publishFirst returns the publisher for further contents.
func publishFirst(s *client.Session, c official.Client, config api.Config, content string) *publisher {
	p := &publisher{session: s, client: c, config: config, own: start(s, c, provider, c.Config)}

	s.DeleteConfigAtEnd(config)
	if p.own != nil && p.own.Connection != nil {
		p.own.Connection.DeleteConfigAtEnd(api.Config{Namespace: c.Tenant, Group: config.Group, DataID: config.DataID})
	}

	endTurn := s.AwaitTurnToPublish()
	isPublished := p.publishAsClient(content)
	endTurn()

	if !isPublished {
		p.publish(content)
	}
	return p
}

func (p *publisher) publish(content string) {
	if p.publishAsClient(content) {
		return
	}

	if p.other == nil {
		p.other = p.session.Publisher("other")
	}
	if a := p.other.Publish("publish", p.config, content); !a.Acknowledged() {
		p.session.Mark(unpublishedMark)
	}
}

func (p *publisher) publishAsClient(content string) (isPublished bool) {
	if p.own == nil {
		return false
	}

	a := p.own.Send("publish", p.client.Publish, official.ForConfig(p.config, content))
	if p.own.Connection != nil && (a.Acknowledged() || a.IsMissing()) {
		p.session.LeavesHistory()
	}

	if p.client.IsRejected(a, official.Published) {
		p.own = nil
	}
	return p.own != nil
}

// awaitContent reports whether the client gets a content. It gives up at once on an answer that the client cannot read.
func awaitContent(s *client.Session, c official.Client, p *official.Process, config api.Config, want string) (goesOn bool) {
	s.Watch(s.ConfigPatience(), func() bool {
		a := p.Send("read", c.Read, official.ForConfig(config, ""))
		content, fault := c.Content(a)
		goesOn = content == want || a.IsMissing()

		isFinal := fault != nil && fault.Kind != reports.Refused
		return content == want || isFinal
	})
	return goesOn
}

// readsContent finds why the client does not get a content.
func readsContent(c official.Client, want string) official.Finder {
	return official.InLast(consumer+".read", func(h engine.History, a api.Answer) *match.Fault {
		content, fault := c.Content(a)
		if fault != nil || content == want {
			return fault
		}

		requirePublished(h)
		return missingContent()
	})
}

func requirePublished(h engine.History) {
	if _, isUnpublished := h.Named(unpublishedMark).First(); isUnpublished {
		h.Decide(reports.Untestable, "prerequisite", "a published configuration is needed, but the server refuses all ways to publish")
	}
}

func missingContent() *match.Fault {
	return &match.Fault{Kind: reports.MissingEntry, Text: "Reads of configurations do not show what was published"}
}

func reading(c official.Client) scenario {
	// A publisher has no demands on the answers that readers get.
	isServed := official.InLast(consumer+".read", func(_ engine.History, a api.Answer) *match.Fault {
		if c.Served(a).Content == firstContent {
			return nil
		}
		if _, fault := c.Content(a); fault != nil {
			return fault
		}
		return missingContent()
	})

	return scenario{
		ID:          readingPrefix + c.ID,
		Description: "A configuration is published and read with the requests of " + c.Name + ".",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			config := newConfig(s)
			if p := start(s, c, consumer, c.Config); p != nil {
				publishFirst(s, c, config, firstContent)
				awaitContent(s, c, p, config, firstContent)
			}
		},
		Checks: []suites.Check{
			c.Check("publish", c.Connects(consumer, provider), c.Accepts(provider+".publish", official.Published), isServed),
			c.Check("read-config", c.Connects(consumer), readsContent(c, firstContent)),
		},
	}
}

func listening(c official.Client) scenario {
	return scenario{
		ID:          listeningPrefix + c.ID,
		Description: "An application listens to a configuration with the requests of " + c.Name + ". The configuration changes.",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			config := newConfig(s)
			p := start(s, c, consumer, c.Config)
			if p == nil {
				return
			}

			writer := publishFirst(s, c, config, firstContent)
			if !awaitContent(s, c, p, config, firstContent) {
				return
			}

			l := &listener{client: c, process: p, config: config, content: firstContent}
			l.follow(s, func() { writer.publish(secondContent) })

			// Such a client repeats its request only once a minute, to find the changes that it has missed.
			if c.AfterNotification == official.ReadOnly {
				p.Send("listen-again", c.Listen, official.ForConfig(config, firstContent))
			}
		},
		Checks: []suites.Check{c.Check("listen", c.Connects(consumer), readsContent(c, firstContent), getsChange(c), readsListenAnswers(c))},
	}
}

// listener follows a configuration as its client does.
type listener struct {
	client  official.Client
	process *official.Process
	config  api.Config
	// content is what the application has.
	content string

	// poll is the last long poll over HTTP.
	poll *client.LongPoll
	// handled counts the notifications over gRPC, and isReported is true if the last answer to Listen has named the configuration.
	handled    int
	isReported bool
}

// follow listens until the application has the second content, which the function publishes.
func (l *listener) follow(s *client.Session, publish func()) {
	l.listen()
	s.Repeat(client.PollInterval, time.Second, l.react) // a long poll must be held by now

	s.Mark(changeMark)
	publish()
	s.Watch(s.ConfigPatience(), func() bool {
		l.react()
		return l.content == secondContent
	})
}

func (l *listener) listen() {
	values := official.ForConfig(l.config, l.content)
	if l.process.Connection == nil {
		l.poll = l.process.StartPoll("poll", values)
		return
	}
	l.isReported = l.names(l.process.Send("listen", l.client.Listen, values))
}

func (l *listener) names(a api.Answer) bool {
	isNamed, _ := l.client.Changed(a, l.config)
	return isNamed
}

func (l *listener) read() {
	a := l.process.Send("read-again", l.client.Read, official.ForConfig(l.config, ""))
	if content, _ := l.client.ChangedContent(a); content != "" {
		l.content = content
	}
}

// react handles what the server has sent since the last call.
func (l *listener) react() {
	if l.poll != nil {
		l.reactToPoll()
		return
	}

	notifications := l.process.Connection.Notifications()
	isNotified := slices.ContainsFunc(notifications[l.handled:], l.names)
	l.handled = len(notifications)

	reaction := l.client.AfterNotification
	listens := reaction != official.ReadOnly
	if listens && (isNotified || l.isReported) {
		l.listen()
	}
	if (listens && l.isReported) || (isNotified && reaction != official.ListenAgain) {
		l.read()
	}
}

func (l *listener) reactToPoll() {
	a, hasEnded := l.poll.Answer()
	if !hasEnded {
		return
	}

	if l.names(a) {
		l.read()
	}
	if l.content != secondContent {
		l.listen()
	}
}

// getsChange finds why the application does not get the second content. The latest step with a fault is the one that it did not get past.
func getsChange(c official.Client) official.Finder {
	const readStep = consumer + ".read-again"
	notification := consumer + "." + client.ConfigChange

	return func(h engine.History) *match.Fault {
		if fault := c.StreamFault(h, consumer); fault != nil {
			return fault
		}

		change, _ := h.Named(changeMark).First()
		found := &match.Fault{Step: change, Kind: reports.MissingMessage, Text: "Listeners do not get the notifications that they should"}

		for _, e := range h.Named(consumer+".listen", consumer+"."+client.PollAnswer, notification, readStep).Events() {
			a := answerIn(e)
			isLate := e.Seq > change.Seq

			if e.Name == readStep {
				content, fault := c.ChangedContent(a)
				switch {
				case content == secondContent:
					return nil
				case fault != nil:
					found = fault.At(e)
				case isLate:
					found = missingContent().At(e)
				}
				continue
			}

			isNamed, fault := c.Changed(a, configOf(h))
			switch {
			case fault != nil:
				found = fault.At(e)
			case isLate && !isNamed && e.Kind == reports.KindRequest:
				found = &match.Fault{Step: e, Kind: reports.WrongContent, Text: "Listeners that ask again after a notification are told of no change"}
			}
		}

		requirePublished(h)
		return found
	}
}

func readsListenAnswers(c official.Client) official.Finder {
	return func(h engine.History) *match.Fault {
		for _, e := range h.Named(consumer+".listen", consumer+".listen-again").Events() {
			if fault := c.ListenFault(match.Read(e).Answer); fault != nil {
				return fault.At(e)
			}
		}
		return nil
	}
}

// answerIn also reads the answer to a long poll, which is recorded as a message with its status in the type.
func answerIn(e reports.Event) api.Answer {
	a := match.Read(e).Answer
	if _, err := fmt.Sscanf(a.Type, "HTTP %d", &a.Status); err == nil {
		a.Type = ""
	}
	return a
}

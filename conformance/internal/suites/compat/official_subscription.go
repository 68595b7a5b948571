package compat

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// change is a change of a service that its subscribers must learn of.
type change struct {
	// begun and ended are marks: before the change, and after the wait for its result.
	begun, ended string
	// instances are the facts with the addresses that the service then has.
	instances []string
	// missed is the fault of a server that does not show the change.
	missed string
}

var (
	secondComes = change{"second-comes", "second-came", []string{"instance", "second"}, "Subscribers do not learn of a new instance"}
	secondGoes  = change{"second-goes", "second-went", []string{"instance"}, "Subscribers do not learn that an instance has left"}
	lastGoes    = change{"last-goes", "last-went", nil, "Subscribers do not learn that the last instance has left"}
)

func subscription(c official.Client) scenario {
	finders := []official.Finder{c.Connects(consumer), subscribes(c), learnsOf(c, secondComes), learnsOf(c, secondGoes)}
	if c.SeesEmptyLists {
		finders = append(finders, learnsOf(c, lastGoes))
	}
	if c.API != api.GRPC {
		finders = append(finders, official.InLast(consumer+".poll", asksInTime))
	}

	return scenario{
		ID:          "compat.subscribe." + c.ID,
		Description: "An application subscribes to a service with the requests of " + c.Name + ". Instances come and go.",
		APIs:        []*api.Version{c.API},
		Run:         func(s *client.Session) { subscribe(s, c) },
		Checks:      []suites.Check{c.Check("subscribe", finders...)},
	}
}

// subscribes finds why the subscription fails. Over HTTP, a client asks again after an error, so the later lists decide then.
func subscribes(c official.Client) official.Finder {
	return official.InLast(consumer+".subscribe", func(_ engine.History, a api.Answer) *match.Fault {
		if c.API != api.GRPC {
			return unlessRefused(c.AcceptSubscription(a))
		}
		return c.AcceptSubscription(a)
	})
}

// stayTime lets the instances grow older before they leave, because a server may notice only the changes of data that is new. It ends
// before an instance without heartbeats turns unhealthy.
const stayTime = 8 * time.Second

// asksInTime leaves the task undecided if the real client would ask again much later than the scenario. Only pushes over UDP could then help.
func asksInTime(h engine.History, list api.Answer) *match.Fault {
	millis, _ := list.Content()["cacheMillis"].(float64)
	if millis > float64(time.Minute.Milliseconds()) {
		h.Decide(reports.Untestable, "prerequisite", "a cacheMillis of at most a minute is needed, because the client asks again only after that time")
	}
	return nil
}

func subscribe(s *client.Session, c official.Client) {
	first := newInstance(s)
	second := s.NewInstanceAs("second", first.Service)
	p := start(s, c, consumer, c.Naming)
	if p == nil {
		return
	}

	removeFirst := provide(s, c, provider, first)

	application := newSubscriber(s, c, p, first)

	var removeSecond func()
	subscribed := s.Now()
	application.follow(secondComes, func() { removeSecond = provide(s, c, "second-provider", second) }, first.Address(), second.Address())

	s.SleepUntil(subscribed, stayTime)
	application.follow(secondGoes, removeSecond, first.Address())
	if c.SeesEmptyLists {
		application.follow(lastGoes, removeFirst)
	}
	acknowledgePushes(s, p)
}

// subscriber gets the lists of a service as its client does.
type subscriber struct {
	session *client.Session
	client  official.Client
	process *official.Process
	service api.Service
	values  official.Values

	// lists are the answers and the pushes, the oldest first.
	lists       []api.Answer
	pushes      int
	nextRefresh time.Time
}

// newSubscriber subscribes to the service of an instance.
func newSubscriber(session *client.Session, c official.Client, p *official.Process, i api.Instance) *subscriber {
	s := &subscriber{session: session, client: c, process: p, service: i.Service, values: official.ForInstance(i)}
	s.ask("subscribe", c.Subscribe)
	return s
}

// follow makes a change, and waits until the application knows the addresses.
func (s *subscriber) follow(ch change, act func(), addresses ...string) {
	s.session.Sleep(time.Second) // for servers whose lastRefTime counts seconds, the verdict would depend on chance
	s.session.Mark(ch.begun)
	act()

	slices.Sort(addresses)
	s.session.AwaitVisible(func() bool {
		known, _ := s.client.Known(s.service, s.update())
		return slices.Equal(known, addresses)
	})
	s.session.Mark(ch.ended)
}

func (s *subscriber) ask(step, request string) {
	a := s.process.Send(step, request, s.values)
	s.lists = append(s.lists, a)
	s.nextRefresh = s.session.Now().Add(official.RefreshInterval(a))
}

// update returns all lists so far. Over HTTP it does not wait for the next poll of the client, which comes after cacheMillis.
func (s *subscriber) update() []api.Answer {
	if s.process.Connection == nil {
		s.ask("poll", s.client.Subscribe)
		return s.lists
	}

	pushes := s.process.Connection.Pushes()
	s.lists = append(s.lists, pushes[s.pushes:]...)
	s.pushes = len(pushes)

	if s.client.Refresh != "" && s.session.Now().After(s.nextRefresh) {
		s.ask("poll", s.client.Refresh)
	}
	return s.lists
}

// learnsOf finds why the subscriber does not have the right instances after a change.
func learnsOf(c official.Client, ch change) official.Finder {
	return func(h engine.History) *match.Fault {
		if fault := c.StreamFault(h, consumer); fault != nil {
			return fault
		}

		begun, _ := h.Named(ch.begun).First()
		ended, _ := h.Named(ch.ended).First()

		var lists []api.Answer
		var last reports.Event
		for _, e := range h.Named(consumer+".subscribe", consumer+".poll", consumer+".push").Events() {
			if e.Seq < ended.Seq {
				lists = append(lists, match.Read(e).Answer)
				last = e
			}
		}

		var want []string
		for _, fact := range ch.instances {
			want = append(want, match.Fact(h, fact))
		}
		slices.Sort(want)

		known, fault := c.Known(serviceOf(h), lists)
		switch {
		case slices.Equal(known, want):
			return nil
		case last.Seq < begun.Seq:
			return &match.Fault{Step: begun, Kind: reports.MissingMessage, Text: ch.missed}
		case fault != nil:
			return fault.At(last)
		}
		return &match.Fault{Step: last, Kind: reports.MissingMessage, Text: ch.missed}
	}
}

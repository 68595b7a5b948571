package compat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// officialClients returns a scenario for each task of each official client. The area auth has their logins.
func officialClients() (all []scenario) {
	for _, c := range official.Clients {
		all = append(all, registration(c), stayingAlive(c), discovery(c), subscription(c), earlySubscription(c))
		all = append(all, reading(c), listening(c), earlyListening(c))
		if c.Query != "" {
			all = append(all, query(c))
		}
	}

	// Java 3.x has no early listener, because Nacos 2.x never notifies its tenant. It sees only changes of existing configurations there.
	return append(all, reading(official.Java3), listening(official.Java3))
}

// The names of the processes of these scenarios.
const (
	provider = "provider"
	consumer = "consumer"
)

// start returns a process that stays connected, or nil.
func start(s *client.Session, c official.Client, name string, m official.Module) *official.Process {
	p := c.Start(s, name, m)
	if p != nil && p.Connection != nil {
		p.Connection.StayConnected()
	}
	return p
}

// newInstance returns an instance in the namespace and the group that clients use by default.
func newInstance(s *client.Session) api.Instance {
	service := s.ServiceBeside(api.Service{Namespace: "public", Group: api.DefaultGroup}, "client")
	return s.NewInstance(s.CleanUpAfter(service))
}

func serviceOf(h engine.History) api.Service {
	return api.Service{Group: api.DefaultGroup, Name: match.Fact(h, "service")}
}

// register returns false if the client is refused.
func register(s *client.Session, c official.Client, p *official.Process, i api.Instance) bool {
	if p.Connection == nil {
		_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(i)) // the server removes an instance that does not beat
	}
	return !c.IsRejected(p.Send("register", c.Register, official.ForInstance(i)), official.InstanceChanged)
}

// provide registers an instance for a scenario about consumers: as the client does, or else in any way that works. It returns the
// function that removes the instance.
func provide(s *client.Session, c official.Client, name string, i api.Instance) (remove func()) {
	setUp := s.SetUp()
	require := func(a api.Answer) {
		s.Require(a.IsMissing() || a.Acknowledged(), "an instance that comes and goes is needed: the server answered %q", a.Body)
	}

	p := start(s, c, name, c.Naming)
	if p == nil || !register(s, c, p, i) {
		require(setUp.Register(name+".other-register", i.With("metadata", `{"a":"b c"}`)))
		return func() { require(setUp.Deregister(name+".other-deregister", i)) }
	}

	return func() {
		a := p.Send("deregister", c.Deregister, official.ForInstance(i))
		switch {
		case !c.IsRejected(a, official.InstanceChanged):
		case p.Connection != nil:
			p.Connection.Close()
		default:
			require(setUp.Deregister(name+".other-deregister", i))
		}
	}
}

// observer reads what has become of an instance, without the demands that the client has on a list.
type observer struct {
	session  *client.Session
	client   official.Client
	process  *official.Process
	instance api.Instance
}

func newObserver(s *client.Session, c official.Client, i api.Instance) observer {
	return observer{session: s, client: c, process: start(s, c, consumer, c.Naming), instance: i}
}

// read prefers the transport of the client. Over gRPC it sends a query, because Discover would subscribe.
func (o observer) read(step string) api.Answer {
	var a api.Answer
	switch {
	case o.process == nil:
		return o.session.SetUp().List(consumer+"."+step, o.instance.Service)
	case o.process.Connection != nil:
		a = o.process.Connection.Query(step, o.instance.Service)
	default:
		a = o.process.Send(step, o.client.Discover, official.ForInstance(o.instance))
	}

	if _, isList := a.Hosts(); isList || a.IsMissing() {
		return a
	}
	return o.session.SetUp().List(consumer+"."+step, o.instance.Service)
}

func (o observer) awaitListed() {
	o.session.AwaitVisible(func() bool { return checkListed(o.read("listed"), o.instance.Address()) == nil })
}

func checkListed(a api.Answer, address string) *match.Fault {
	if _, isListed := official.Plain(a).Host(address); isListed {
		return nil
	}
	if _, isList := a.Hosts(); !isList && !a.IsNotFound() && !a.Acknowledged() {
		return &match.Fault{Kind: reports.Refused}
	}
	return &match.Fault{Kind: reports.MissingEntry, Text: "Lists of instances do not show what was registered"}
}

func checkGone(a api.Answer, address string) *match.Fault {
	fault := checkListed(a, address)
	switch {
	case fault == nil:
		return &match.Fault{Kind: reports.WrongContent, Text: "Instances stay listed after their deregistration"}
	case fault.Kind == reports.Refused:
		return fault
	}
	return nil
}

// observed finds a fault in the last read of an observer.
func observed(step string, check func(a api.Answer, address string) *match.Fault) official.Finder {
	return official.InLast(consumer+"."+step, func(h engine.History, a api.Answer) *match.Fault { return check(a, match.Fact(h, "instance")) })
}

func registers(c official.Client) []official.Finder {
	return []official.Finder{c.Connects(provider), c.Accepts(provider+".register", official.InstanceChanged), observed("listed", checkListed)}
}

func registration(c official.Client) scenario {
	deregisters := []official.Finder{c.Accepts(provider+".deregister", official.InstanceChanged), observed("gone", checkGone)}

	return scenario{
		ID:          "compat.register." + c.ID,
		Description: "An instance registers and deregisters with the requests of " + c.Name + ".",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			i := newInstance(s)
			p := start(s, c, provider, c.Naming)
			if p == nil || !register(s, c, p, i) {
				return
			}

			o := newObserver(s, c, i)
			o.awaitListed()

			if a := p.Send("deregister", c.Deregister, official.ForInstance(i)); !c.IsRejected(a, official.InstanceChanged) {
				s.AwaitVisible(func() bool { return checkGone(o.read("gone"), i.Address()) == nil })
			}
		},
		Checks: []suites.Check{c.Check("register", append(registers(c), deregisters...)...)},
	}
}

const (
	// lifeTime is longer than the 30 s after which Nacos removes an instance without heartbeats.
	lifeTime = 35 * time.Second
	// beatInterval is the default of heartbeats and of health checks.
	beatInterval = 5 * time.Second
)

func stayingAlive(c official.Client) scenario {
	return scenario{
		ID:          "compat.stay-alive." + c.ID,
		Description: "An instance sends the heartbeats or health checks of " + c.Name + " for 35 s.",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			i := newInstance(s)
			p := c.Start(s, provider, c.Naming)
			if p == nil || !register(s, c, p, i) {
				return
			}

			registered := s.Now()
			o := newObserver(s, c, i)
			o.awaitListed()

			b := beater{client: c, process: p, values: official.ForInstance(i)}
			for next := beatInterval; next < lifeTime; {
				s.SleepUntil(registered, next)
				o.read("alive") // before the heartbeat, which can register the instance again
				next += b.beat()
			}

			s.SleepUntil(registered, lifeTime)
			o.read("alive")
		},
		Checks: []suites.Check{c.Check("stay-alive", append(registers(c), keepsConnection(c), readsBeats(c), staysHealthy(c))...)},
	}
}

// beater keeps an instance alive as its client does.
type beater struct {
	client  official.Client
	process *official.Process
	values  official.Values
	isLight bool
}

// beat returns the time until the next call.
func (b *beater) beat() time.Duration {
	if b.process.Connection != nil {
		b.process.CheckHealth("health-check")
		return beatInterval
	}

	request := b.client.Beat
	if b.isLight {
		request = b.client.LightBeat
	}
	answer := b.process.Send("beat", request, b.values).JSON()

	millis, hasInterval := answer["clientBeatInterval"].(float64)
	if hasInterval && b.client.LightBeat != "" { // without the interval, the Java client reads no further
		b.isLight = answer["lightBeatEnabled"] == true
		if answer["code"] == float64(api.V1.BeatUnknown) {
			b.process.Send("register-again", b.client.Register, b.values)
		}
	}

	if millis <= 0 {
		return beatInterval
	}
	return max(time.Duration(min(millis, float64(lifeTime.Milliseconds())))*time.Millisecond, time.Second)
}

// keepsConnection finds a failed health check. The client then opens another connection, and its instance is gone for a while.
func keepsConnection(c official.Client) official.Finder {
	return func(h engine.History) *match.Fault {
		for _, e := range h.Named(provider + ".health-check").Events() {
			if fault := c.Accept(match.Read(e).Answer, official.HealthChecked); fault != nil {
				return fault.At(e)
			}
		}
		return nil
	}
}

// readsBeats finds an answer to a heartbeat that reports success, and still breaks the client.
func readsBeats(c official.Client) official.Finder {
	return func(h engine.History) *match.Fault {
		for _, e := range h.Named(provider + ".beat").Events() {
			if fault := unlessRefused(c.Accept(match.Read(e).Answer, official.HealthChecked)); fault != nil {
				return fault.At(e)
			}
		}
		return nil
	}
}

// unlessRefused is for requests that a client repeats after an error.
func unlessRefused(fault *match.Fault) *match.Fault {
	if fault != nil && fault.Kind == reports.Refused {
		return nil
	}
	return fault
}

// staysHealthy finds a list without the healthy instance. A refused heartbeat matters only as the cause of that.
func staysHealthy(c official.Client) official.Finder {
	return func(h engine.History) *match.Fault {
		var refusal *match.Fault
		for _, e := range h.Named(provider+".beat", consumer+".alive").Events() {
			a := match.Read(e).Answer
			if e.Name == provider+".beat" {
				refusal = c.Accept(a, "").At(e)
				continue
			}

			fault := checkAlive(a, match.Fact(h, "instance"))
			switch {
			case fault != nil && refusal != nil:
				return refusal
			case fault != nil:
				return fault.At(e)
			}
		}
		return observed("alive", checkAlive)(h)
	}
}

func checkAlive(a api.Answer, address string) *match.Fault {
	if fault := checkListed(a, address); fault != nil && fault.Kind == reports.Refused {
		return fault
	}
	if instance, isListed := official.Plain(a).Host(address); isListed && instance.Raw["healthy"] != false {
		return nil
	}
	return &match.Fault{Kind: reports.WrongContent, Code: match.Gone, Text: "Instances of running clients turn unhealthy or disappear"}
}

// acknowledgePushes keeps a subscriber running until its pushes are over. A push without an acknowledgement has its own requirement,
// and what it does to a server must not break the tasks of other clients.
func acknowledgePushes(s *client.Session, p *official.Process) {
	if p.Connection != nil {
		s.WaitOutVisibilityLimit()
	}
}

func discovery(c official.Client) scenario {
	discovers := func(h engine.History, a api.Answer) *match.Fault {
		return c.Discovers(a, serviceOf(h), match.Fact(h, "instance"))
	}

	return scenario{
		ID:          "compat.discover." + c.ID,
		Description: "An application asks for the instances of a service with the requests of " + c.Name + ".",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			i := newInstance(s)
			p := start(s, c, consumer, c.Naming)
			if p == nil {
				return
			}

			provide(s, c, provider, i)
			s.AwaitVisible(func() bool {
				return c.Discovers(p.Send("discover", c.Discover, official.ForInstance(i)), i.Service, i.Address()) == nil
			})
			acknowledgePushes(s, p)
		},
		Checks: []suites.Check{c.Check("discover", c.Connects(consumer), official.InLast(consumer+".discover", discovers))},
	}
}

// query has a service of its own, because a server may keep lists only for services with subscribers.
func query(c official.Client) scenario {
	finds := func(h engine.History, a api.Answer) *match.Fault {
		return c.FindsByQuery(a, serviceOf(h), match.Fact(h, "instance"))
	}

	return scenario{
		ID:          "compat.discover-unsubscribed." + c.ID,
		Description: "An application asks for the instances of a service with the requests of " + c.Name + ", and does not subscribe.",
		APIs:        []*api.Version{c.API},
		Run: func(s *client.Session) {
			i := newInstance(s)
			p := start(s, c, consumer, c.Naming)
			if p == nil {
				return
			}

			provide(s, c, provider, i)
			s.AwaitVisible(func() bool {
				return c.FindsByQuery(p.Send("query", c.Query, official.ForInstance(i)), i.Service, i.Address()) == nil
			})
		},
		Checks: []suites.Check{c.Check("discover-unsubscribed", c.Connects(consumer), official.InLast(consumer+".query", finds))},
	}
}

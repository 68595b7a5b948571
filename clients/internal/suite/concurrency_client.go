package suite

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver/naming"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// busyClient is a client of the scenario concurrency.flapping. No other client uses its names.
type busyClient struct {
	*subject
	// watched is read, and has a listener that stays.
	watched string
	writes  []*repeatedWrite
	renewed []*renewedListener
	// threads has the source of random choices for each thread that makes calls while connections flap.
	threads []*rand.Rand
}

// repeatedWrite is an instance or a configuration of the client. One thread writes it, so that its last call is known.
type repeatedWrite struct {
	last        adapter.Command
	isConfirmed bool
}

// renewedListener is a listener that is removed, and added again under a new name.
type renewedListener struct {
	name, listener string
	count          int
	random         *rand.Rand
}

// generateClients starts the servers, and chooses the clients. Each client has its own source of random numbers and draws all of them,
// so that a capability changes no other choice.
func (a *application) generateClients() {
	const mostThreads = 3

	open := a.Server()
	guarded := guardedServer(a.Env, time.Hour, nil)
	a.servers = append(a.servers, open, guarded)
	kinds := kindsFor(a.Env, toAsk)

	for number := range a.size.clients {
		random := rand.New(rand.NewPCG(concurrencySeed, uint64(1+number)))
		newRandom := func() *rand.Rand { return rand.New(rand.NewPCG(random.Uint64(), 0)) }

		// Naming clients have more to restore, so there are twice as many of them.
		kind := kinds[number%3/2%len(kinds)]
		c := &busyClient{subject: a.chooseSubject(kind, newRandom()), watched: fmt.Sprintf("watched-%d", number)}
		for range random.IntN(mostThreads + 1) {
			c.threads = append(c.threads, newRandom())
		}

		c.chooseWrites(number, a.size.mostInstances, newRandom())
		for i := range a.countRenewed(kind) {
			c.renewed = append(c.renewed, &renewedListener{name: fmt.Sprintf("renewed-%d-%d", number, i), random: newRandom()})
		}
		a.clients = append(a.clients, c)
	}
}

// countRenewed returns how many listeners the next client adds again. Their calls meet each other only within one client.
func (a *application) countRenewed(kind adapter.Capability) int {
	isFirst := !slices.ContainsFunc(a.clients, func(c *busyClient) bool { return c.kind == kind })
	switch {
	case !needsOf(kind, toListen, toUnlisten).areMetBy(a.Library):
		return 0
	case kind == adapter.Config && isFirst:
		return a.size.mostRenewed
	}
	return 1
}

// chooseSubject chooses the settings of a client, which it does not create yet.
func (a *application) chooseSubject(kind adapter.Capability, random *rand.Rand) *subject {
	uses := func(c adapter.Capability) bool { return random.IntN(3) == 0 && a.Has(c) }

	s := &subject{Env: a.Env, kind: kind, server: a.servers[0], client: a.Process().NewClient(kind), listeners: map[string][]string{}}
	s.group = []string{trace.DefaultGroup, otherGroup}[random.IntN(2)]
	s.settings.Namespace = []string{"", "team-a", "team-b"}[random.IntN(3)]
	if uses(adapter.Login) {
		s.server = a.servers[1]
		s.settings = account
	}
	s.namespace = s.settings.Namespace

	s.settings.Servers = harness.Addresses(s.server)
	if uses(adapter.SeveralServers) {
		s.settings.Servers = harness.Addresses(s.server, s.server)
	}
	if uses(adapter.AddressServer) {
		s.settings.Servers = nil
		s.settings.AddressServer = a.AddressServer(s.server).Addr()
	}

	if uses(adapter.EmptyProtection) && kind == adapter.Naming {
		s.settings.EmptyProtection = new(true)
	}
	if uses(adapter.DiskCache) && kind == adapter.Naming {
		s.settings.LoadCacheAtStart = new(true)
	}

	s.settings.Op = adapter.OpCreate
	s.settings.Kind = kind
	return s
}

func (c *busyClient) chooseWrites(number, most int, random *rand.Rand) {
	if c.kind == adapter.Config {
		most = min(most, 3)
	}

	for i := range 1 + random.IntN(most) {
		command := c.write(fmt.Sprintf("own-%d-%d", number, i))
		if c.kind == adapter.Naming && random.IntN(2) == 0 {
			command.Instance = detailed(1)
		}
		if c.client.Can(command) {
			c.writes = append(c.writes, &repeatedWrite{last: command, isConfirmed: true})
		}
	}
}

func (c *busyClient) renewedNames() (names []string) {
	for _, l := range c.renewed {
		names = append(names, l.name)
	}
	return names
}

func (c *busyClient) setUp() {
	c.store(1, append(c.renewedNames(), c.watched)...)
	c.client.Must(c.settings)

	for _, w := range c.writes {
		c.client.Must(w.last)
	}

	added := c.client.Call(ofKind(c.kind, stayingAdded), c.newListener(c.watched, c.watched))
	if c.canListen() && !added.Succeeded() {
		c.Abort("the call %s %s", added.Command.Op, added.Problem())
	}

	c.addListeners(c.renewed[:min(1, len(c.renewed))]) // the other listeners would only slow down each reconnection
}

// addListeners adds those of some listeners that the client does not have yet.
func (c *busyClient) addListeners(listeners []*renewedListener) {
	for _, l := range listeners {
		if l.listener == "" {
			c.renew(l, "first listener")
		}
	}
}

// callUntil makes random calls in each thread. No two threads use the same write or listener.
func (c *busyClient) callUntil(end time.Duration) {
	const longestPause = time.Second
	step := ofKind(c.kind, callInFlapping)

	var threads []func()
	for number, random := range c.threads {
		threads = append(threads, func() {
			for c.Now() < end {
				c.Sleep(time.Duration(random.Int64N(int64(longestPause))))

				own := number + len(c.threads)*random.IntN(2)
				switch choice := random.IntN(3); {
				case choice == 0 && own < len(c.writes):
					c.writeAgain(c.writes[own], step)
				case choice == 1 && number == 0 && len(c.renewed) > 0:
					c.renew(c.renewed[0], callInFlapping)
				default:
					c.client.Call(step, c.read(c.watched))
				}
			}
		})
	}
	c.Together(threads...)
}

// writeAgain publishes a configuration again, deregisters an instance, or registers it again.
func (c *busyClient) writeAgain(w *repeatedWrite, step string) {
	switch {
	case w.last.Op == adapter.OpRegister && c.Has(adapter.CanDeregister):
		w.last.Op = adapter.OpDeregister
	case w.last.Op == adapter.OpDeregister:
		w.last.Op = adapter.OpRegister
	}
	w.isConfirmed = c.client.Call(step, w.last).Succeeded()
}

// renew removes a listener and adds another one. The short pause lets the second call meet what the first has begun in the background.
func (c *busyClient) renew(l *renewedListener, step string) {
	const longestPause = 20 * time.Millisecond

	if l.listener != "" {
		removal := c.command(adapter.OpUnsubscribe, adapter.OpUnlisten, l.name)
		removal.Listener = l.listener
		c.client.Call(ofKind(c.kind, removalBefore(step)), removal)
		c.Sleep(time.Duration(l.random.Int64N(int64(longestPause))))
	}

	l.count++
	l.listener = fmt.Sprintf("%s, number %d", l.name, l.count)
	addition := c.command(adapter.OpSubscribe, adapter.OpListen, l.name)
	addition.Listener = l.listener
	c.client.Call(ofKind(c.kind, step), addition)
}

func removalBefore(step string) string { return "removal before the " + step }

// renewAll limits its threads. More calls would queue in the adapter, and an addition would then come long after its removal.
func (c *busyClient) renewAll(step string) {
	const threads = 16

	var steps []func()
	for part := range slices.Chunk(c.renewed, 1+(len(c.renewed)-1)/threads) {
		steps = append(steps, func() {
			for _, l := range part {
				c.renew(l, step)
			}
		})
	}
	c.Together(steps...)
}

// giveUpLastInstance plans a deregistration for the time at which the client restores its instances.
func (c *busyClient) giveUpLastInstance() {
	w := trace.Last(c.writes)
	if len(c.writes) > 1 && w.last.Op == adapter.OpRegister && c.Has(adapter.CanDeregister) {
		w.last.Op = adapter.OpDeregister
		w.isConfirmed = false
	}
}

// recoverUntil repeats the writes that have failed, as an application would, makes a call that needs the server, and reads the last change.
func (c *busyClient) recoverUntil(end time.Duration) {
	step := ofKind(c.kind, callAfterwards)
	for _, w := range c.writes {
		if !w.isConfirmed && !c.confirm(w, end, step) {
			return
		}
	}
	if !c.repeatUntil(end, step, c.ask("after-"+c.watched), (*trace.Call).Succeeded) {
		return
	}

	if read := c.read(c.watched); c.client.Can(read) {
		c.repeatUntil(end, ofKind(c.kind, readAfterwards), read, func(call *trace.Call) bool { return shown(call.Answer) == c.valueAt(2) })
	}
}

// confirm repeats a write until it succeeds. A library may refuse to deregister an instance whose registration has failed.
// So an instance is registered again after a failed deregistration.
func (c *busyClient) confirm(w *repeatedWrite, end time.Duration, step string) bool {
	if w.last.Op == adapter.OpDeregister {
		first := c.client.Call(step, w.last)
		if first.Succeeded() {
			return true
		}

		registration := w.last
		registration.Op = adapter.OpRegister
		isRegistered := c.repeatUntil(end, step, registration, (*trace.Call).Succeeded)
		if !isRegistered {
			return false
		}
	}
	return c.repeatUntil(end, step, w.last, (*trace.Call).Succeeded)
}

// repeatUntil makes a call once a second until it is right, and reports whether it was. The last call begins when the time is over.
func (c *busyClient) repeatUntil(end time.Duration, step string, command adapter.Command, isRight func(*trace.Call) bool) bool {
	for {
		call := c.client.Call(step, command)
		if isRight(call) || call.At > end {
			return isRight(call)
		}
		c.Sleep(time.Second)
	}
}

// differenceOnServer names the first instance whose last call had an operation, and on which the server disagrees, or returns "".
func (c *busyClient) differenceOnServer(op adapter.Op) string {
	for _, w := range c.writes {
		if w.last.Op != op {
			continue
		}

		item := itemOfCommand(w.last, c.namespace)
		hosts := c.server.Hosts(naming.ServiceKey{Namespace: cmp.Or(c.namespace, api.DefaultNamespace), Group: item.Group, Name: item.Name})
		isWanted := op == adapter.OpRegister
		switch {
		case !isWanted && len(hosts) > 0:
			return fmt.Sprintf("the server still had %s, which the client %s had deregistered,", item, c.client.Name())
		case isWanted && len(hosts) == 0:
			return fmt.Sprintf("the server lacked %s of the client %s", item, c.client.Name())
		case isWanted:
			if difference := differenceOf(w.last.Instance, new(adapter.Instance(hosts[0]))); difference != "" {
				return fmt.Sprintf("the server had %s with %s", item, difference)
			}
		}
	}
	return ""
}

package suite

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// This file has the steps of the one scenario in which the features of a library meet each other.

// concurrencySeed chooses the settings, the calls and the faults. It is constant, so that two builds of a library get the same choices.
const concurrencySeed = 1

// Steps of the scenario; see ofKind.
const (
	seedMark         = "seed"
	callInFlapping   = "call while connections flap"
	callAfterwards   = "call after the faults"
	changeInFault    = "change during the faults"
	changeAfterwards = "change after the faults"
	stayingAdded     = "listener that stays"
	readAfterwards   = "read after the faults"
	closeOfAll       = "close of all clients"
)

// concurrencySize says how much the scenario does.
type concurrencySize struct {
	clients int
	// mostInstances is the limit for the instances of one client.
	mostInstances int
	flapping      time.Duration
	// mostRenewed is the number of listeners that one configuration client adds again in each round. Other clients have one such listener.
	mostRenewed, rounds int
}

var (
	// A race between the removal and the addition of a listener shows about once in 400 attempts.
	fullSize = concurrencySize{clients: 24, mostInstances: 24, flapping: 20 * time.Second, mostRenewed: 256, rounds: 8}
	// sizeInMemory keeps the tests of nacos-tck cheap. The defects of their client do not depend on chance.
	sizeInMemory = concurrencySize{clients: 6, mostInstances: 3, flapping: 3 * time.Second, mostRenewed: 2, rounds: 2}
)

func concurrencyScenario() Scenario {
	return Scenario{
		ID: "concurrency.flapping",
		Description: "Many clients with random settings make calls concurrently while their connections flap. " +
			"Then they remove and add listeners, and are closed at the same time.",
		Duration: 60 * time.Second, Needs: needs{asksAny}, Run: callConcurrently,
		Checks: slices.Concat(
			perKind("concurrency.calls-recover", callsRecover, toAsk),
			[]Check{
				{ID: "concurrency.instances-restored.registered", Needs: registers, Verify: instancesAreRight(adapter.OpRegister)},
				{
					ID: "concurrency.instances-restored.deregistered", Needs: needs{adapter.CanRegister, adapter.CanDeregister},
					Verify: instancesAreRight(adapter.OpDeregister),
				},
			},
			perKind("concurrency.data-current", dataIsCurrent, toAsk, toReadOrListen),
			perKind("concurrency.listeners-added-again", renewedListenersHear, toAsk, toListen, toUnlisten),
			perKind("concurrency.closes", allClose, toAsk, toClose),
		),
	}
}

// application has many clients in one process.
type application struct {
	*harness.Env
	size    concurrencySize
	servers []*refserver.Server
	clients []*busyClient
}

func callConcurrently(e *harness.Env) {
	a := &application{Env: e, size: fullSize}
	if e.InMemory {
		a.size = sizeInMemory
	}

	a.Note(0, seedMark, strconv.Itoa(concurrencySeed))
	a.generateClients()
	a.each((*busyClient).setUp)
	a.Sleep(settlingTime)

	a.callWhileFlapping()
	a.awaitState()
	a.renewListeners()
	awaitAnswers(e)

	a.Mark(closeOfAll)
	a.passing(callsRecover).each(func(c *busyClient) { c.client.Call(ofKind(c.kind, closeOfAll), adapter.Command{Op: adapter.OpClose}) })
	a.Sleep(time.Second)
}

// each runs a step for all clients at the same time.
func (a *application) each(step func(*busyClient)) {
	var steps []func()
	for _, c := range a.clients {
		steps = append(steps, func() { step(c) })
	}
	a.Together(steps...)
}

// passing returns the application with only the kinds of clients for which a check passes.
func (a *application) passing(check func(adapter.Capability) Verify) *application {
	part := *a
	for _, kind := range bothKinds {
		if !a.Holds(func(t *trace.Trace) bool { return check(kind)(t).Passed() }) {
			part.clients = slices.DeleteFunc(slices.Clone(part.clients), func(c *busyClient) bool { return c.kind == kind })
		}
	}
	return &part
}

// change gives some names of each client a new version.
func (a *application) change(step string, version int, namesOf func(*busyClient) []string) {
	for _, kind := range bothKinds {
		if at := slices.IndexFunc(a.clients, func(c *busyClient) bool { return c.kind == kind }); at >= 0 {
			a.Mark(ofKind(kind, step), a.clients[at].valueAt(version))
		}
	}
	for _, c := range a.clients {
		c.store(version, namesOf(c)...)
	}
}

func watchedOf(c *busyClient) []string { return []string{c.watched} }

func (a *application) callWhileFlapping() {
	end := a.Now() + a.size.flapping

	// The last change comes when no client can learn of it, so that all have to catch up.
	flap := func() {
		a.Flap(rand.New(rand.NewPCG(concurrencySeed, 0)), a.size.flapping, func() { a.change(changeInFault, 2, watchedOf) }, a.servers...)
	}
	a.Together(flap, func() { a.each(func(c *busyClient) { c.callUntil(end) }) })
}

// awaitState waits until the servers have the instances of the clients, and the clients the data of the servers.
func (a *application) awaitState() {
	var end time.Duration
	a.Holds(func(t *trace.Trace) bool {
		end = t.Faults[0].Until() + recoveryTime + time.Second
		return true
	})

	for _, c := range a.clients {
		c.giveUpLastInstance()
	}

	// Nothing waits for a blocked client, which would make the others look late.
	var hasCalled atomic.Bool
	call := func() {
		a.each(func(c *busyClient) { c.recoverUntil(end) })
		hasCalled.Store(true)
	}
	a.Together(call, func() { a.watchState(end, &hasCalled) })

	current := a.passing(callsRecover).passing(caughtUp)
	current.change(changeAfterwards, 3, watchedOf)
	current.awaitListeners(recoveryTime, stayingAdded, changeAfterwards)
}

// watchState looks at the servers and the clients once a second, until they have agreed for a while or the time is over.
func (a *application) watchState(end time.Duration, hasCalled *atomic.Bool) {
	// By then a heartbeat or a redo would have brought back an instance.
	const steadySamples = 7

	for agreed := 0; ; a.Sleep(time.Second) {
		isLast := a.Now() > end
		hasData := hasCalled.Load() && a.Holds(noneIsBehind)
		hasInstances := a.noteInstances()

		agreed++
		if !hasData || !hasInstances {
			agreed = 0
		}
		if isLast || agreed == steadySamples {
			return
		}
	}
}

func noneIsBehind(t *trace.Trace) bool {
	return !slices.ContainsFunc(bothKinds, func(kind adapter.Capability) bool { return caughtUp(kind)(t).Code == trace.Unexercised })
}

// noteInstances notes how the instances on the servers differ from the last calls of the clients, and reports whether they agree.
func (a *application) noteInstances() bool {
	agree := true
	for _, op := range []adapter.Op{adapter.OpRegister, adapter.OpDeregister} {
		var difference string
		for _, c := range a.clients {
			difference = cmp.Or(difference, c.differenceOnServer(op))
		}

		a.Mark(differenceAfter(op), difference)
		agree = agree && difference == ""
	}
	return agree
}

// differenceAfter names the marks about the instances whose last call had an operation.
func differenceAfter(op adapter.Op) string { return "difference of the instances after " + string(op) }

// awaitListeners waits until the listeners that the calls of a step have added have got a change.
func (a *application) awaitListeners(limit time.Duration, added, change string) {
	var checks []Verify
	for _, kind := range bothKinds {
		if slices.ContainsFunc(a.clients, func(c *busyClient) bool { return c.kind == kind && c.canListen() }) {
			checks = append(checks, allHear(kind, added, change))
		}
	}
	a.AwaitPass(limit, checks...)
}

func addedInRound(round int) string { return fmt.Sprintf("listener of round %d", round) }

func changeOfRound(round int) string { return fmt.Sprintf("change of round %d", round) }

// renewListeners lets the clients replace listeners. Each round has a change, because the next round would repair a
// listener that has been lost.
func (a *application) renewListeners() {
	const longest = 20 * time.Second

	renewing := a.passing(dataIsCurrent)
	renewing.clients = slices.DeleteFunc(slices.Clone(renewing.clients), func(c *busyClient) bool { return len(c.renewed) == 0 })
	renewing.each(func(c *busyClient) { c.addListeners(c.renewed) })

	end := a.Now() + longest
	for round := 1; round <= a.size.rounds && a.Now() < end; round++ {
		for _, c := range renewing.clients {
			c.renewAll(addedInRound(round))
		}
		renewing.change(changeOfRound(round), 1+round, (*busyClient).renewedNames)
		renewing.awaitListeners(harness.SetUpTime, addedInRound(round), changeOfRound(round))
	}
}

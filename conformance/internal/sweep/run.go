package sweep

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// mostCases is how many cases of a scenario are under way. Nearly all of them wait.
	mostCases = 128
	// mostRequests is how many of them have a request on the server, so that the timed scenarios beside them are not disturbed.
	mostRequests = 3
	// repetitions is how often a difference must show again before it counts.
	repetitions = 2
	// raceChances is how many attempts one repetition of a race can have.
	raceChances = 5
)

// run sends the cases of one scenario to a server.
type run struct {
	*Sweep
	target *fixtures.Target
	// space is the random part of the namespace that the cases share, and secret the password of their users.
	space, secret string
	turns         chan struct{}

	clientsMu sync.Mutex
	clients   map[clientKey]*wire.HTTPClient
}

type clientKey struct {
	isConsole, isAnonymous bool
	token                  client.Token
}

func (s *Sweep) newRun(target *fixtures.Target) *run {
	return &run{
		Sweep: s, target: target, space: newID(), secret: strings.ToLower(rand.Text()),
		turns: make(chan struct{}, mostRequests), clients: map[clientKey]*wire.HTTPClient{},
	}
}

func (r *run) closeClients() {
	for _, c := range r.clients {
		c.Close()
	}
}

func (r *run) takeTurn() (end func()) {
	r.turns <- struct{}{}
	return func() { <-r.turns }
}

func (r *run) httpClient(isConsole bool, credentials wire.Credentials) *wire.HTTPClient {
	key := clientKey{isConsole: isConsole, isAnonymous: credentials == nil}
	key.token, _ = credentials.(client.Token)

	r.clientsMu.Lock()
	defer r.clientsMu.Unlock()
	if r.clients[key] == nil {
		o := r.target.HTTPOptions()
		o.Credentials = credentials
		if isConsole {
			o.Address = r.target.Console
			o.ContextPath = ""
		}
		r.clients[key] = wire.NewHTTPClient(o)
	}
	return r.clients[key]
}

// waitOutVisibility waits as long as the catalogue allows a write to take, and longer while the server lags.
func (r *run) waitOutVisibility(ctx context.Context) {
	unrecorded := engine.NewRecorder("", time.Now(), func(reports.Event) {})
	_ = client.Run(ctx, r.target, unrecorded, api.AnyHTTP, (*client.Session).WaitOutVisibilityLimit) // it has no prerequisites
}

// sendAll sends each case, and repeats those that differ until their check has one that always does.
func (r *run) sendAll(ctx context.Context, cases []*testCase, record func(*testCase, *attempt)) {
	suspects := r.round(ctx, cases, false, record)

	for perCheck := 4; len(suspects) > 0 && ctx.Err() == nil; perCheck *= 8 {
		var repeated, later []*testCase
		taken := map[string]int{}
		for _, c := range suspects {
			taken[c.check()]++
			if taken[c.check()] <= perCheck {
				repeated = append(repeated, c)
			} else {
				later = append(later, c)
			}
		}

		for range repetitions {
			repeated = r.round(ctx, repeated, true, record)
		}

		hasFailed := map[string]bool{}
		for _, c := range repeated {
			hasFailed[c.check()] = true
		}
		suspects = slices.DeleteFunc(later, func(c *testCase) bool { return hasFailed[c.check()] })
	}
}

// sharedState names a state that several cases use.
type sharedState struct {
	area *description.Area
	name string
}

// shared returns the state that a case does not create for itself. Its name is empty if there is none.
func (c *testCase) shared() sharedState {
	switch {
	case c.class == byCaller:
		return sharedState{description.Load().Operations["login"].Area, callersState}
	case c.route.IsWrite():
		return sharedState{c.route.Area, c.route.Needs}
	}
	return sharedState{c.route.Area, c.state}
}

// round makes one attempt at each case, and returns the cases that differ. Calls of record do not overlap.
func (r *run) round(ctx context.Context, cases []*testCase, isPatient bool, record func(*testCase, *attempt)) []*testCase {
	byState := map[sharedState][]*testCase{}
	for _, c := range cases {
		byState[c.shared()] = append(byState[c.shared()], c)
	}

	var mu sync.Mutex
	differs := map[*testCase]bool{}
	note := func(c *testCase, a *attempt) {
		mu.Lock()
		defer mu.Unlock()
		differs[c] = a.differs(c)
		record(c, a)
	}

	var states sync.WaitGroup
	places := make(chan struct{}, mostCases)
	for state, group := range byState {
		states.Go(func() {
			owner := r.createShared(ctx, state, isPatient)
			defer owner.close(ctx)

			var attempts sync.WaitGroup
			for _, c := range group {
				// A new case queues behind the requests of the others. So a slow server gets fewer at once, and their instances do not expire.
				places <- struct{}{}
				endTurn := r.takeTurn()
				endTurn()

				attempts.Go(func() {
					defer func() { <-places }()
					owner.tryUntilDifferent(ctx, c, note)
				})
			}
			attempts.Wait()
		})
	}
	states.Wait()

	return slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return !differs[c] })
}

// twinsState has a namespace of its own, so that its lists do not show the data of other cases.
const twinsState = "twins"

func (r *run) createShared(ctx context.Context, state sharedState, isPatient bool) *attempt {
	owner := r.newAttempt(isPatient)
	if state.name == twinsState {
		owner.variables["space"] = owner.variables["id"]
	}

	owner.create(ctx, r.line.parse(state.area.States[state.name]))
	switch state.name {
	case callersState:
		owner.logIn(ctx)
	case twinsState:
		r.waitOutVisibility(ctx) // hundreds of cases would have to be repeated
	}
	return owner
}

// tryUntilDifferent is try, but gives the repetition of a race several chances to differ again. It records the last attempt.
func (a *attempt) tryUntilDifferent(ctx context.Context, c *testCase, record func(*testCase, *attempt)) {
	chances := 1
	if c.class == racing && a.isPatient {
		chances = raceChances
	}

	for chances > 0 {
		chances--
		a.try(ctx, c, func(c *testCase, own *attempt) {
			if chances == 0 || own.differs(c) {
				chances = 0
				record(c, own)
			}
		})
	}
}

// try makes an attempt at a case, beside the shared state that the receiver has created.
func (a *attempt) try(ctx context.Context, c *testCase, record func(*testCase, *attempt)) {
	own := a.newAttempt(a.isPatient)
	defer own.close(ctx)

	switch {
	case a.observed.Blocked != "":
		own.observed = a.observed
		own.exchanges = a.exchanges
		own.isSlow = a.isSlow
	case c.class == byCaller:
		own.credentials = a.tokens[c.caller.name]
		own.read(ctx, c)
	case c.route.IsWrite():
		own.write(ctx, c)
	case c.state == "":
		own.variables["space"] = own.variables["id"] // a namespace without data
		own.read(ctx, c)
	default:
		own.variables = maps.Clone(a.variables)
		own.read(ctx, c)
	}

	if c.class == malformed || c.class == byCaller {
		own.observed.Answer.Facts = nil
	}
	if c.class == byCaller {
		own.observed.Wording = wording{}
	}
	if ctx.Err() == nil {
		record(c, own)
	}
}

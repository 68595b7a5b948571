package sweep

import (
	"context"
	"crypto/rand"
	"fmt"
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
	// mostKeptCases is mostCases for a run that keeps whole answers, and has several times as many attempts.
	mostKeptCases = 640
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
	// hasOtherSettings is true on a server of furtherServers.
	hasOtherSettings bool
	// turns limits the requests on the server, places the cases under way, and alone the cases that must not run side by side.
	turns, places, alone chan struct{}

	clientsMu sync.Mutex
	clients   map[clientKey]*wire.HTTPClient

	// earlierReads has the results that readOneBefore shares.
	earlierReads sync.Map

	failedMu       sync.Mutex
	failedRequests []failedRequest
}

type clientKey struct {
	isConsole, isAnonymous bool
	token                  client.Token
}

func (s *Sweep) newRun(target *fixtures.Target) *run {
	places := mostCases
	if s.keepsAnswers() && s.MayLeaveData {
		places = mostKeptCases
	}

	return &run{
		Sweep: s, target: target, space: newID(), secret: strings.ToLower(rand.Text()),
		turns: make(chan struct{}, mostRequests), places: make(chan struct{}, places), alone: make(chan struct{}, 1),
		clients: map[clientKey]*wire.HTTPClient{},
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

// awaitEarlierWrites waits until the server shows the writes so far. It returns false if the server is too slow for that.
func (r *run) awaitEarlierWrites(ctx context.Context) (areVisible bool) {
	unrecorded := engine.NewRecorder("", time.Now(), func(reports.Event) {})
	wait := func(s *client.Session) { areVisible = s.AwaitEarlierWrites(distinctPause) }
	_ = client.Run(ctx, r.target, unrecorded, api.AnyHTTP, wait) // it has no prerequisites
	return areVisible
}

// repeatDiffering repeats all cases that differ from the recording, because an excuse names each failing case.
// A few cases of each check come first, so that a slow server gets its verdicts.
func (r *run) repeatDiffering(ctx context.Context, differing []*testCase, record func(*testCase, *attempt)) {
	const firstCases = 4

	var first, later []*testCase
	taken := map[string]int{}
	for _, c := range differing {
		taken[c.check()]++
		if taken[c.check()] <= firstCases {
			first = append(first, c)
		} else if c.binding != noDifferences {
			later = append(later, c)
		}
	}

	for _, cases := range [][]*testCase{first, later} {
		for range repetitions {
			cases = r.round(ctx, cases, true, record)
		}
	}
}

// sharedState names a state that several cases use.
type sharedState struct {
	area *description.Area
	name string
	// namespace describes the namespace of its data, if that is not the ordinary one.
	namespace string
	// hasOwnSpace is true if no other state is in its namespace, so that its lists do not show the data of other cases.
	hasOwnSpace bool
}

// twinsState has the data that most reads share.
const twinsState = "twins"

// shared returns the state that a case does not create for itself, with its steps. The name is empty if there is none.
func (r *run) shared(c *testCase) (sharedState, []step) {
	area := c.route.Area
	switch {
	case c.isSequence:
		return sharedState{area: area}, nil
	case c.class == byCaller:
		area = description.Load().Operations["login"].Area
		return sharedState{area: area, name: callersState, hasOwnSpace: true}, r.parse(area.States[callersState])
	case c.route.IsWrite():
		return sharedState{area: area, name: c.route.Needs, hasOwnSpace: c.route.Needs != ""}, r.parse(area.States[c.route.Needs])
	}

	hasOwnSpace := c.state == twinsState || !c.isKnown
	return sharedState{area: area, name: c.state, namespace: fmt.Sprint(c.subject), hasOwnSpace: hasOwnSpace}, c.given
}

// round makes one attempt at each case, and returns the cases that differ. Calls of record do not overlap.
func (r *run) round(ctx context.Context, cases []*testCase, waitsLong bool, record func(*testCase, *attempt)) []*testCase {
	byState := map[sharedState][]*testCase{}
	steps := map[sharedState][]step{}
	for _, c := range cases {
		state, given := r.shared(c)
		byState[state] = append(byState[state], c)
		steps[state] = given
	}

	var mu sync.Mutex
	differs := map[*testCase]bool{}
	note := func(c *testCase, a *attempt) {
		isDifferent := a.differs(c)
		mu.Lock()
		defer mu.Unlock()
		differs[c] = isDifferent
		record(c, a)
	}

	var states sync.WaitGroup
	for state, group := range byState {
		states.Go(func() {
			for len(group) > 0 && ctx.Err() == nil {
				owner := r.newAttempt(waitsLong)
				owner.createShared(ctx, state, steps[state], group[0])
				group = owner.attemptAll(ctx, group, note)
				owner.close(ctx)
			}
		})
	}
	states.Wait()

	return slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return !differs[c] })
}

func (a *attempt) createShared(ctx context.Context, state sharedState, steps []step, example *testCase) {
	a.errorsOf = example
	a.place = "the state " + state.name
	if !example.route.IsWrite() {
		maps.Copy(a.variables, example.subject)
	}
	if state.hasOwnSpace {
		a.variables["space"] = a.variables["id"]
	}

	began := time.Now()
	// Not every server keeps instances for as long as their metadata asks, and no recording would show that they have expired.
	if a.keepsAnswers() && state.area.Name == description.NamingArea && len(steps) > 0 {
		a.renewAt = began.Add(instanceLife - slowAnswer)
	}

	a.create(ctx, steps)
	switch state.name {
	case callersState:
		a.logIn(ctx)
	case twinsState:
		a.waitOutVisibility(ctx) // hundreds of cases would have to be repeated
	}
	a.creation = time.Since(began)
	a.began = began
}

// attemptAll makes an attempt at each case, beside the shared state that the receiver has created.
// It returns the cases for which that state has become too old.
func (a *attempt) attemptAll(ctx context.Context, cases []*testCase, record func(*testCase, *attempt)) (rest []*testCase) {
	const fewestCases = 20 // so that a very slow server does not only create states
	var attempts sync.WaitGroup
	defer attempts.Wait()

	for i, c := range cases {
		isOld := !a.renewAt.IsZero() && time.Now().After(a.renewAt)
		if i >= fewestCases && (isOld || a.hasLostIdleConnection()) {
			return cases[i:]
		}

		if c.isAlone || c.spoilsOwnReads() {
			a.alone <- struct{}{}
			a.attemptOnce(ctx, c, record)
			<-a.alone
			continue
		}

		// A new case queues behind the requests of the others. So a slow server gets fewer at once, and their instances do not expire.
		a.places <- struct{}{}
		endTurn := a.takeTurn()
		endTurn()

		attempts.Go(func() {
			defer func() { <-a.places }()
			a.attemptUntilDifferent(ctx, c, record)
		})
	}
	return nil
}

// attemptUntilDifferent is attemptOnce, but gives the repetition of a race several chances to differ again. It records the last attempt.
func (a *attempt) attemptUntilDifferent(ctx context.Context, c *testCase, record func(*testCase, *attempt)) {
	chances := 1
	if c.class == racing && a.waitsLong {
		chances = raceChances
	}

	for chances > 0 {
		chances--
		a.attemptOnce(ctx, c, func(c *testCase, own *attempt) {
			if chances == 0 || own.differs(c) {
				chances = 0
				record(c, own)
			}
		})
	}
}

// attemptOnce makes an attempt at a case, beside the shared state that the receiver has created.
func (a *attempt) attemptOnce(ctx context.Context, c *testCase, record func(*testCase, *attempt)) {
	own := a.newAttempt(a.waitsLong)
	defer own.close(ctx)

	own.errorsOf = c
	own.place = c.id()
	own.isAlone = c.isAlone
	own.readsAtOnce = c.isAlone && !c.sends(showsLate) // the pauses of cases that run alone would add up
	own.isExtra = c.isExtra
	own.tokens = a.tokens
	own.variables["space"] = a.variables["space"]
	own.sent = slices.Clone(a.sent)

	switch sent := a.formToSend(c); {
	case a.observed.Blocked != "":
		own.observed = a.observed
		own.whole = a.whole
		own.exchanges = a.exchanges
		own.request = a.request
		own.isSlow = a.isSlow
	case c.isSequence:
		own.sendSequence(ctx, c)
	case c.class == byCaller:
		own.write(ctx, sent)
	case c.route.IsWrite():
		if c.isHarmful && c.route.Needs == "" { // a blank name spoils the lists of its namespace
			own.variables["space"] = own.variables["id"]
		}
		own.write(ctx, c)
	case c.state == "":
		own.variables["space"] = own.variables["id"] // a namespace without data
		own.read(ctx, c)
	default:
		own.variables = maps.Clone(a.variables)
		own.read(ctx, c)
		own.isSlow = own.isSlow || (a.isSlow && a.keepsAnswers()) || a.mayHaveExpired(c) || a.hasLostIdleConnection()
	}

	if c.class == malformed || c.class == byCaller {
		own.observed.Answer.Facts = nil
	}
	if ctx.Err() == nil {
		record(c, own)
	}
}

// mayHaveExpired reports whether a read has come too late for the instances of the shared state. Most reads are of the twins, whose
// instances ask for long timeouts. Repeating those would keep a server that is slow throughout from finishing.
func (a *attempt) mayHaveExpired(c *testCase) bool {
	isOfTwins := c.state == twinsState && c.subject == nil
	isLate := !a.renewAt.IsZero() && time.Since(a.renewAt) > slowAnswer
	return isLate && !(isOfTwins && a.creation > instanceLife/3)
}

// hasLostIdleConnection reports whether the server has closed a connection of a shared state that has lasted for a while. A busy Nacos
// does that to idle connections, and then forgets their listeners and instances.
func (a *attempt) hasLostIdleConnection() bool {
	return time.Since(a.began) >= instanceLife && a.hasLostConnection()
}

// hasLostConnection reports whether a connection has ended, and with it the data that belongs to the connection.
func (a *attempt) hasLostConnection() bool {
	for _, conn := range a.connections {
		if isClosed(conn) {
			return true
		}
	}
	return false
}

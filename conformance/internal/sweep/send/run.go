// Package send makes attempts at cases, deletes their data, and writes the events that package judge reads.
// Run.Record shows the steps.
package send

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// mostCases is how many cases of a scenario are under way. Nearly all of them wait.
	mostCases = 128
	// mostKeptCases is mostCases for a run that keeps whole answers, and has several times as many attempts. It also holds for the
	// repetitions on a server that ends with the run, each of which waits for seconds.
	mostKeptCases = 640
	// mostRequests is how many of them have a request on the server, so that the timed scenarios beside them are not disturbed.
	mostRequests = 3
)

// Run sends the cases of one scenario to a server.
type Run struct {
	Line       *testcase.Line
	Deployment *testcase.Deployment
	Oracle     *judge.Oracle
	// Answers gets the whole answers, or is nil.
	Answers *baseline.File
	// TriesBothOrders also sends the rival of each race first. Otherwise chance decides whether a run sees that order.
	TriesBothOrders bool
	// Intercept lets tests change requests and answers. It can be nil.
	Intercept func(next Transport) Transport

	Target *fixtures.Target
	// space is the random part of the namespace that the cases share, and secret the password of their users.
	space, secret string
	// hasOtherSettings is true on a server of FurtherServers.
	hasOtherSettings bool
	// expectCases adds repetitions to the progress of the run. It can be nil.
	expectCases func(int)
	turns       *client.Turns
	// places limits the cases under way, and alone the cases that must not run side by side.
	places, alone chan struct{}

	clientsMu sync.Mutex
	clients   map[clientKey]*wire.HTTPClient

	configCache configCache
	// earlierReads has the results that readOneBefore shares.
	earlierReads sync.Map

	failedMu       sync.Mutex
	failedRequests []judge.FailedRequest
}

type clientKey struct {
	isConsole, isAnonymous bool
	token                  client.Token
}

// NewRun returns a run that keeps whole answers unless answers is nil.
func NewRun(target *fixtures.Target, d *testcase.Deployment, oracle *judge.Oracle, answers *baseline.File) *Run {
	places := mostCases
	if answers != nil && d.MayLeaveData {
		places = mostKeptCases
	}

	return &Run{
		Line: d.Line, Deployment: d, Oracle: oracle, Answers: answers, Target: target,
		space: newID(), secret: strings.ToLower(rand.Text()),
		turns: client.NewTurns(mostRequests), places: make(chan struct{}, places), alone: make(chan struct{}, 1),
		clients: map[clientKey]*wire.HTTPClient{}, configCache: configCache{turn: make(chan struct{}, 1)},
	}
}

func (r *Run) keepsAnswers() bool { return r.Answers != nil }

// AllowRequests sets how many requests may be on the server at once. Call it before the first request.
func (r *Run) AllowRequests(most int) { r.turns = client.NewTurns(most) }

// CloseClients closes the HTTP connections of the run.
func (r *Run) CloseClients() {
	for _, c := range r.clients {
		c.Close()
	}
}

// TakeTurn waits until the server may get another request.
func (r *Run) TakeTurn() (end func()) { return r.turns.Take() }

// turnsFor returns the turns for the requests of a route.
func (r *Run) turnsFor(ctx context.Context, route *operations.Route) *client.Turns {
	if route.Area.OwnTurns == 0 {
		return r.turns
	}
	return client.SharedTurns(ctx, route.Area, route.Area.OwnTurns)
}

func (r *Run) httpClient(isConsole bool, credentials wire.Credentials) *wire.HTTPClient {
	key := clientKey{isConsole: isConsole, isAnonymous: credentials == nil}
	key.token, _ = credentials.(client.Token)

	r.clientsMu.Lock()
	defer r.clientsMu.Unlock()
	if r.clients[key] == nil {
		o := r.Target.HTTPOptions()
		o.Credentials = credentials
		if isConsole {
			o.Address = r.Target.Console
			o.ContextPath = r.Target.ConsoleContextPath
		}
		r.clients[key] = wire.NewHTTPClient(o)
	}
	return r.clients[key]
}

// waitOutVisibility waits as long as the catalogue allows a write to take, and longer while the server lags.
func (r *Run) waitOutVisibility(ctx context.Context) {
	unrecorded := engine.NewRecorder("", time.Now(), func(reports.Event) {})
	_ = client.Run(ctx, r.Target, unrecorded, api.AnyHTTP, (*client.Session).WaitOutVisibilityLimit) // it has no prerequisites
}

// awaitEarlierWrites waits until the server shows the writes so far. It returns false if the server is too slow for that.
func (r *Run) awaitEarlierWrites(ctx context.Context, least time.Duration) (areVisible bool) {
	unrecorded := engine.NewRecorder("", time.Now(), func(reports.Event) {})
	wait := func(s *client.Session) { areVisible = s.AwaitEarlierWrites(least) }
	_ = client.Run(ctx, r.Target, unrecorded, api.AnyHTTP, wait) // it has no prerequisites
	return areVisible
}

// repeatDiffering repeats all cases that differ from the recording, because an excuse names each failing case.
// A few cases of each check come first, so that a slow server gets its verdicts.
func (r *Run) repeatDiffering(ctx context.Context, differing []*testcase.Case, record func(*testcase.Case, *Attempt)) {
	const firstCases = 4

	var first, later []*testcase.Case
	taken := map[string]int{}
	for _, c := range differing {
		taken[c.Check()]++
		if taken[c.Check()] <= firstCases {
			first = append(first, c)
		} else if c.Binding != testcase.NoDifferences {
			later = append(later, c)
		}
	}

	if r.Deployment.IsStarted && !r.keepsAnswers() {
		r.places = make(chan struct{}, mostKeptCases)
	}

	// Each round waits for seconds, so the first cases get their second repetition in the round that gives the later cases their first.
	first = r.Round(ctx, first, LongWaits, record)
	repetitions := map[*testcase.Case]int{}
	for _, c := range first {
		repetitions[c] = 1
	}

	for pending := slices.Concat(first, later); len(pending) > 0 && ctx.Err() == nil; {
		pending = r.Round(ctx, pending, LongWaits, record)
		for _, c := range pending {
			repetitions[c]++
		}
		pending = slices.DeleteFunc(pending, func(c *testcase.Case) bool { return repetitions[c] == judge.Repetitions })
	}
}

// sharedState names a state that several cases use.
type sharedState struct {
	area *operations.Area
	name string
	// namespace describes the namespace of its data, if that is not the ordinary one.
	namespace string
	// rights describes the rights of its user, in a state for testcase.Grantee.
	rights string
	// hasOwnSpace is true if no other state is in its namespace, so that its lists do not show the data of other cases.
	hasOwnSpace bool
}

// twinsState has the data that most reads share.
const twinsState = "twins"

// shared returns the state that a case does not create for itself, with its steps. The name is empty if there is none.
func (r *Run) shared(c *testcase.Case) (sharedState, []testcase.Step) {
	area := c.Route.Area
	switch {
	case c.Form == testcase.Sequence || c.Form == testcase.NextRead:
		return sharedState{area: area, name: c.Needs, hasOwnSpace: c.Needs != ""}, r.Line.Parse(area.States[c.Needs])
	case c.Class == testcase.ByCaller:
		return r.sharedByCallers(c)
	case c.Route.IsWrite():
		return sharedState{area: area, name: c.Route.Needs, hasOwnSpace: c.Route.Needs != ""}, r.Line.Parse(area.States[c.Route.Needs])
	}

	hasOwnSpace := c.State == twinsState || c.Origin != testcase.Known
	return sharedState{area: area, name: c.State, namespace: fmt.Sprint(c.ForAllSteps), hasOwnSpace: hasOwnSpace}, c.Given
}

// Round makes one attempt at each case, and returns the cases that differ. Calls of record do not overlap.
func (r *Run) Round(ctx context.Context, cases []*testcase.Case, pace Pace, record func(*testcase.Case, *Attempt)) []*testcase.Case {
	if pace == LongWaits && r.expectCases != nil {
		r.expectCases(len(cases))
	}

	byState := map[sharedState][]*testcase.Case{}
	steps := map[sharedState][]testcase.Step{}
	for _, c := range cases {
		state, given := r.shared(c)
		byState[state] = append(byState[state], c)
		steps[state] = given
	}

	var mu sync.Mutex
	differs := map[*testcase.Case]bool{}
	note := func(c *testcase.Case, a *Attempt) {
		isDifferent := a.Differs(c)
		mu.Lock()
		defer mu.Unlock()
		differs[c] = isDifferent
		record(c, a)
	}

	var states sync.WaitGroup
	for state, group := range byState {
		states.Go(func() {
			for len(group) > 0 && ctx.Err() == nil {
				owner := r.NewAttempt(pace)
				owner.createShared(ctx, state, steps[state], group[0])
				group = owner.attemptAll(ctx, group, note)
				owner.close(ctx)
			}
		})
	}
	states.Wait()

	return slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool { return !differs[c] })
}

func (a *Attempt) createShared(ctx context.Context, state sharedState, steps []testcase.Step, example *testcase.Case) {
	a.errorsOf = example
	a.place = "the state " + state.name
	if !example.Route.IsWrite() {
		maps.Copy(a.Variables, example.ForAllSteps)
	}
	if state.hasOwnSpace {
		a.Variables["space"] = a.Variables["id"]
	}
	a.chooseNamespace(state.area)
	if readsConfigCache(state.area) {
		a.visibility = afterConfigCache
	}

	began := time.Now()
	// Not every server keeps instances for as long as their metadata asks, and no recording would show that they have expired.
	if a.run.keepsAnswers() && state.area.Name == operations.NamingArea && len(steps) > 0 {
		a.expiresAt = began.Add(instanceLife)
	}

	a.Create(ctx, steps)
	switch {
	case state.area.IsUnrecorded: // a user's states can have any name
	case state.name == testcase.CallersState:
		a.logIn(ctx, example.Caller)
	case state.name == twinsState:
		a.run.waitOutVisibility(ctx) // hundreds of cases would have to be repeated
	}
	a.creation = time.Since(began)
	a.began = began
}

// attemptAll makes an attempt at each case, beside the shared state that the receiver has created.
// It returns the cases for which that state has become too old.
func (a *Attempt) attemptAll(ctx context.Context, cases []*testcase.Case, record func(*testcase.Case, *Attempt)) (rest []*testcase.Case) {
	const fewestCases = 20 // so that a very slow server does not only create states
	var attempts sync.WaitGroup
	defer attempts.Wait()

	for i, c := range cases {
		if i >= fewestCases && (a.outlivesDataIn(SlowAnswer) || a.hasLostIdleConnection()) {
			return cases[i:]
		}

		if c.Schedule == testcase.Alone || c.SpoilsOwnReads() || c.Route.SharesValue {
			a.run.alone <- struct{}{}
			if c.Route.SharesValue && c.Caller == nil && a.run.keepsAnswers() {
				a.run.NewAttempt(a.pace).Send(ctx, c.Route, nil)
			}

			a.attemptOnce(ctx, c, record)
			<-a.run.alone
			continue
		}

		a.run.places <- struct{}{}
		a.run.turnsFor(ctx, c.Route).AwaitRoom()

		attempts.Go(func() {
			defer func() { <-a.run.places }()
			a.attemptUntilDifferent(ctx, c, record)
		})
	}
	return nil
}

// attemptOnce makes an attempt at a case, beside the shared state that the receiver has created.
func (a *Attempt) attemptOnce(ctx context.Context, c *testcase.Case, record func(*testcase.Case, *Attempt)) {
	own := a.run.NewAttempt(a.pace)
	defer own.close(ctx)

	own.errorsOf = c
	own.place = c.ID()
	own.schedule = c.Schedule
	own.origin = c.Origin
	if c.Schedule == testcase.Alone && !c.Sends(showsLate) { // the pauses of cases that run alone would add up
		own.visibility = atOnce
	}
	if readsConfigCache(c.Route.Area) {
		own.visibility = afterConfigCache
	}
	own.tokens = a.tokens
	own.chooseNamespace(c.Route.Area)
	own.Observed.Avoided = cmp.Or(a.avoided, own.avoided)
	own.Variables["space"] = a.Variables["space"]
	own.sent = slices.Clone(a.sent)

	switch sent := a.run.Deployment.FormToSend(c); {
	case a.Observed.Blocked != "":
		own.Observed = a.Observed
		own.Whole = a.Whole
		own.exchanges = a.exchanges
		own.request = a.request
		own.Discarded = a.Discarded
	case c.Form == testcase.Sequence:
		own.sendSequence(ctx, c)
	case c.Form == testcase.NextRead:
		own.countStaleReads(ctx, c)
	case c.Class == testcase.ByCaller:
		own.write(ctx, sent)
	case c.Route.IsWrite():
		if c.Risk == testcase.SpoilsServer && c.Route.Needs == "" { // a blank name spoils the lists of its namespace
			own.Variables["space"] = own.Variables["id"]
		}
		own.write(ctx, sent)
	case c.State == "":
		own.Variables["space"] = own.Variables["id"] // a namespace without data
		own.read(ctx, c)
	default:
		own.Variables = maps.Clone(a.Variables)
		own.expiresAt = a.expiresAt
		own.read(ctx, c)
		own.discard(a.whyUnusable(c))
		own.hasOldInstances = a.hasOutlivedData()
	}

	if c.Class == testcase.Malformed || c.Class == testcase.ByCaller {
		own.Observed.Answer.Facts = nil
	}
	if ctx.Err() == nil {
		record(c, own)
	}
}

// whyUnusable returns why the shared state of the receiver may have given a read a wrong answer.
func (a *Attempt) whyUnusable(c *testcase.Case) DiscardReason {
	switch {
	case a.Discarded != Usable && a.run.keepsAnswers():
		return slowSetup
	case a.mayHaveExpired(c):
		return expiredData
	case a.hasLostIdleConnection():
		return lostConnection
	}
	return Usable
}

// mayHaveExpired reports whether a read has come too late for the shared state. Most reads are of the twins, whose instances ask for
// long timeouts. Repeating those would keep a server that is slow throughout from finishing. But the twins also have an empty service.
func (a *Attempt) mayHaveExpired(c *testcase.Case) bool {
	isOfTwins := c.State == twinsState && c.ForAllSteps == nil
	return a.hasOutlivedData() && (!isOfTwins || a.creation <= instanceLife/3 || time.Since(a.began) >= remainsLife)
}

// hasLostIdleConnection reports whether the server has closed a connection of a shared state that has lasted for a while. A busy Nacos
// does that to idle connections, and then forgets their listeners and instances.
func (a *Attempt) hasLostIdleConnection() bool {
	return time.Since(a.began) >= instanceLife && a.hasLostConnection()
}

// hasLostConnection reports whether a connection has ended, and with it the data that belongs to the connection.
func (a *Attempt) hasLostConnection() bool {
	for _, conn := range a.Connections {
		if IsClosed(conn) {
			return true
		}
	}
	return false
}

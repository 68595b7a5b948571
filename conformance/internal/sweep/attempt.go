package sweep

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
)

const (
	// briefPause is enough for most writes to show. A case that differs after it is repeated with the limit of the catalogue.
	briefPause = 700 * time.Millisecond
	// distinctPause is long enough for a database with whole seconds to give two writes different times.
	distinctPause = 1100 * time.Millisecond
	// reloadTime is how long a change of accounts may take: Nacos reloads them every 15 s.
	reloadTime = 17 * time.Second
	// instanceLife is how long an instance without heartbeats certainly stays healthy.
	instanceLife = 14 * time.Second
	// lateEffect is how much longer a repeated case reads, until it sees the recorded effect.
	lateEffect = 4 * time.Second
)

// attempt sends one case, or creates a state that several cases share. It has names of its own.
type attempt struct {
	*run
	// waitsLong is true for a repetition, which waits as long as the catalogue allows a write to take.
	waitsLong   bool
	variables   description.Variables
	credentials wire.Credentials
	// tokens are set in the state callersState.
	tokens   map[string]wire.Credentials
	observed observation
	// whole has the whole answers, if the run keeps them. marks has the times and ids that each read has shown before the write.
	whole baseline.Attempt
	marks []baseline.Marks
	// isAlone is true if nothing runs beside the attempt.
	isAlone bool
	// readsAtOnce is true if the attempt needs no pause between a write and a read.
	readsAtOnce bool
	// isExtra is true for a case of extra_cases.go.
	isExtra bool
	// renewAt is when a shared state must be created again, and zero for a state that lasts.
	renewAt time.Time
	// began is when the creation of a shared state has begun, and creation the time that it has taken.
	began    time.Time
	creation time.Duration
	// skipsUndo is true while the attempt sends a request that must not be undone.
	skipsUndo bool
	// isLost is true if a write was acknowledged, and no read has shown it for as long as a write may take.
	isLost bool
	// errorsOf is the case for which errors of the server count, or nil. lastErrors has the kind of the last answer of each route.
	errorsOf   *testCase
	lastErrors map[string]string
	// isRacing is true during a race, whose loser Nacos may fail.
	isRacing bool
	// place is the id of the case, or names the shared state.
	place string

	mu          sync.Mutex // the two requests of a race run side by side
	connections map[string]*session.Conn
	changes     []*undo.Entry
	// refused are the changes of the requests that the server has not admitted.
	refused   []*undo.Entry
	exchanges []exchange
	// sent has the requests so far, and request is the index of the one that the case is about.
	sent    []description.Request
	request int
	// senders has the caller of each request of a sequence, and waits the long waits after it, by the index in sent.
	senders map[int]string
	waits   map[int]time.Duration
	// isSlow is true if the server has taken so long that a difference proves nothing.
	isSlow bool
	// hasServerError is true if any request has got a status of 500 or above.
	hasServerError atomic.Bool
}

func newID() string { return redact.TestID(rand.Uint32()) }

func (r *run) newAttempt(waitsLong bool) *attempt {
	// All parts of the address have three digits, so that it is not the beginning of another one.
	address := fmt.Sprintf("127.%d.%d.%d", 128+rand.N(64), 100+rand.N(155), 100+rand.N(155))
	return &attempt{
		run: r, waitsLong: waitsLong, credentials: r.target.HTTPOptions().Credentials, connections: map[string]*session.Conn{},
		lastErrors: map[string]string{},
		variables: description.Variables{
			"id": newID(), "space": r.space, "address": address, "secret": r.secret, "connectionId": "none", "admin": r.target.User,
		},
	}
}

// names returns the replacer for the random names of the attempt.
func (a *attempt) names() *strings.Replacer {
	var pairs []string
	for _, name := range []string{"id", "space", "address", "secret"} {
		value := a.variables[name]
		pairs = append(pairs, value, "{"+name+"}", strings.ToUpper(value), "{"+strings.ToUpper(name)+"}")
	}
	return strings.NewReplacer(pairs...)
}

func (a *attempt) viewer(r *description.Route) viewer {
	return viewer{route: r, names: a.names()}
}

// showsLate reports whether a route writes data that even an idle Nacos serves only after a background task.
func showsLate(r *description.Route) bool {
	return r.IsWrite() && (r.Area.Name == description.ConfigArea || r.Area.Name == description.NamingArea)
}

func (a *attempt) wait(ctx context.Context, kind string) {
	switch {
	case kind == reload:
		poll.Sleep(ctx, reloadTime)
	case a.waitsLong && !a.readsAtOnce:
		a.waitOutVisibility(ctx)
	case a.waitsLong:
		poll.Sleep(ctx, briefPause)
	case a.readsAtOnce:
	case a.keepsAnswers(): // most of these cases have no recording that would show a read to be too early
		a.isSlow = !a.awaitEarlierWrites(ctx) || a.isSlow
	default:
		poll.Sleep(ctx, briefPause)
	}
}

// create sends the steps of a state, up to the first that fails.
func (a *attempt) create(ctx context.Context, steps []step) {
	needsPause := false
	for _, s := range steps {
		if s.route == nil {
			if needsPause || s.wait == reload {
				a.wait(ctx, s.wait)
			}
			needsPause = false
			continue
		}

		answer := a.sendPastCache(ctx, s)
		result := outcomeOf(s.route, answer.Answer)
		if result == accepted && !a.takeYields(s.route, answer.Body) {
			result = refused
		}
		if result != accepted {
			a.block(s, answer, result)
			return
		}
		needsPause = true
	}

	if first := a.connections[""]; first != nil {
		a.variables["connectionId"] = first.ID
	}
	if needsPause {
		a.wait(ctx, pause)
	}
}

// block notes the step that has failed to create the state.
func (a *attempt) block(s step, answer response, result compare.Outcome) {
	a.observed = observation{Blocked: s.route.String(), Answer: view{Outcome: result}, Wording: a.viewer(s.route).wording(answer.Answer, result)}
	a.whole = baseline.Attempt{IsBlocked: true}
	a.whole.Answer, _ = a.readWhole(a.wholeReader(s.route, s.with), answer)
	a.request = len(a.sent) - 1
}

// takeYields sets the variables that a step yields. It returns false if the answer lacks a property that a template names.
func (a *attempt) takeYields(r *description.Route, body string) bool {
	for variable, template := range r.Yields {
		// Ids have more digits than a decoded number keeps.
		property := regexp.QuoteMeta(r.Area.Expand(template, a.variables))
		found := regexp.MustCompile(`"` + property + `":\s*("[^"]*"|\{[^}]*\}|[^\s,}]+)`).FindStringSubmatch(body)

		if found != nil && found[1] != "null" {
			a.variables[variable] = strings.Trim(found[1], `"`)
		} else if strings.Contains(template, "{") {
			return false
		}
	}
	return true
}

// sendPastCache repeats a step that the server refuses because its cache of accounts lacks the user or the role so far.
func (a *attempt) sendPastCache(ctx context.Context, s step) response {
	deadline := time.Now().Add(reloadTime)
	for {
		answer := a.send(ctx, s.route, s.with)
		isEarly := s.route.Area.Name == description.AuthArea && strings.Contains(answer.Body, "not found")
		if !isEarly || time.Now().After(deadline) {
			return answer
		}
		poll.Sleep(ctx, time.Second)
	}
}

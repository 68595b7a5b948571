package send

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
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
	// remainsLife is a little less than the time for which Nacos keeps an empty service, and the metadata of an instance that is gone.
	remainsLife = 55 * time.Second
	// lockLife is a little less than the ordinary time of a lock.
	lockLife = 29 * time.Second
	// lateEffect is how much longer a repeated case reads, until it sees the recorded effect.
	lateEffect = 4 * time.Second
)

// Attempt sends one case, or creates a state that several cases share. It has names of its own.
type Attempt struct {
	run         *Run
	Variables   operations.Variables
	credentials wire.Credentials
	// tokens are set in the state CallersState.
	tokens   map[string]wire.Credentials
	Observed view.Observation
	// Whole has the whole answers, if the run keeps them. marks has the times and ids that each read has shown before the write.
	Whole baseline.Attempt
	marks []baseline.Marks

	pace       Pace
	visibility visibility
	effect     effect
	// The attempt has the schedule and the origin of its case.
	schedule testcase.Schedule
	origin   testcase.Origin
	// hasLargeValue is true if even a server with little load may take seconds for a request.
	hasLargeValue bool
	// isRefused is true if the server has refused the step that has blocked the attempt for what it is, and not for its own state.
	isRefused bool
	// Cleanup holds for the next requests.
	Cleanup testcase.Cleanup

	// expiresAt is when the server may begin to drop the instances or the lock that the attempt uses. It is zero for data that lasts.
	expiresAt time.Time
	// hasOldInstances is true for a read of a shared state that has outlived its instances.
	hasOldInstances bool
	// began is when a sequence or the creation of a shared state has begun, and creation the time that it has taken.
	began    time.Time
	creation time.Duration
	// onPush gets the messages on the connections that the attempt opens later. It can be nil.
	onPush func(wire.StreamMessage)
	// errorsOf is the case for which errors of the server count, or nil. lastErrors has the kind of the last answer of each route.
	errorsOf   *testcase.Case
	lastErrors map[string]string
	// avoided is nil unless the state was made in another way than usual.
	avoided *view.Avoided
	// place is the id of the case, or names the shared state.
	place string

	mu          sync.Mutex // the two requests of a race run side by side
	Connections map[string]*session.Conn
	changes     []*undo.Entry
	// refused are the changes of the requests that the server has not admitted.
	refused   []*undo.Entry
	exchanges []exchange
	// sent has the requests so far, and request is the index of the one that the case is about.
	sent    []operations.Request
	request int
	// senders has the caller of each request of a sequence, and waits the long waits after it, by the index in sent.
	senders map[int]string
	waits   map[int]time.Duration
	// sentBeforeRestart is the number of requests before a restart, 0 without a restart.
	sentBeforeRestart int
	// Discarded has the first reason why the attempt proves nothing.
	Discarded DiscardReason
	// serverErrors counts the answers with a status of 500 or above.
	serverErrors atomic.Int32
}

func (a *Attempt) discard(reason DiscardReason) { a.Discarded = cmp.Or(a.Discarded, reason) }

// outlivesDataIn reports whether the data of the attempt may have expired after some more time.
func (a *Attempt) outlivesDataIn(d time.Duration) bool {
	return !a.expiresAt.IsZero() && time.Until(a.expiresAt) < d
}

func (a *Attempt) hasOutlivedData() bool { return a.outlivesDataIn(0) }

// ForgetRequests frees the requests so far, in an attempt that lasts for minutes.
func (a *Attempt) ForgetRequests() {
	a.sent = nil
	a.exchanges = nil
}

func newID() string { return redact.TestID(rand.Uint32()) }

// newBlankName returns random white space. It ends with a tab, because databases ignore spaces at the end.
func newBlankName() string {
	bits := fmt.Sprintf("%032b1", rand.Uint32())
	return strings.ReplaceAll(strings.ReplaceAll(bits, "0", " "), "1", "\t")
}

// NewAttempt returns an attempt with new random names.
func (r *Run) NewAttempt(pace Pace) *Attempt {
	return &Attempt{
		run: r, pace: pace, credentials: r.Target.HTTPOptions().Credentials, Connections: map[string]*session.Conn{},
		lastErrors: map[string]string{},
		Variables:  testcase.NewNames(r.space, r.secret).And(operations.Variables{"admin": r.Target.User, "blank": newBlankName()}),
	}
}

// Names returns the replacer for the random names of the attempt.
func (a *Attempt) Names() *strings.Replacer { return testcase.ReplacerOf(a.Variables) }

func (a *Attempt) viewer(r *operations.Route) view.Reader {
	return view.Reader{Route: r, Names: a.Names()}
}

// showsLate reports whether a route writes data that even an idle Nacos serves only after a background task.
func showsLate(r *operations.Route) bool {
	return r.IsWrite() && (r.Area.Name == operations.ConfigArea || r.Area.Name == operations.NamingArea)
}

// Wait takes a step that waits: testcase.Pause or testcase.Reload.
func (a *Attempt) Wait(ctx context.Context, kind string) {
	switch {
	case kind == testcase.Reload:
		poll.Sleep(ctx, reloadTime)
	case a.visibility == afterConfigCache && a.pace == LongWaits:
		a.catchUp(ctx, client.VisibleWithin())
	case a.pace == LongWaits && a.visibility != atOnce:
		a.run.waitOutVisibility(ctx)
	case a.pace == LongWaits:
		poll.Sleep(ctx, briefPause)
	case a.visibility == atOnce:
	case a.run.keepsAnswers(): // most of these cases have no recording that would show a read to be too early
		a.catchUp(ctx, distinctPause)
	default:
		poll.Sleep(ctx, briefPause)
	}
}

// catchUp waits for the least time, and then until the server shows the writes so far.
func (a *Attempt) catchUp(ctx context.Context, least time.Duration) {
	since := time.Now()
	areVisible := a.run.awaitEarlierWrites(ctx, least)
	if a.visibility == afterConfigCache {
		areVisible = areVisible && a.run.awaitConfigCache(ctx, since)
	}

	if !areVisible {
		a.discard(unseenWrites)
	}
}

// Create sends the steps of a state, up to the first that fails.
func (a *Attempt) Create(ctx context.Context, steps []testcase.Step) {
	needsPause := false
	for _, s := range a.inWorkingWays(steps) {
		if s.Route == nil {
			if needsPause || s.Wait == testcase.Reload {
				a.Wait(ctx, s.Wait)
			}
			needsPause = false
			continue
		}

		answer := a.sendPastCache(ctx, s)
		result := view.OutcomeOf(s.Route, answer.Answer)
		if result == compare.Accepted && !s.Route.TakeYields(answer.Body, a.Variables) {
			result = compare.Refused
		}
		if a.canOmit(s, result) {
			a.avoid(s)
			continue
		}
		if result != compare.Accepted {
			a.block(s, answer, result)
			return
		}
		needsPause = needsPause || s.Route.IsWrite() || a.visibility != atOnce // the pauses of cases that run alone add up
	}

	a.Observed.Avoided = cmp.Or(a.avoided, a.Observed.Avoided)
	if first := a.Connections[""]; first != nil {
		a.Variables["connectionId"] = first.ID
	}
	if needsPause {
		a.Wait(ctx, testcase.Pause)
	}
}

// block notes the step that has failed to create the state.
func (a *Attempt) block(s testcase.Step, answer Response, result compare.Outcome) {
	a.Observed = view.Observation{
		Blocked: s.Route.String(), Answer: view.Answer{Outcome: result}, Wording: a.viewer(s.Route).Wording(answer.Answer, result),
	}
	a.Whole = baseline.Attempt{IsBlocked: true}
	a.Whole.Answer, _ = a.ReadWhole(a.WholeReader(s.Route, s.With), answer)
	a.request = len(a.sent) - 1
	a.isRefused = client.IsRefusal(answer.Answer)
}

// sendPastCache repeats a step that the server refuses because its cache of accounts lacks the user or the role so far.
func (a *Attempt) sendPastCache(ctx context.Context, s testcase.Step) Response {
	deadline := time.Now().Add(reloadTime)
	for {
		answer := a.Send(ctx, s.Route, s.With)
		isEarly := s.Route.Area.Name == operations.AuthArea && strings.Contains(answer.Body, "not found")
		if !isEarly || time.Now().After(deadline) {
			return answer
		}
		poll.Sleep(ctx, time.Second)
	}
}

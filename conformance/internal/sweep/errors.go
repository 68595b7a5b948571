package sweep

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// errorsEvent has the errors of a scenario that the whole answers of its cases do not show.
const errorsEvent = "errors"

// ErrorsIn returns the errors of the server that a scenario of the sweep has met.
func ErrorsIn(events []reports.Event) []baseline.Error {
	at := slices.IndexFunc(events, func(e reports.Event) bool { return e.Name == errorsEvent })
	if at < 0 {
		return nil
	}
	return decodeEvent[[]baseline.Error](events[at]).([]baseline.Error)
}

// failedRequest is a request of a case that has got an error. A request of the clean-up has no routeID.
type failedRequest struct {
	testCase                    *testCase
	place, route, routeID, kind string
	isTimeout                   bool
}

// noteError notes the error in the answer to a step, if it has one. The connection is nil over HTTP.
func (a *attempt) noteError(r *description.Route, conn *session.Conn, answer api.Answer, took time.Duration) {
	kind := baseline.ServerError(answer)
	if answer.IsMissing() && !isClosed(conn) { // a busy Nacos closes idle connections
		kind = baseline.NoAnswer
	}
	a.noteRequest(failedRequest{route: r.String(), routeID: r.ID(), kind: kind, isTimeout: baseline.MayBeTimeout(took, answer.Body)})
}

// noteCleanupError is noteError for a request of the clean-up.
func (a *attempt) noteCleanupError(r wire.HTTPRequest, x wire.HTTPExchange) {
	if a.errorsOf != nil && a.errorsOf.class == racing { // chance has decided what there is to delete
		return
	}

	a.noteRequest(failedRequest{
		route: r.Method + " " + r.Path, kind: baseline.ServerError(api.HTTPAnswer(x)), isTimeout: baseline.MayBeTimeout(x.Received.Sub(x.Sent), x.Body),
	})
}

// noteRequest keeps a request whose kind is not empty. Errors of a route in a row count once, because an attempt retries.
func (a *attempt) noteRequest(r failedRequest) {
	if a.errorsOf == nil || a.isRacing || !a.keepsAnswers() {
		return
	}

	a.failedMu.Lock()
	defer a.failedMu.Unlock()

	if r.kind != "" && r.kind != a.lastErrors[r.route] {
		r.testCase = a.errorsOf
		r.place = a.place
		a.failedRequests = append(a.failedRequests, r)
	}
	if !r.isTimeout { // a timeout must not hide the error after it
		a.lastErrors[r.route] = r.kind
	}
}

func isClosed(conn *session.Conn) bool {
	if conn == nil {
		return false
	}

	select {
	case <-conn.Lost():
		return true
	default:
		return false
	}
}

// errors returns the errors of all attempts. It leaves out the errors that are the usual answers of their cases.
func (col *collector) errors(cases []*testCase) (all []baseline.Error) {
	add := func(r failedRequest, isIntermittent bool) {
		c := r.testCase
		if c.isHarmful && !c.route.ChangesServer { // such cases spoil each other by chance
			return
		}
		all = append(all, baseline.Error{
			Route: r.route, Kind: r.kind, Place: r.place, Check: c.check(), IsTimeout: r.isTimeout,
			IsIntermittent: isIntermittent, IsNewPlace: c.hasWholeAnswers() && !col.isCompared(c),
		})
	}

	for _, r := range col.run.failedRequests {
		attempts := col.attempts[r.testCase]
		showsError := func(a attemptResult) bool { return a.whole.Shows(r.routeID, r.kind) }
		// An attempt whose set-up has failed, or which lacks an answer, does not show that the request can work.
		hasWorked := func(a attemptResult) bool { return a.whole.IsComplete() && !showsError(a) }

		isShown := slices.ContainsFunc(attempts, showsError)
		isUsual := isShown && !slices.ContainsFunc(attempts, hasWorked)
		if len(attempts) > 0 && !isUsual {
			add(r, isShown)
		}
	}

	for _, c := range cases {
		if c.hasWholeAnswers() && c.class != byCaller && hasLostWrite(col.attempts[c], col.isCompared(c)) {
			add(failedRequest{testCase: c, place: c.id(), route: c.route.String(), kind: baseline.LostWrite}, true)
		}
	}
	return all
}

// besideErrors returns the cases with one attempt whose check has met an intermittent error. The baseline has had two attempts at each,
// and a second attempt tells an accident from a route that fails seldom.
func (col *collector) besideErrors(cases []*testCase) []*testCase {
	hasError := map[string]bool{} // by check
	for _, e := range col.errors(cases) {
		hasError[e.Check] = hasError[e.Check] || (e.IsIntermittent && !e.IsTimeout)
	}

	return slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool {
		return !hasError[c.check()] || !col.isCompared(c) || col.isCostly(c) || len(col.attempts[c]) != 1
	})
}

// hasLostWrite reports whether an acknowledged write had no effect, although another attempt with the same data had an effect.
// Without a baseline, few attempts wait for a late effect, so the next baseline gets each write that may be lost.
func hasLostWrite(attempts []attemptResult, isCompared bool) bool {
	for _, lost := range attempts {
		hasWorked := func(a attemptResult) bool {
			hasEffect := a.whole.Answer.Outcome == accepted && !a.showsNoEffect && !a.hasError()
			return hasEffect && slices.EqualFunc(a.before, lost.before, view.showsSameData)
		}
		hasWaited := !lost.mayBeLate || !isCompared
		if lost.showsNoEffect && hasWaited && !lost.hasError() && slices.ContainsFunc(attempts, hasWorked) {
			return true
		}
	}
	return false
}

// provesLoss reports whether this attempt alone shows a lost write. In a run with a baseline, a write that has ended with its connection
// only counts among the errors, because one dropped connection is no change.
func (a *attempt) provesLoss() bool {
	return a.isLost && (a.Baseline == nil || !a.hasLostConnection())
}

package send

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// noteError notes the error in the answer to a step, if it has one. The connection is nil over HTTP.
func (a *Attempt) noteError(r *operations.Route, conn *session.Conn, answer api.Answer, took time.Duration) {
	kind := baseline.ServerError(answer)
	if answer.IsMissing() && !IsClosed(conn) { // a busy Nacos closes idle connections
		kind = baseline.NoAnswer
	}
	a.noteRequest(judge.FailedRequest{Route: r.String(), RouteID: r.ID(), Kind: kind, IsTimeout: mayComeFromLoad(answer, took)})
}

func mayComeFromLoad(answer api.Answer, took time.Duration) bool {
	return baseline.MayBeTimeout(took, answer.Body) || isRefusalByFullQueue(answer, took)
}

// noteCleanupError is noteError for a request of the clean-up.
func (a *Attempt) noteCleanupError(r wire.HTTPRequest, x wire.HTTPExchange) {
	if a.errorsOf != nil && a.errorsOf.Class == testcase.Racing { // chance has decided what there is to delete
		return
	}

	answer := api.HTTPAnswer(x)
	took := x.Received.Sub(x.Sent)
	a.noteRequest(judge.FailedRequest{Route: r.Method + " " + r.Path, Kind: baseline.ServerError(answer), IsTimeout: mayComeFromLoad(answer, took)})
}

// noteRequest keeps a request whose kind is not empty. Errors of a route in a row count once, because an attempt retries.
func (a *Attempt) noteRequest(r judge.FailedRequest) {
	if a.errorsOf == nil || !a.run.keepsAnswers() {
		return
	}

	// Some servers answer 500 for a missing instance, as r-nacos 0.8.5 does.
	r.IsAfterExpiry = r.Kind != baseline.NoAnswer && a.hasOutlivedData() && slices.ContainsFunc(a.sent, createsExpiringData)

	a.run.failedMu.Lock()
	defer a.run.failedMu.Unlock()

	if r.Kind != "" && r.Kind != a.lastErrors[r.Route] {
		r.Case = a.errorsOf
		r.Place = a.place
		a.run.failedRequests = append(a.run.failedRequests, r)
	}
	if !r.IsTimeout { // a timeout must not hide the error after it
		a.lastErrors[r.Route] = r.Kind
	}
}

// createsExpiringData reports whether a request takes a lock, or registers an ephemeral instance.
func createsExpiringData(r operations.Request) bool {
	switch r.Route.Name {
	case "register", "register-batch", "beat":
		return r.FieldsIn("")["ephemeral"] != "false"
	case "lock":
		return true
	}
	return false
}

// IsClosed is false for a nil connection.
func IsClosed(conn *session.Conn) bool {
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

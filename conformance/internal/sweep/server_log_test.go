package sweep

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/reports"
)

// loggingServer logs an error for each request of two operations. Only the answers to the failing operation show that.
type loggingServer struct {
	failing, silent string

	mu     sync.Mutex
	logged []fixtures.SQLError
}

func (s *loggingServer) errors() []fixtures.SQLError {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.logged)
}

func (s *loggingServer) intercept(next send.Transport) send.Transport {
	return func(r operations.Request) send.Response {
		if r.Route.Name == s.failing || r.Route.Name == s.silent {
			s.mu.Lock()
			s.logged = append(s.logged, fixtures.SQLError{Line: len(s.logged), Text: r.Route.Name, IsOfRequest: true})
			s.mu.Unlock()
		}

		if r.Route.Name == s.failing {
			return withStatus(500)
		}
		return next(r)
	}
}

func TestOnlyErrorsOfSQLThatNoAnswerShowsAreFindingsOfTheLog(t *testing.T) {
	for _, test := range []struct {
		server   *loggingServer
		expected []string
	}{
		{&loggingServer{failing: "set-capacity"}, nil},
		{&loggingServer{failing: "get-capacity"}, nil},
		{&loggingServer{silent: "publish"}, []string{"publish"}},
		{&loggingServer{failing: "delete-beta", silent: "publish"}, []string{"publish"}},
	} {
		s := fullSweep("2.5")
		s.intercept = test.server.intercept

		synctest.Test(t, func(t *testing.T) {
			target := protected.Start(t, "2.5")
			target.SQLErrors = test.server.errors

			var last reports.Event
			s.newRun(target).RecordLogOfRequests(t.Context(), s.standard.Ordinary, engine.NewRecorder("", time.Now(), func(e reports.Event) { last = e }))

			found := judge.Decode[[]string](last)
			if last.Name != judge.SQLErrorsEvent || !slices.Equal(found, test.expected) {
				t.Errorf("%q fails: expected the errors %q, found %q in the event %q", test.server.failing, test.expected, found, last.Name)
			}
		})
	}
}

// Package client has the operations of scenarios. A session sends requests to a server, waits, and records every exchange. It
// does not evaluate responses.
package client

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// RequestTimeout is how long one request may take before it counts as unanswered. A server that has just started takes more than
// 5 s for some.
const RequestTimeout = 10 * time.Second

// Session is the access of a scenario to its server. At the end it undoes the changes of the scenario.
type Session struct {
	*state
	// API is the version of the HTTP API that the session uses.
	API *api.Version

	target *fixtures.Target
	http   *wire.HTTPClient
	isNode bool // see Nodes

	omitsDefaults, isPlaced bool
	omitsInstanceDefaults   bool
	isSetUp                 bool // see SetUp
	takesAnyHTTP            bool // the scenario runs over api.AnyHTTP
}

// state is shared by the sessions of one scenario.
type state struct {
	ctx       context.Context
	rec       *engine.Recorder
	unique    string
	rehearsal *rehearsal // nil when there is a server
	host      netip.Addr // of endpoints; see NewEndpoint
	// findReach is FindReach for a scenario that is not part of a run.
	findReach func() Reach

	mu         sync.Mutex // parts of a scenario run side by side
	cleanup    []func(ctx context.Context)
	cleaned    map[string]bool
	changes    []change
	accepted   map[string]bool        // by path: false if the server has forbidden all writes
	values     []string               // the texts of RecordValue
	port       int                    // the last one of nextPort
	unanswered int                    // requests in a row
	standIns   map[string]*Connection // see standIn
	unmet      error                  // the prerequisite that ended the scenario

	answers         answerCounts
	waitedInVain    atomic.Bool // see AwaitVisible
	gaveUpOnConfigs atomic.Bool // see Configs.patience
	missedAnswer    atomic.Bool // of any request, which the server may still carry out
}

// Run runs a scenario over a version of the HTTP API and then undoes its changes on the server. For api.AnyHTTP the target
// decides which version that is. Run returns an error if a prerequisite was missing.
func Run(ctx context.Context, target *fixtures.Target, rec *engine.Recorder, version *api.Version, scenario func(*Session)) error {
	takesAnyHTTP := version == api.AnyHTTP
	if takesAnyHTTP {
		version = target.API
	}
	own := *target
	own.UseSystemNetwork()
	s := &Session{
		state: &state{ctx: ctx, rec: rec, unique: redact.TestID(rand.Uint32()), cleaned: map[string]bool{}, accepted: map[string]bool{}},
		API:   version, target: &own, http: wire.NewHTTPClient(target.HTTPOptions()), takesAnyHTTP: takesAnyHTTP,
	}
	s.findReach = sync.OnceValue(func() Reach { return FindReach(ctx, target, ReachOptions{Connections: true}) })
	defer s.close()
	s.try(func() { scenario(s) })
	return s.unmet
}

// Over returns the session with another version of the API.
func (s *Session) Over(version *api.Version) *Session {
	other := *s
	other.API = version
	other.isSetUp = false
	other.takesAnyHTTP = false
	return &other
}

// close undoes the changes of the session, newest first, even if the run was interrupted.
func (s *Session) close() {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(s.ctx), RequestTimeout)
	defer cancel()
	s.mu.Lock()
	cleanup := s.cleanup
	s.mu.Unlock()
	for _, undo := range slices.Backward(cleanup) {
		s.yield()
		undo(ctx)
	}
	s.finishUndo(ctx)
	s.http.Close()
}

// Cleanup registers a function that undoes a step when the scenario has ended.
func (s *Session) Cleanup(undo func(ctx context.Context)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cleanup = append(s.cleanup, undo)
}

// Name returns a name that no other session and no other run uses.
func (s *Session) Name(stem string) string { return "tck-" + stem + "-" + s.unique }

// HasLogin reports whether the requests of the session are authenticated.
func (s *Session) HasLogin() bool { return s.target != nil && s.target.Credentials != nil }

// HasAuthentication reports whether the server is known to check logins for at least one of its APIs.
func (s *Session) HasAuthentication() bool {
	return s.HasLogin() || s.target != nil && s.target.Settings.NeedsLogin
}

// IP returns a random loopback address for an instance with the port. Servers identify instances that are registered over HTTP by
// their address. In a cluster, the tested node is responsible for it.
func (s *Session) IP(port int) string {
	for {
		ip := fmt.Sprintf("127.%d.%d.%d", 64+rand.UintN(64), rand.UintN(256), 1+rand.UintN(254))
		if s.target == nil || s.target.Owns(ip, port) {
			return ip
		}
	}
}

// RecordValue records a name that the scenario chose.
func (s *Session) RecordValue(name string, value any) {
	s.rec.Fact(name, value)
	if text, isText := value.(string); isText && text != "" {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.values = append(s.values, `"`+text, text+`"`)
	}
}

// withoutOthers hides the entries of other users in a list. Those of a scenario have a name from Name, or a recorded value.
func (s *Session) withoutOthers(request, body string) string {
	s.mu.Lock()
	own := append([]string{s.unique, strings.ToUpper(s.unique)}, s.values...)
	s.mu.Unlock()
	return redact.OtherTenants(request, body, own...)
}

// Mark records an event that happens now.
func (s *Session) Mark(name string) {
	s.yield()
	s.rec.Mark(name)
}

// restartTime is the planned time for a restart. Java servers need that long.
const restartTime = 30 * time.Second

// RestartServer restarts the server and records the moments as "stopping" and "restarted". Only scenarios of the class Exclusive
// may do that, and they may change no setting of the server: on one server, all of them wait here for each other and share the restart.
func (s *Session) RestartServer() {
	s.Mark("stopping")
	if s.rehearsal != nil {
		s.rehearsal.restart()
	} else {
		s.Assume(s.target.Restart != nil, "the check restarts the server: use --dist, --process or the embedded server")
		err := engine.Restart(s.ctx, s.target.Restart)
		s.Require(err == nil, "a server that can be restarted is needed: %v", err)
		NoteRestart(s.target, s.rec)
		s.answers.noteRestart()
		s.http.Close() // a write on a connection to the old server would fail, and not be repeated
	}
	s.Mark("restarted")
}

// LoadTime is how long a server that has started may answer before it has read its data. That time grows with all that it has stored.
const LoadTime = time.Minute

// AwaitLoaded reads after a restart until the server shows stored data, for at most LoadTime.
func (s *Session) AwaitLoaded(showsData func() bool) {
	if s.rehearsal == nil { // plans have the usual time
		s.WatchEvery(time.Second, LoadTime, showsData)
	}
}

// NoteRestart records whether the restart that has just ended puts the failures of naming in doubt.
func NoteRestart(target *fixtures.Target, rec *engine.Recorder) {
	if target.RestartDoubt != nil {
		rec.Doubt("naming.", target.RestartDoubt())
	}
}

// Send sends a request and records it under the name.
func (s *Session) Send(name string, r api.Request) api.Answer {
	if r.Method == http.MethodGet {
		return api.HTTPAnswer(s.exchange(s.ctx, reports.KindRequest, name, r))
	}
	s.awaitOwner(r)
	ctx, cancel := s.writeContext()
	defer cancel()
	x := s.exchange(ctx, reports.KindRequest, name, r)
	s.noteWrite(r, api.HTTPAnswer(x))
	if x.Status == http.StatusOK {
		s.awaitReplication(r)
	}
	return api.HTTPAnswer(x)
}

// writeGrace is how long an interrupted run waits for the response to a write that it has begun. Otherwise the server could
// apply the write after the request that undoes it.
const writeGrace = time.Second

// writeContext returns a context that ends writeGrace after the scenario, unless that has ended already.
func (s *Session) writeContext() (context.Context, context.CancelFunc) {
	if s.ctx.Err() != nil {
		return s.ctx, func() {}
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(s.ctx))
	stop := context.AfterFunc(s.ctx, func() { time.AfterFunc(writeGrace, cancel) })
	return ctx, func() {
		stop()
		cancel()
	}
}

// Sample sends a read and records it as one sample of the named series.
func (s *Session) Sample(series string, r api.Request) api.Answer {
	return api.HTTPAnswer(s.exchange(s.ctx, reports.KindSample, series, r))
}

// SendUntil repeats a read up to three times until its answer passes the test. It records only the last one.
func (s *Session) SendUntil(name string, r api.Request, test func(api.Answer) bool) api.Answer {
	x := s.do(s.ctx, name, r)
	for try := 0; try < 3 && !test(api.HTTPAnswer(x)); try++ {
		s.Sleep(PollInterval)
		x = s.do(s.ctx, name, r)
	}
	s.rec.Record(reports.KindRequest, name, x.Sent, x.Received, x)
	return api.HTTPAnswer(x)
}

func (s *Session) exchange(ctx context.Context, kind reports.Kind, name string, r api.Request) wire.HTTPExchange {
	x := s.do(ctx, name, r)
	s.rec.Record(kind, name, x.Sent, x.Received, x)
	return x
}

func (s *Session) do(ctx context.Context, name string, r api.Request) wire.HTTPExchange {
	s.yield()
	ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
	defer cancel()
	now := time.Now()
	x := wire.HTTPExchange{Method: r.Method, URL: r.Path, Err: notSent, Sent: now, Received: now}
	switch {
	case s.rehearsal != nil:
		s.rehearsal.need(name, r.Feature, s.isSetUp)
		s.rehearsal.send(r)
	case !s.isUnresponsive():
		x = s.http.Do(ctx, s.withDefaults(r).HTTPRequest)
		s.noteHTTP(x)
		s.answers.note(api.HTTPAnswer(x), x.Status == http.StatusOK)
		x.Body = s.withoutOthers(r.Path, x.Body)
	}
	return x
}

// maxUnanswered is the number of unanswered requests in a row after which a scenario sends no more, so that it ends in time.
const maxUnanswered = 3

const notSent = "not sent: the requests before this one were not answered"

func (s *Session) isUnresponsive() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.unanswered >= maxUnanswered
}

// noteHTTP does not count a connection that the server closes at once. That costs no time, and says nothing about the next request.
func (s *Session) noteHTTP(x wire.HTTPExchange) {
	if x.Status == 0 && x.Received.Sub(x.Sent) < time.Second {
		s.missedAnswer.Store(true)
		return
	}
	s.note(x.Status != 0)
}

// note counts requests without an answer, except those that the end of the run interrupted.
func (s *Session) note(answered bool) {
	if !answered {
		s.missedAnswer.Store(true)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case answered:
		s.unanswered = 0
	case s.ctx.Err() == nil:
		s.unanswered++
	}
}

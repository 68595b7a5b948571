package refserver

import (
	"fmt"
	"math"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
)

// Failure is an error response.
type Failure struct {
	// Status is the HTTP status, Code the gRPC error code (with result code 500). The default of both is 500.
	Status, Code int
	// Message is the body over HTTP and the message over gRPC.
	Message string
	// Typed gives the failure over gRPC the response type of the request, such as InstanceResponse, in place of ErrorResponse. Real
	// servers send both forms, and some clients handle only one.
	Typed bool
}

// Always is a number of requests or pushes that lasts until ClearFaults.
const Always = math.MaxInt

// faults are the injected faults.
type faults struct {
	mu       sync.Mutex
	paused   chan struct{} // closed by Resume; nil while the server is not paused
	requests []*requestFault
	pushes   []*pushFault
	beats    bool
	interval time.Duration
	delay    time.Duration
	reject   *grpcapi.Rejection
}

// requestFault fails the next requests that match, or changes their responses.
type requestFault struct {
	match func(Request) bool
	left  int
	// Only one of failure and change is set.
	failure *Failure
	change  func(body string) string
}

func (s *Server) changeFaults(change func(*faults)) {
	f := &s.embedded().faults
	f.mu.Lock()
	defer f.mu.Unlock()
	change(f)
}

// Pause makes all requests, over HTTP and unary gRPC, wait until Resume.
func (s *Server) Pause() {
	s.changeFaults(func(f *faults) {
		if f.paused == nil {
			f.paused = make(chan struct{})
		}
	})
}

// Resume ends Pause. The waiting requests are served.
func (s *Server) Resume() {
	s.changeFaults(func(f *faults) {
		if f.paused != nil {
			close(f.paused)
			f.paused = nil
		}
	})
}

// FailNext answers the next n requests for which match returns true with a failure. A nil match matches all requests. Over
// HTTP, match is called before the body is read. If FailNext was called several times, the first match counts.
func (s *Server) FailNext(n int, match func(Request) bool, f Failure) {
	s.changeFaults(func(all *faults) {
		all.requests = append(all.requests, &requestFault{match: match, left: n, failure: &f})
	})
}

// ChangeNext serves the next n requests for which match returns true, and sends what change makes of the body of each response.
// Match is as in FailNext. Among the calls of both, the first match counts.
func (s *Server) ChangeNext(n int, match func(Request) bool, change func(body string) string) {
	s.changeFaults(func(f *faults) {
		if n > 0 {
			f.requests = append(f.requests, &requestFault{match: match, left: n, change: change})
		}
	})
}

// RejectGRPC answers all unary gRPC requests except ServerCheckRequest with an error code: 301 makes clients reconnect, 300
// says that the server is still starting. 0 ends it.
func (s *Server) RejectGRPC(code int) {
	var reject *grpcapi.Rejection
	if code != 0 {
		reject = &grpcapi.Rejection{Code: code, Message: rejectionText(code)}
	}
	s.changeFaults(func(f *faults) { f.reject = reject })
}

func rejectionText(code int) string {
	switch code {
	case 300:
		return "Server is starting,please try later."
	case 301:
		return "Connection is unregistered."
	}
	return "rejected on purpose"
}

// DropBeats closes the connection of each HTTP beat without an answer, as if it had been lost. False ends it. The beats of
// Register are not affected.
func (s *Server) DropBeats(drop bool) { s.changeFaults(func(f *faults) { f.beats = drop }) }

// SetBeatInterval sets clientBeatInterval in the responses to HTTP beats, which tells clients when to beat next. 0 ends it. The
// times after which instances expire stay as they are.
func (s *Server) SetBeatInterval(d time.Duration) { s.changeFaults(func(f *faults) { f.interval = d }) }

// ClearFaults ends all faults except those of single connections.
func (s *Server) ClearFaults() {
	s.Resume()
	s.RefuseConnections(false)
	s.changeFaults(func(f *faults) {
		f.requests = nil
		f.pushes = nil
		f.interval = 0
		f.beats = false
		f.delay = 0
		f.reject = nil
	})
}

// RefuseConnections resets each new TCP connection to the HTTP port and the gRPC port at once. False ends it. Unlike a closed port,
// this lets a Record count the attempts. Open connections stay; together with CloseConnections, it is an outage.
func (s *Server) RefuseConnections(refuse bool) { s.embedded().conns.refuse(refuse) }

// CloseConnections closes all TCP connections of clients, over HTTP and gRPC, without a warning to them.
func (s *Server) CloseConnections() {
	p := s.current()
	for _, c := range s.conns.list() {
		c.Close()
	}
	p.grpc.CloseConnections() // so that their instances are gone on return
}

// CloseConnection closes the TCP connection of a gRPC connection. It reports whether the id exists.
func (s *Server) CloseConnection(id string) bool { return s.current().grpc.CloseConnection(id) }

// BlackHole drops all data of a gRPC connection, while its TCP connection stays open. The server notices when the client does
// not respond, but the client does not see it close the connection. It reports whether the id exists.
func (s *Server) BlackHole(id string) bool { return s.current().grpc.BlackHole(id) }

// EndStream ends the stream of a gRPC connection with status OK, while its TCP connection stays open. The client gets no pushes
// until it connects again. It reports whether the id is that of a connection after its set-up.
func (s *Server) EndStream(id string) bool { return s.current().grpc.EndStream(id) }

// ForgetConnection removes a gRPC connection with its instances, subscriptions and listeners, while its stream and its TCP
// connection stay open. Its requests then get the error code 301. It reports whether the id exists.
func (s *Server) ForgetConnection(id string) bool { return s.current().grpc.Forget(id) }

// ResetConnection asks the client of a gRPC connection to reconnect, to redirect (host:port) if that is not empty. It waits for
// the client's response and fails if none comes.
func (s *Server) ResetConnection(id, redirect string) error {
	p := s.current()
	return await(p, func(done func(error)) { p.grpc.Reset(id, redirect, done) })
}

// waitWhilePaused waits while the server is paused. It reports false if the client or the process has ended.
func (f *faults) waitWhilePaused(gone func() <-chan struct{}, over <-chan struct{}) bool {
	f.mu.Lock()
	paused := f.paused
	f.mu.Unlock()
	if paused == nil {
		return true
	}
	select {
	case <-paused:
		return true
	case <-gone():
	case <-over:
	}
	return false
}

// next returns the failure for a request or the change of its response. Both can be nil.
func (f *faults) next(request func() Request) (_ *Failure, change func(string) string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i, fault := range f.requests {
		if fault.match != nil && !fault.match(request()) {
			continue
		}
		fault.left--
		if fault.left <= 0 {
			f.requests = slices.Delete(f.requests, i, i+1)
		}
		return fault.failure, fault.change
	}
	if f.interval > 0 && isBeat(request()) {
		return nil, withBeatInterval(f.interval)
	}
	return nil, nil
}

var beatInterval = regexp.MustCompile(`"clientBeatInterval":\d+`)

func withBeatInterval(d time.Duration) func(string) string {
	property := fmt.Sprintf(`"clientBeatInterval":%d`, d.Milliseconds())
	return func(body string) string { return beatInterval.ReplaceAllLiteralString(body, property) }
}

func (f *faults) dropsBeat(r Request) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.beats && isBeat(r)
}

// isBeat reports whether a request is a beat. Over v3, beats are registrations with the parameter heartBeat. It is not found in
// a form, because the body is not read yet.
func isBeat(r Request) bool {
	method, path, _ := strings.Cut(r.Operation, " ")
	if method == "POST" && strings.HasSuffix(path, "/v3/client/ns/instance") {
		query, _ := url.ParseQuery(r.Query) // malformed parts are ignored
		return query.Get("heartBeat") == "true"
	}
	return method == "PUT" && strings.HasSuffix(path, "/instance/beat")
}

func (f *faults) rejection(payloadType string) *grpcapi.Rejection {
	f.mu.Lock()
	defer f.mu.Unlock()
	if payloadType == "ServerCheckRequest" {
		return nil
	}
	return f.reject
}

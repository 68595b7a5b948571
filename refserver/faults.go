package refserver

import (
	"net/url"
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
}

// faults are the injected faults.
type faults struct {
	mu       sync.Mutex
	paused   chan struct{} // closed by Resume; nil while the server is not paused
	failures []*plannedFailure
	beats    bool
	delay    time.Duration
	reject   *grpcapi.Rejection
}

// plannedFailure is a failure for the next requests that match.
type plannedFailure struct {
	match func(Request) bool
	left  int
	Failure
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
	s.changeFaults(func(all *faults) { all.failures = append(all.failures, &plannedFailure{match, n, f}) })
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

// DelayPushes delays each push, in real time. 0 ends it.
func (s *Server) DelayPushes(d time.Duration) { s.changeFaults(func(f *faults) { f.delay = d }) }

// ClearFaults ends all faults except those of single connections.
func (s *Server) ClearFaults() {
	s.Resume()
	s.changeFaults(func(f *faults) {
		f.failures = nil
		f.beats = false
		f.delay = 0
		f.reject = nil
	})
}

// CloseConnection closes the TCP connection of a gRPC connection. It reports whether the id exists.
func (s *Server) CloseConnection(id string) bool { return s.current().grpc.CloseConnection(id) }

// BlackHole drops all data of a gRPC connection, while its TCP connection stays open. The server notices when the client does
// not respond. It reports whether the id exists.
func (s *Server) BlackHole(id string) bool { return s.current().grpc.BlackHole(id) }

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

// next returns the failure for a request, or nil.
func (f *faults) next(request func() Request) *Failure {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i, x := range f.failures {
		if x.match != nil && !x.match(request()) {
			continue
		}
		if x.left--; x.left <= 0 {
			f.failures = append(f.failures[:i:i], f.failures[i+1:]...)
		}
		return &x.Failure
	}
	return nil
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

func (f *faults) pushDelay() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.delay
}

func (f *faults) rejection(payloadType string) *grpcapi.Rejection {
	f.mu.Lock()
	defer f.mu.Unlock()
	if payloadType == "ServerCheckRequest" {
		return nil
	}
	return f.reject
}

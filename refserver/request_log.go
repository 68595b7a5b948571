package refserver

import (
	"sync"
	"time"
)

// Protocols of a Request or an Event.
const (
	HTTP = "http"
	GRPC = "grpc"
	UDP  = "udp"
)

// Request is a request that reached the server, over HTTP or unary gRPC.
type Request struct {
	// Time is the server's time of arrival.
	Time time.Time
	// Protocol is HTTP or GRPC.
	Protocol string
	// Operation is the method and path ("PUT /nacos/v1/ns/instance/beat") or, over gRPC, the payload type ("InstanceRequest").
	Operation string
	// Client is the address of the client or, over gRPC, its connection id.
	Client string
	// Query is the raw query of the URL.
	Query string
	// Body has the first 4096 bytes of the body, as far as the server read it.
	Body string
	// Status is the HTTP status, 0 over gRPC and before the response.
	Status int
}

const (
	maxBody = 4096
	// maxOperations limits how many different operations are counted.
	maxOperations = 1024
)

// loggedRequest is a request whose body is not converted to a string yet.
type loggedRequest struct {
	Request
	body []byte
}

// requestLog has the last requests and the number of all.
type requestLog struct {
	mu     sync.Mutex
	ring   []*loggedRequest
	next   int
	total  int
	counts map[string]int
}

func newRequestLog(size int) *requestLog {
	return &requestLog{ring: make([]*loggedRequest, max(size, 1)), counts: map[string]int{}}
}

// add adds a request. Change it only in update.
func (l *requestLog) add(r *loggedRequest) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ring[l.next] = r
	l.next = (l.next + 1) % len(l.ring)
	l.total++
	if _, known := l.counts[r.Operation]; known || len(l.counts) < maxOperations {
		l.counts[r.Operation]++
	}
}

// update changes a request in the log.
func (l *requestLog) update(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change()
}

// Requests returns the last requests, oldest first; see WithRequestLogSize. WithRecord gives all of them, and their responses.
func (s *Server) Requests() []Request {
	l := s.embedded().requests
	l.mu.Lock()
	defer l.mu.Unlock()
	var all []Request
	for i := range l.ring {
		if e := l.ring[(l.next+i)%len(l.ring)]; e != nil {
			all = append(all, e.text())
		}
	}
	return all
}

// RequestCount returns how many requests for a Request.Operation have reached the server since Start, or all requests if the
// operation is empty.
func (s *Server) RequestCount(operation string) int {
	l := s.embedded().requests
	l.mu.Lock()
	defer l.mu.Unlock()
	if operation == "" {
		return l.total
	}
	return l.counts[operation]
}

// text returns the request with its body.
func (e *loggedRequest) text() Request {
	r := e.Request
	r.Body = string(e.body)
	return r
}

package refserver

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/connector"
	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/metrics"
)

// interceptHTTP logs every HTTP request and injects the faults before it is served.
func (s *Server) interceptHTTP(p *process, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request := &loggedRequest{Request: Request{
			Time: s.clock.Now(), Protocol: HTTP, Operation: r.Method + " " + r.URL.Path, Client: r.RemoteAddr, Query: r.URL.RawQuery,
		}}
		seen := request.Request
		s.requests.add(request)
		x := &exchange{ResponseWriter: w, status: http.StatusOK}
		if r.Body != http.NoBody {
			x.body, r.Body = r.Body, x
		}
		begin := time.Now()
		defer func() {
			s.requests.update(func() {
				request.body = x.kept
				request.Status = x.status
			})
		}()

		if !s.faults.waitWhilePaused(r.Context().Done, p.over) || s.faults.dropsBeat(seen) {
			panic(http.ErrAbortHandler)
		}
		failure := s.faults.next(func() Request { return seen })
		if failure == nil {
			failure = s.filter(func() IncomingRequest { return incomingHTTP(seen, r) })
		}
		if failure != nil {
			x.WriteHeader(cmp.Or(failure.Status, http.StatusInternalServerError))
			_, _ = io.WriteString(x, failure.Message) // fails if the client has gone
		} else {
			next.ServeHTTP(x, r)
		}
		took := time.Since(begin)
		s.meters.HTTP(metrics.Request{
			Method: r.Method, Status: x.status, Route: x.route, Unknown: x.unknown, Exception: x.exception, Took: took,
		})
		if s.access != nil {
			if err := s.access.Write(r, s.clock.Now(), took, x.status, x.length); err != nil {
				s.log.Warn("the access log cannot be written", "error", err)
			}
		}
	})
}

// exchange records the first bytes of a request, the status and length of its response, and the route that served it.
type exchange struct {
	http.ResponseWriter
	status, length int
	body           io.ReadCloser
	kept           []byte
	// route, exception and unknown are for metrics.Request.
	route, exception string
	unknown          bool
}

// ServedBy is called by the HTTP API with the route, and the Java exception that a real server throws.
func (x *exchange) ServedBy(path, exception string) {
	x.route = path
	x.exception = exception
	x.unknown = path == ""
}

func (x *exchange) Read(b []byte) (int, error) {
	n, err := x.body.Read(b)
	if room := maxBody - len(x.kept); room > 0 && n > 0 {
		x.kept = append(x.kept, b[:min(room, n)]...)
	}
	return n, err
}

func (x *exchange) Close() error { return x.body.Close() }

func (x *exchange) WriteHeader(status int) {
	x.status = status
	if connector.EndsConnection(status) {
		x.Header().Set("Connection", "close")
	}
	x.ResponseWriter.WriteHeader(status)
}

func (x *exchange) Write(b []byte) (int, error) {
	n, err := x.ResponseWriter.Write(b)
	x.length += n
	return n, err
}

// Unwrap is for http.ResponseController.
func (x *exchange) Unwrap() http.ResponseWriter { return x.ResponseWriter }

// interceptGRPC logs every unary gRPC request and injects the faults before it is served.
func (s *Server) interceptGRPC(p *process, c grpcapi.Call) *grpcapi.Rejection {
	request := &loggedRequest{Request: Request{Time: s.clock.Now(), Protocol: GRPC, Operation: c.Type, Client: c.Connection}, body: c.Body}
	if len(c.Body) > maxBody {
		request.body = bytes.Clone(c.Body[:maxBody]) // frees the rest
	}
	s.requests.add(request)
	if !s.faults.waitWhilePaused(func() <-chan struct{} { return c.Done }, p.over) {
		<-c.Done // if the process has ended, it is about to cut the connection
		return &grpcapi.Rejection{Code: http.StatusInternalServerError, Message: "the server ended while the call waited"}
	}
	failure := s.faults.next(request.text)
	if failure == nil {
		failure = s.filter(func() IncomingRequest { return incomingGRPC(request.text(), c) })
	}
	if failure != nil {
		return &grpcapi.Rejection{Code: cmp.Or(failure.Code, http.StatusInternalServerError), Message: failure.Message}
	}
	return s.faults.rejection(c.Type)
}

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
		failure, change := s.faults.next(func() Request { return seen })
		if failure == nil {
			failure = s.filter(func() IncomingRequest { return incomingHTTP(seen, r) })
		}
		switch {
		case failure != nil:
			markInjected(r)
			x.WriteHeader(cmp.Or(failure.Status, http.StatusInternalServerError))
			_, _ = io.WriteString(x, failure.Message) // fails if the client has gone
		case change != nil:
			markInjected(r)
			response := newHeldResponse(w)
			x.ResponseWriter = response
			next.ServeHTTP(x, r)
			response.change(change)
			response.release()
		default:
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
func (s *Server) interceptGRPC(p *process, c grpcapi.Call) grpcapi.Decision {
	request := &loggedRequest{Request: Request{Time: s.clock.Now(), Protocol: GRPC, Operation: c.Type, Client: c.Connection}, body: c.Body}
	if len(c.Body) > maxBody {
		request.body = bytes.Clone(c.Body[:maxBody]) // frees the rest
	}
	s.requests.add(request)
	conn, ofClient := c.Tap.(*clientConn)
	if s.options.record == nil || !ofClient {
		return s.injectGRPC(p, c, request)
	}

	arrival := grpcEvent(EventRequest, Message{Operation: c.Type, Headers: c.Headers, Body: string(c.Body)})
	actions, withEffects := s.interpreter(p)(arrival)
	arrival.Actions = actions
	seq := conn.record(arrival)

	fault := s.injectGRPC(p, c, request)
	return grpcapi.Decision{
		Rejection: fault.Rejection,
		Respond: func(m grpcapi.Message) grpcapi.Message {
			if fault.Respond != nil {
				m = fault.Respond(m)
			}
			response := grpcEvent(EventResponse, Message(m))
			response.ReplyTo = seq
			response.Injected = fault.Rejection != nil || fault.Respond != nil
			response.Connection = c.Connection
			response.Actions = withEffects(response)
			conn.record(response)
			return m
		},
		Unanswered: func() { conn.record(Event{Kind: EventUnanswered, Message: Message{Operation: c.Type}, ReplyTo: seq}) },
	}
}

// injectGRPC returns what the faults do to a unary gRPC request.
func (s *Server) injectGRPC(p *process, c grpcapi.Call, request *loggedRequest) grpcapi.Decision {
	if !s.faults.waitWhilePaused(func() <-chan struct{} { return c.Done }, p.over) {
		<-c.Done // if the process has ended, it is about to cut the connection
		return Failure{Message: "the server ended while the call waited"}.decision(c.Type)
	}
	failure, change := s.faults.next(request.text)
	if failure == nil {
		failure = s.filter(func() IncomingRequest { return incomingGRPC(request.text(), c) })
	}
	if failure != nil {
		return failure.decision(c.Type)
	}
	decision := grpcapi.Decision{Rejection: s.faults.rejection(c.Type)}
	if change != nil {
		decision.Respond = func(m grpcapi.Message) grpcapi.Message {
			m.Body = change(m.Body)
			return m
		}
	}
	return decision
}

// decision answers a gRPC request with the failure.
func (f Failure) decision(requestType string) grpcapi.Decision {
	decision := grpcapi.Decision{Rejection: &grpcapi.Rejection{Code: cmp.Or(f.Code, http.StatusInternalServerError), Message: f.Message}}
	if f.Typed {
		decision.Respond = func(m grpcapi.Message) grpcapi.Message {
			m.Operation = grpcapi.ResponseType(requestType)
			return m
		}
	}
	return decision
}

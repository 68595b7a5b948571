package refserver

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"
)

// maxRecordedBody limits the body of an HTTP request in a record. It is above the largest form that a server accepts.
const maxRecordedBody = 4 << 20

// injectedKey is the context key of a *bool that is set if a fault makes or changes the response.
type injectedKey struct{}

// markInjected notes for the record that a fault makes or changes the response to a request.
func markInjected(r *http.Request) {
	if injected, recorded := r.Context().Value(injectedKey{}).(*bool); recorded {
		*injected = true
	}
}

// interpreter returns the actions of a request, and a function that adds their effects once there is a response.
type interpreter func(request Event) (actions []Action, withEffects func(response Event) []Action)

// noActions is the interpreter of a server without data.
func noActions(Event) ([]Action, func(Event) []Action) {
	return nil, func(Event) []Action { return nil }
}

// recordHTTP adds the requests of a handler and their responses to the record.
func (r *Record) recordHTTP(server string, interpret interpreter, next http.Handler) http.Handler {
	if r == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		event := Event{Server: server, Protocol: HTTP, Connection: request.RemoteAddr}
		event.Operation = request.Method + " " + request.URL.Path

		arrival := event
		arrival.Kind = EventRequest
		arrival.Query = request.URL.RawQuery
		arrival.Headers = joinedHeaders(request.Header)
		arrival.Body = peekBody(request)
		actions, withEffects := interpret(arrival)
		arrival.Actions = actions
		event.ReplyTo = r.add(arrival)

		answered := false
		defer func() { // also after the panic with which a handler aborts
			if !answered {
				event.Kind = EventUnanswered
				r.add(event)
			}
		}()
		var injected bool
		response := newHeldResponse(w)
		next.ServeHTTP(response, request.WithContext(context.WithValue(request.Context(), injectedKey{}, &injected)))

		// The response is recorded before the client has it, so that the reaction of the client comes later in the record.
		answered = request.Context().Err() == nil
		if answered {
			event.Kind = EventResponse
			event.Status = response.status
			event.Headers = joinedHeaders(w.Header())
			event.Body = response.body.String()
			event.Injected = injected
			event.Actions = withEffects(event)
			r.add(event)
		}
		response.release()
	})
}

func joinedHeaders(h http.Header) map[string]string {
	joined := make(map[string]string, len(h))
	for name, values := range h {
		if len(values) > 0 {
			joined[name] = strings.Join(values, ", ")
		}
	}
	return joined
}

// peekBody returns the body of a request, and leaves it for the handler to read.
func peekBody(r *http.Request) string {
	if r.Body == http.NoBody {
		return ""
	}
	start, err := io.ReadAll(io.LimitReader(r.Body, maxRecordedBody))
	var rest io.Reader = r.Body
	if err != nil {
		rest = failingReader{err}
	}
	r.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(start), rest), r.Body}
	return string(start)
}

type failingReader struct{ err error }

func (f failingReader) Read([]byte) (int, error) { return 0, f.err }

// heldResponse keeps the status and the body of a response until release.
type heldResponse struct {
	http.ResponseWriter
	status int
	body   bytes.Buffer
}

func newHeldResponse(w http.ResponseWriter) *heldResponse {
	return &heldResponse{ResponseWriter: w, status: http.StatusOK}
}

func (h *heldResponse) WriteHeader(status int) { h.status = status }

func (h *heldResponse) Write(b []byte) (int, error) { return h.body.Write(b) }

// Unwrap is for http.ResponseController.
func (h *heldResponse) Unwrap() http.ResponseWriter { return h.ResponseWriter }

// change replaces the body.
func (h *heldResponse) change(change func(string) string) {
	body := change(h.body.String())
	h.body.Reset()
	h.body.WriteString(body)
	h.Header().Set("Content-Length", strconv.Itoa(len(body)))
}

// release sends the response.
func (h *heldResponse) release() {
	h.ResponseWriter.WriteHeader(h.status)
	_, _ = h.body.WriteTo(h.ResponseWriter) // fails if the client has gone
}

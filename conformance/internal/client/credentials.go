package client

import (
	"context"
	"net/http"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// As returns a session whose requests have other credentials, or none for nil. It cannot clean up: record how to undo its writes in
// the session of the run.
func (s *Session) As(credentials wire.Credentials) *Session {
	if s.rehearsal != nil {
		return s
	}
	target, other := *s.target, *s
	target.Credentials = credentials
	other.target = &target
	other.http = wire.NewHTTPClient(target.HTTPOptions())
	s.Cleanup(func(context.Context) { other.http.Close() })
	return &other
}

// User returns the login of the run, which is empty without one.
func (s *Session) User() (name, password string) {
	if s.rehearsal != nil {
		return "", ""
	}
	return s.target.User, s.target.Password
}

// SendHiding is Send for exchanges with secrets or the data of others. The recording has what hide leaves of the exchange; the
// caller gets the whole answer. Without one, the scenario is untestable. A password waits for its turn; see WithQueues.
func (s *Session) SendHiding(name string, r api.Request, hide func(*wire.HTTPExchange)) api.Answer {
	if s.rehearsal != nil {
		return s.Send(name, r)
	}
	if r.Parameters().Has("password") || r.Form.Has("newPassword") {
		defer s.awaitTurn(passwords)()
	}
	s.yield()
	ctx, cancelWrite := s.writeContext()
	defer cancelWrite()
	ctx, cancel := context.WithTimeout(ctx, 2*RequestTimeout)
	defer cancel()
	x := s.http.Do(ctx, r.HTTPRequest)
	a := api.HTTPAnswer(x)
	s.noteWrite(r, a)
	hide(&x)
	s.rec.Record(reports.KindRequest, name, x.Sent, x.Received, x)
	s.Require(!a.IsMissing(), "a response to %q is needed: %s", name, a.Err)
	return a
}

// RefusesOverGRPC reports whether the server has gRPC, and refuses the request there for its credentials. Nothing is recorded, and
// the scenario does not need gRPC because of it.
func (s *Session) RefusesOverGRPC(r api.Request) bool {
	if s.rehearsal != nil || s.target.GRPC == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(s.ctx, RequestTimeout)
	defer cancel()
	conn, err := session.Dial(ctx, s.target.GRPCOptions())
	if err != nil {
		return false
	}
	defer conn.Close()
	return conn.SetUp(ctx, NamingSetup(), conn.Request) == nil && api.GRPCAnswer(conn.Request(ctx, r.Payload)).IsRefused()
}

// Token authenticates as the official clients do: over HTTP, it is a parameter.
type Token string

// SignHTTP implements wire.Credentials.
func (t Token) SignHTTP(r *http.Request, _ string) {
	query := r.URL.Query()
	query.Set("accessToken", string(t))
	r.URL.RawQuery = query.Encode()
}

// SignGRPC implements wire.Credentials.
func (t Token) SignGRPC(payloadType string, body []byte) map[string]string {
	return wire.Token(t).SignGRPC(payloadType, body)
}

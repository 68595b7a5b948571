// Package connector makes net/http behave like the Tomcat in Nacos: its limits, its responses to malformed requests, and its access
// log.
package connector

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"golang.org/x/net/netutil"
)

// Limits of the HTTP port and the console. The limits on one request (100 headers, 10,000 parameters, forms of 2 MiB, parts
// of 1 MiB) are in behaviour.Framework.
type Limits struct {
	// Connections is the maximum number of open connections. Others wait until one of them ends.
	// Source: Spring Boot server.tomcat.max-connections.
	Connections int
	// HeaderBytes is the largest size of the request line with all headers. Longer ones get status 400. Source: nacos 2.5.1 distribution/bin/startup.sh (--server.max-http-header-size=524288).
	HeaderBytes int
	// Silence is the idle timeout: a connection is closed if for this time no request comes, no byte of a body or response is
	// transferred, or the headers are not complete. Source: Tomcat connectionTimeout, which restarts with each byte of the headers.
	Silence time.Duration
	// Requests is the maximum number of requests on one connection. The last response has Connection: close.
	// Source: Tomcat maxKeepAliveRequests.
	Requests int
}

// DefaultLimits returns the limits of Nacos as shipped, which are the same on all lines.
func DefaultLimits() Limits {
	return Limits{Connections: 8192, HeaderBytes: 512 << 10, Silence: time.Minute, Requests: 100}
}

// leastHeaderBytes is enough for the headers of all clients.
const leastHeaderBytes = 8 << 10

// Check returns an error if a limit is too low.
func (l Limits) Check() error {
	switch {
	case l.Connections < 1:
		return fmt.Errorf("expected at least 1 connection, found %d", l.Connections)
	case l.HeaderBytes < leastHeaderBytes:
		return fmt.Errorf("expected at least %d bytes for headers, found %d", leastHeaderBytes, l.HeaderBytes)
	case l.Silence <= 0:
		return fmt.Errorf("expected an idle timeout above 0, found %v", l.Silence)
	case l.Requests < 1:
		return fmt.Errorf("expected at least 1 request for each connection, found %d", l.Requests)
	}
	return nil
}

// headerSlack is the number of header bytes that net/http accepts beyond MaxHeaderBytes.
const headerSlack = 4096

// Server returns an HTTP server with these limits.
func (l Limits) Server(h http.Handler) *http.Server {
	return &http.Server{
		Handler: l.bounded(h), MaxHeaderBytes: l.HeaderBytes - headerSlack, ReadHeaderTimeout: l.Silence, IdleTimeout: l.Silence,
		ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, servedKey{}, new(atomic.Int64))
		},
	}
}

// Listener limits the number of connections of a listener. They answer malformed requests like Tomcat.
func (l Limits) Listener(on net.Listener) net.Listener {
	return netutil.LimitListener(&tomcatListener{on, l.Silence}, l.Connections)
}

// servedKey is the context key of the number of requests that a connection has served.
type servedKey struct{}

// bounded closes connections after the maximum number of requests, or if the client is idle while it sends a body.
func (l Limits) bounded(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if served, ok := r.Context().Value(servedKey{}).(*atomic.Int64); ok && served.Add(1) >= int64(l.Requests) {
			w.Header().Set("Connection", "close")
		}
		if r.Body != http.NoBody {
			body := &idleTimeoutBody{ReadCloser: r.Body, writer: w, silence: l.Silence}
			defer body.restart() // net/http reads the rest of the body
			r.Body = body
		}
		next.ServeHTTP(w, r)
	})
}

// idleTimeoutBody is a request body with an idle timeout.
type idleTimeoutBody struct {
	io.ReadCloser
	writer  http.ResponseWriter
	silence time.Duration
	ended   bool
}

func (p *idleTimeoutBody) Read(b []byte) (int, error) {
	p.restart()
	n, err := p.ReadCloser.Read(b)
	if err == io.EOF && !p.ended {
		p.setDeadline(time.Time{})
	}
	p.ended = p.ended || err != nil
	return n, err
}

// restart restarts the timeout.
func (p *idleTimeoutBody) restart() {
	if !p.ended {
		p.setDeadline(time.Now().Add(p.silence))
	}
}

// setDeadline does nothing if the connection does not support deadlines.
func (p *idleTimeoutBody) setDeadline(deadline time.Time) {
	if conn, ok := p.writer.(interface{ SetReadDeadline(time.Time) error }); ok {
		_ = conn.SetReadDeadline(deadline)
	}
}

// Package probe checks instances with a TCP connect, an HTTP GET or a MySQL command, and classifies the results. Package naming
// schedules the probes and derives the health of the instances.
//
// Timeouts use package time, not the clock of the server, because the instances are outside of the server.
package probe

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// The kinds of probes. Instances with another kind, such as NONE, are not probed.
const (
	TCP   = "TCP"
	HTTP  = "HTTP"
	MySQL = "MYSQL"
)

// Dial opens a connection to host:port; network is tcp.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// Target is an instance with the settings of its probe.
type Target struct {
	// Kind is TCP, HTTP or MYSQL.
	Kind string
	Host string
	Port int
	// Path, Headers, which are k:v pairs separated by |, and ExpectedCode are for HTTP.
	Path, Headers string
	ExpectedCode  int
	// User, Password and Command are for MYSQL; nil if not given.
	User, Password, Command *string
	// Owner identifies the instance: its probes share a MySQL connection.
	Owner string
}

func (t Target) address() string { return net.JoinHostPort(t.Host, strconv.Itoa(t.Port)) }

// Outcome is the effect of a probe on the health of its target.
type Outcome int

const (
	// Passed is a success.
	Passed Outcome = iota
	// Failed is a failure. Several in a row make an instance unhealthy.
	Failed
	// FailedAtOnce is a failure that makes an instance unhealthy at once.
	FailedAtOnce
)

// Response is the response time from which the interval of the next probes is computed.
type Response int

const (
	// Measured is the measured time.
	Measured Response = iota
	// Doubled is twice the current interval.
	Doubled
	// Longest is the maximum interval.
	Longest
)

// Result is the result of one probe.
type Result struct {
	Outcome  Outcome
	Response Response
	// Took is the time from the submission of the probe to its result, including the wait in the queue.
	Took time.Duration
	// Reason is the description that Nacos logs, such as tcp:ok+ or http:503.
	Reason string
}

// Prober runs probes and keeps connections for later probes until Close.
type Prober struct {
	b    behaviour.HealthChecks
	dial Dial
	// idle has HTTP connections by host:port, sessions has those to databases by owner.
	idle     connCache[net.Conn]
	sessions connCache[session]
}

// New returns a prober that connects with dial.
func New(b behaviour.HealthChecks, dial Dial) *Prober {
	return &Prober{b: b, dial: dial}
}

// Close closes the kept connections. Call it after the last probe.
func (p *Prober) Close() {
	p.idle.close()
	p.sessions.close()
}

// Probe runs one probe. It returns after the answer, an error or the timeout, or when ctx is done.
func (p *Prober) Probe(ctx context.Context, t Target) Result {
	started := time.Now()
	var result Result
	switch t.Kind {
	case TCP:
		result = p.probeTCP(ctx, t)
	case HTTP:
		result = p.probeHTTP(ctx, t)
	case MySQL:
		result = p.probeMySQL(ctx, t)
	default:
		result = Result{Outcome: Failed, Response: Longest, Reason: fmt.Sprintf("no probe of kind %q", t.Kind)}
	}
	result.Took = time.Since(started)
	return result
}

// unreachable reports whether nothing listens at the address, unlike other errors of a connection.
func unreachable(err error) bool {
	return neterror.Is(err, syscall.ECONNREFUSED)
}

// timedOut reports whether an error is a timeout.
func timedOut(err error) bool {
	var timeout interface{ Timeout() bool }
	return errors.Is(err, context.DeadlineExceeded) || errors.As(err, &timeout) && timeout.Timeout()
}

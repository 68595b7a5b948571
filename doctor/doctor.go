// Package doctor finds out why clients cannot connect to a Nacos server, or do not see a service. It only reads.
package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say what to examine.
type Options struct {
	Address fixtures.Address
	// Client is the version of the client that has a problem: "2.3.0". It may be empty.
	Client string
	// Service is a service that clients do not see; it may be empty. Empty parts have the defaults of clients.
	Service api.Service
	// Hold is how long to keep a gRPC connection open, to find out whether a proxy closes it.
	Hold time.Duration
	// Wait is how long to wait for a server that is starting.
	Wait time.Duration
}

// Level is the importance of a finding.
type Level string

// Problems keep clients from working. Notes may.
const (
	Problem Level = "problem"
	Note    Level = "note"
)

// Finding is one cause of trouble.
type Finding struct {
	// ID names the cause: "grpc-port".
	ID    string `json:"id"`
	Level Level  `json:"level"`
	// Title says what is wrong, Evidence what the server answered, Next what to do.
	Title    string `json:"title"`
	Evidence string `json:"evidence"`
	Next     string `json:"next"`
}

// Report is the result of an examination.
type Report struct {
	// Target is the URL of the server. Version and Line are empty if the main port cannot be used.
	Target  string `json:"target"`
	Version string `json:"version,omitempty"`
	Line    string `json:"line,omitempty"`
	// GRPC is host:port of the port that clients since 2.0 use.
	GRPC string `json:"grpc"`
	// Examined lists what was examined, in order.
	Examined []string  `json:"examined"`
	Findings []Finding `json:"findings"`
}

// HasProblem reports whether a finding is a problem.
func (r *Report) HasProblem() bool {
	for _, f := range r.Findings {
		if f.Level == Problem {
			return true
		}
	}
	return false
}

// timeout is the time limit of each request.
const timeout = 3 * time.Second

// examination is an examination in progress.
type examination struct {
	Options
	report *Report
	target *fixtures.Target
	http   *wire.HTTPClient
	// api is the version of the API for administrators that the server has.
	api *api.Version
	// expectsGRPC is false for a server of 1.x.
	expectsGRPC bool
}

// Examine examines a server, or each one of a list. It returns an error if the options are wrong. What is wrong with the servers is
// in the report.
func Examine(ctx context.Context, o Options) (*Report, error) {
	addresses, err := o.Address.Nodes()
	if err != nil {
		return nil, err
	}
	if o.Client != "" && generation(o.Client) == 0 {
		return nil, fmt.Errorf("client %q: expected a version such as 2.3.0", o.Client)
	}
	var all []*examination
	var running sync.WaitGroup
	for _, o.Address = range addresses {
		target, _ := o.Address.Target() // Nodes has checked it
		x := &examination{Options: o, target: target, report: &Report{Target: target.Name, GRPC: target.GRPC, Findings: []Finding{}}}
		all = append(all, x)
		running.Go(func() { x.run(ctx) })
	}
	running.Wait()
	if len(all) == 1 {
		return all[0].report, nil
	}
	return join(ctx, all), nil
}

func (x *examination) run(ctx context.Context) {
	if !x.mainPort(ctx) {
		return
	}
	defer x.http.Close()
	x.generations(ctx)
	if x.expectsGRPC {
		x.grpcPort(ctx)
	}
	x.status(ctx)
	x.clock(ctx)
	x.services(ctx)
}

// hasTLSProblem adds the error if it is one of TLS.
func (x *examination) hasTLSProblem(err error) bool {
	e, isTLS := errors.AsType[*fixtures.TLSError](err)
	if isTLS {
		x.add(Problem, "tls", "The TLS settings do not fit the port "+e.Address+".", sentence(e.Cause), sentence(e.Advice))
	}
	return isTLS
}

func sentence(text string) string { return strings.ToUpper(text[:1]) + text[1:] + "." }

func (x *examination) examined(what string) { x.report.Examined = append(x.report.Examined, what) }

func (x *examination) add(level Level, id, title, evidence, next string) {
	x.report.Findings = append(x.report.Findings, Finding{id, level, title, strings.Join(strings.Fields(evidence), " "), next})
}

// mainPort connects over HTTP, logs in, and reports whether the server can be examined further.
func (x *examination) mainPort(ctx context.Context) bool {
	x.examined("main port")
	grpcPort := x.target.GRPC
	server, err := fixtures.ConnectWithin(ctx, x.Wait, x.Address, fixtures.GRPC)
	if x.hasTLSProblem(err) {
		return false
	}
	if err != nil {
		found, next := splitAdvice(err.Error())
		title := "Clients cannot use the main port."
		if fixtures.IsStarting(err) {
			title = "The server is not ready."
		}
		x.add(Problem, "main-port", title, found, next)
		return false
	}
	x.target = server.Target()
	x.target.GRPC = grpcPort
	x.report.Target, x.report.Version, x.report.Line = x.target.Name, x.target.Version, x.target.Line
	for _, assumption := range x.target.Assumptions {
		x.add(Note, "assumption", assumption, "The server was reached at "+x.target.Name+".", "Check that the settings of clients agree with this.")
	}
	if server.Feature(fixtures.HTTP) != fixtures.Answered && server.Feature(fixtures.HTTPv2) != fixtures.Answered {
		x.add(Problem, "main-port", "Clients cannot read instances over HTTP.", server.FeatureAnswer(fixtures.HTTP),
			"Start the server with its naming module (nacos.functionMode), and let proxies pass all its routes.")
	}
	x.http = wire.NewHTTPClient(x.target.HTTPOptions())
	x.api = fixtures.HTTPAPI(server)
	if x.Client != "" && generation(x.Client) == 1 && server.Feature(fixtures.HTTPv1) != fixtures.Answered {
		x.add(Problem, "client-version", "Clients of 1.x cannot use this server.", server.FeatureAnswer(fixtures.HTTPv1),
			"Use a client of 2.x or later.")
	}
	return true
}

// splitAdvice separates an error of package fixtures into what was found and what to do, which is the part after the last colon
// or semicolon outside of quotes and parentheses.
func splitAdvice(text string) (found, next string) {
	at, quoted, depth := -1, false, 0
	for i := 0; i+1 < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case depth == 0 && (c == ':' || c == ';') && text[i+1] == ' ':
			at = i
		}
	}
	if at < 0 {
		return text, "Look at the log of the server."
	}
	return text[:at], sentence(text[at+2:])
}

// generation returns the major version, 0 if the text is no version.
func generation(version string) int {
	major, _, _ := strings.Cut(strings.TrimPrefix(version, "v"), ".")
	n, err := strconv.Atoi(major)
	if err != nil || n < 1 || n > 9 {
		return 0
	}
	return n
}

// generations compares the versions of client and server.
func (x *examination) generations(ctx context.Context) {
	x.examined("versions")
	x.expectsGRPC = slices.Contains(fixtures.LinesWith(fixtures.GRPC), x.target.Line) || x.target.FindGRPC(ctx) == nil
	switch {
	case !x.expectsGRPC:
		level, title := Note, "Clients since 2.0 cannot use this server."
		if generation(x.Client) >= 2 {
			level = Problem
		}
		x.add(level, "client-version", title, fmt.Sprintf("The server has version %s. Clients since 2.0 need gRPC, which servers have since 2.0.", x.target.Version),
			"Use a client of 1.x, or upgrade the server.")
	case x.Client != "" && generation(x.Client) > max(generation(x.target.Version), 1):
		x.add(Note, "client-version", "The client is newer than the server.", fmt.Sprintf("The client has version %s, the server %s.", x.Client, x.target.Version),
			"Upgrade the server first: newer servers support older clients.")
	}
}

func (x *examination) get(ctx context.Context, r wire.HTTPRequest) wire.HTTPExchange {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return x.http.Do(ctx, r)
}

// dial opens and closes a TCP connection.
func (x *examination) dial(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	dial := x.target.Dial
	if dial == nil {
		dial = wire.TCP
	}
	conn, err := dial(ctx, address)
	if err != nil {
		return err
	}
	return conn.Close()
}

// summary returns the start of an answer, for evidence.
func summary(x wire.HTTPExchange) string {
	return fmt.Sprintf("%s %s answered %d %.200s", x.Method, x.URL, x.Status, cmp.Or(x.Body, x.Err))
}

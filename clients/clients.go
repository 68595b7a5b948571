// Package clients tests whether a client library does its part of the Nacos protocol. The library runs in an adapter, a small program
// that docs/reference/adapter-protocol.md describes. Reference servers inject faults, and record what the library does.
//
//	log, err := clients.Run(ctx, clients.Options{Adapter: clients.Command("python adapter.py")})
//
// Adapters have no test logic, so a new check reaches all languages at once. With a base, the results of the old build are a baseline
// without answers, and confirm.go repeats the suspects by the rules for servers.
package clients

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Adapter starts the processes of an adapter.
type Adapter = adapter.Starter

// Command returns the adapter that a command of the shell starts.
func Command(command string) Adapter { return adapter.Shell(command) }

// Program returns the adapter that is a program with arguments.
func Program(path string, args ...string) Adapter { return adapter.Program(path, args...) }

// Options say what to test.
type Options struct {
	// Options select the checks. MaxLive limits how many scenarios run at once; each has an adapter process.
	engine.Options
	Adapter Adapter
	// Base is the old build of the library. If it is not nil, the run fails only for what has become worse.
	Base *Base
	// Line is the release line of the servers. The default is 3.0, and 1.4 for a client that uses only the HTTP API v1.
	Line string
	// Header is the first record of the log. Run fills in its kind, target and line.
	Header reports.Header
	// Expectations list the known failures of the client.
	Expectations []reports.Expectation
	// WritesExpectations makes a run repeat its inconclusive checks and its failures, to find races.
	WritesExpectations bool
	// Sink stores the log during the run, Observer shows the progress. Both may be nil.
	Sink     engine.Sink
	Observer engine.Observer
	// InMemory puts the servers on a network in memory. It is for the tests of nacos-tck, whose client runs in their process.
	InMemory bool
}

// LineError says that a client cannot use the servers of the chosen line.
type LineError struct{ error }

// Plan returns what Run will do. It fails if the selection matches nothing.
func Plan(o engine.Options) (reports.Plan, error) {
	plan, err := planFor(o, suite.Probe{})
	if err != nil {
		return reports.Plan{}, err
	}
	return plan.Record(), nil
}

func planFor(o engine.Options, probe suite.Probe) (*engine.Plan[harness.Lease], error) {
	suites, err := suite.Load()
	if err != nil {
		return nil, err
	}
	if probe.Problem != "" {
		probe.Stop(suites)
	}

	o.LatenessPolicy = suite.Trust()
	return engine.NewPlan(suites, o)
}

// Checks returns all checks.
func Checks() ([]engine.Check, error) {
	suites, err := suite.Load()
	var checks []engine.Check
	for _, s := range suites {
		checks = append(checks, s.Checks...)
	}
	return checks, err
}

// Run runs the scenarios and evaluates the checks. An adapter that fails is a result, and the log is complete even if ctx ends. Errors
// come from the selection and the sink, or are a LineError or a BaseError.
func Run(ctx context.Context, o Options) (*reports.Log, error) {
	session, probe, err := prepare(ctx, o)
	if err != nil {
		return nil, err
	}
	if probe.Problem != "" { // neither a file nor an old build excuses a library that does not work at all
		session.Expectations = nil
		return engine.Run(ctx, session)
	}

	if o.Base != nil {
		err = addBase(ctx, &session, o)
		if err != nil {
			return nil, err
		}
	}

	if o.Base != nil || o.WritesExpectations || len(o.Expectations) > 0 {
		session.Confirm = func(log *reports.Log) { confirm(ctx, o, log) }
	}
	return engine.Run(ctx, session)
}

// prepare starts the adapter to learn what its library can do, and plans the run for that library.
func prepare(ctx context.Context, o Options) (session engine.Session[harness.Lease], probe suite.Probe, err error) {
	plan, err := planFor(o.Options, suite.Probe{})
	if err != nil {
		return session, probe, err
	}

	env := newEnvironment(ctx, o)
	hello := env.lease.Hello
	env.lease.Line, err = lineFor(hello, o.Line)
	if err != nil {
		return session, probe, err
	}

	probe = env.probe(ctx, plan.Record())
	if o.Line == "" && env.lease.Line != defaultLine && probe.UsesNewerAPI() {
		env.lease.Line = defaultLine
		env.lease.Lacks = nil
		probe = env.probe(ctx, plan.Record())
	}
	if probe.Problem != "" {
		if o.Base != nil && len(o.Select) > 0 { // so a build that does not work at all fails each gate
			o.Select = append(slices.Clip(o.Select), firstCalls)
		}

		plan, err = planFor(o.Options, probe)
		if err != nil {
			return session, probe, err
		}
	}

	header := o.Header
	header.Statements = slices.Concat(header.Statements, statementsOn(probe))
	header.Kind = reports.ClientRun
	header.Line = env.lease.Line
	header.Target = reports.Target{Name: cmp.Or(hello.SDK, "the adapter"), Version: hello.Version, Notes: notesOn(hello)}

	session = engine.Session[harness.Lease]{
		Plan: plan, Environment: env, Header: header, Expectations: o.Expectations, Sink: o.Sink, Observer: o.Observer,
	}
	return session, probe, nil
}

// firstCalls is the requirement that fails if a run is stopped.
const firstCalls = "client.connection.calls-arrive"

// defaultLine serves the clients of 2.x and of 3.x.
// Clients of 3.x call the default namespace of configurations "public", older ones "". Only servers of 3.x take both in listeners.
const defaultLine = "3.0"

func lineFor(hello adapter.Hello, chosen string) (string, error) {
	lines := release.LinesWith("grpc")
	fallback := defaultLine
	if hello.Has(adapter.HTTP) {
		lines = release.LinesWith("http.v1")
		fallback = "1.4"
	}
	line := cmp.Or(chosen, fallback)
	if hello.SDK != "" && !slices.Contains(lines, line) {
		possible := strings.Join(lines, ", ")
		return "", LineError{fmt.Errorf("expected a line with the API that %s uses (%s), found %q", hello.SDK, possible, line)}
	}
	return line, nil
}

// TopicFirstCalls is the topic of the statement that a run was stopped, because the first calls of the library do not work.
const TopicFirstCalls = "first-calls"

func statementsOn(probe suite.Probe) (statements []reports.Statement) {
	if probe.Problem != "" {
		statements = append(statements, reports.Statement{
			Topic: TopicFirstCalls, Kind: reports.StatementSummary,
			Text: "The run was stopped, because the first calls do not work. Make " + firstCalls + " pass first.",
		})
	}

	var lacks []string
	for _, capability := range probe.Library.Lacks {
		lacks = append(lacks, string(capability))
	}
	if len(lacks) > 0 {
		statements = append(statements, reports.Statement{
			Topic: "missing-operations", Kind: reports.StatementSummary, Text: "The library was tested without: " + strings.Join(lacks, ", ") + ".",
		})
	}
	return statements
}

// plannedIn leaves out the checks that are newer than a log. Its scenarios have not recorded what they need.
func plannedIn(log *reports.Log, checks []engine.Check) []engine.Check {
	return slices.DeleteFunc(checks, func(c engine.Check) bool {
		return !slices.ContainsFunc(log.Plan.Checks, func(p reports.PlannedCheck) bool { return p.ID == c.ID })
	})
}

func notesOn(hello adapter.Hello) (notes []string) {
	for _, capability := range hello.Capabilities {
		if !slices.Contains(adapter.Capabilities, capability) {
			notes = append(notes, fmt.Sprintf("This version of nacos-tck does not know the capability %q of the adapter.", capability))
		}
	}
	return notes
}

// Judge evaluates the recording of an earlier run again.
func Judge(recording *reports.Recording) (*reports.Run, error) {
	checks, err := Checks()
	if err != nil {
		return nil, err
	}
	log, err := engine.EvaluateRecording(plannedIn(recording.Log, checks), recording, suite.Trust())
	if err != nil {
		return nil, err
	}
	return decision.Assemble(log), nil
}

package clients

import (
	"cmp"
	"context"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/clients/internal/watch"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The defaults of WatchOptions.
const (
	// DefaultWatchLine serves the clients of all versions.
	DefaultWatchLine = "3.0"
	DefaultSettle    = 15 * time.Second
	DefaultTimeout   = 3 * time.Minute
)

// WatchOptions say which application to watch.
type WatchOptions struct {
	// Options select the checks. Faults that no selected check needs are left out.
	engine.Options
	// Command is the program with its arguments. It gets the servers in variables and placeholders; see docs/clients.md.
	Command []string
	// Screen and Log get the output of the application line by line, without secrets. Both may be nil.
	Screen, Log io.Writer
	// Line is the release line of the servers. Seed is their data. Port is the HTTP port of the first, 0 for any.
	Line string
	Seed refserver.Seed
	Port int
	// Settle is how long the application must do nothing new before the first fault. Timeout limits the whole run.
	Settle, Timeout time.Duration
	// Header is the first record of the log. Watch fills in its kind, target and line.
	Header reports.Header
	// Expectations list the known failures of the application.
	Expectations []reports.Expectation
	// Sink stores the log during the run, Progress gets a sentence for each step. Both may be nil.
	Sink     engine.Sink
	Progress func(string)
}

// StartError says that the servers or the application could not be started.
type StartError struct{ error }

// Unwrap returns the cause, such as a *refserver.SeedError or a *refserver.PortError.
func (e StartError) Unwrap() error { return e.error }

// WatchChecks returns the checks of Watch.
func WatchChecks() ([]engine.Check, error) { return watch.Checks() }

// PlanWatch returns what Watch will do. It fails if the selection matches nothing.
func PlanWatch(o engine.Options) (reports.Plan, error) {
	plan, err := watch.Plan(watch.Config{Limit: DefaultTimeout}, o, nil)
	if err != nil {
		return reports.Plan{}, err
	}
	return plan.Record(), nil
}

// Watch runs an unchanged application against reference servers, injects faults, and evaluates the checks that need only its traffic.
// The application has ended when Watch returns. Give the log to Assemble. Errors come from the selection and the sink, or are a
// StartError.
func Watch(ctx context.Context, o WatchOptions) (*reports.Log, error) {
	if len(o.Command) == 0 {
		return nil, StartError{errors.New("expected the command of an application, found none")}
	}
	return watchWith(ctx, o, watch.Command(o.Command, o.Screen, o.Log), false)
}

func watchWith(ctx context.Context, o WatchOptions, start watch.Starter, inMemory bool) (*reports.Log, error) {
	config := watch.Config{
		Start: start, GetsList: watch.GetsList(o.Command), Seed: o.Seed, Port: o.Port,
		Settle: cmp.Or(o.Settle, DefaultSettle), Limit: cmp.Or(o.Timeout, DefaultTimeout), Progress: o.Progress,
	}
	if config.Progress == nil {
		config.Progress = func(string) {}
	}
	var startErr error
	plan, err := watch.Plan(config, o.Options, func(err error) { startErr = StartError{err} })
	if err != nil {
		return nil, err
	}
	header := o.Header
	header.Kind = reports.WatchRun
	header.Line = cmp.Or(o.Line, DefaultWatchLine)
	header.CommandEnd = "-- " + redact.Command(watch.ShellCommand(o.Command))
	header.Target = reports.Target{Name: applicationName(o.Command)}
	env := &environment{lease: harness.Lease{Line: header.Line, InMemory: inMemory}, starting: make(chan struct{}, 1)}
	log, err := engine.Run(ctx, engine.Session[harness.Lease]{
		Plan: plan, Environment: env, Header: header, Expectations: o.Expectations, Sink: o.Sink,
	})
	return log, errors.Join(err, startErr)
}

// applicationName returns the program of a command and the file that it runs, for titles: "java orders.jar".
func applicationName(command []string) string {
	name := filepath.Base(command[0])
	for _, word := range command[1:] {
		if !strings.HasPrefix(word, "-") && slices.Contains([]string{".jar", ".war", ".py", ".js", ".sh", ".dll"}, filepath.Ext(word)) {
			return name + " " + filepath.Base(word)
		}
	}
	return name
}

// Assemble returns the outcome of Run or Watch. That of Watch also says what the application does, and what it has survived.
func Assemble(log *reports.Log) *reports.Run {
	run := decision.Assemble(log)
	if log.Header.Kind == reports.WatchRun {
		run.Statements = slices.Concat(watch.Statements(log.Events, run), run.Statements)
	}
	return run
}

// JudgeWatch evaluates the recording of an earlier Watch again.
func JudgeWatch(recording *reports.Recording) (*reports.Run, error) {
	checks, err := WatchChecks()
	if err != nil {
		return nil, err
	}
	log := *recording.Log
	if log.Events, err = recording.Events(watch.ScenarioID); err != nil {
		return nil, err
	}
	return Assemble(engine.EvaluateLog(plannedIn(&log, checks), &log, suite.Trust())), nil
}

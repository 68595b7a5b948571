package upgrade

import (
	"context"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/rehearsal"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

// Request has the flags and arguments of the command.
type Request struct {
	From, To, Snapshot, Home                     string
	Via                                          []string
	Rollback, ReadOnly, PersistentWrites, Freeze bool
	NoConformance, NoRepair, Yes, Disposable     bool
	// WritesFiles is true with --out.
	WritesFiles bool
	Rate        int
	// Command upgrades the servers of the user.
	Command []string

	// Stdin and Output are for the command or the person that upgrades.
	Stdin  io.Reader
	Output *os.File
	Notify func(string)
	// Begins is called when the operator's upgrade begins.
	Begins func()
}

// Run is a request that has been checked.
type Run struct {
	Request
	Spec     target.Spec
	Use      target.Use
	Scenario scenario.Scenario

	// rehearsal is nil for the servers of the user.
	rehearsal *rehearsal.Rehearsal
	watcher   watch.Watcher
}

// Plan returns the run for the servers of the user, or else a rehearsal. Its errors are those of usage.
func (r Request) Plan(s target.Spec) (*Run, error) {
	switch {
	case r.Rate < 0:
		return nil, exit.Usage("--read-rate: expected a number of requests per second, or 0 for no limit, found %d", r.Rate)
	case !s.IsOwned():
		run := &Run{Request: r, Spec: s, Use: target.Faults, Scenario: scenario.Upgrade(false)}
		run.Scenario.Description = "Clients run while you upgrade the servers."
		if r.ReadOnly {
			run.Use = target.Reading
		}
		return run, r.checkWatching(s)
	case len(r.Command) > 0 || r.ReadOnly:
		return nil, exit.Usage("expected the servers that you upgrade: name them with --target")
	case r.From == "" || r.To == "":
		return nil, exit.Usage("expected your servers (--target), or two versions to start (--from 1.4 --to 2.0)")
	}
	return r.planRehearsal(s)
}

func (r Request) checkWatching(s target.Spec) error {
	_, isVersion := release.Parse(r.To)
	switch {
	case r.From != "" || len(r.Via) > 0 || r.Snapshot != "" || r.Home != "" || r.Rollback:
		return exit.Usage("expected either --target, or a rehearsal with --from, --via, --snapshot, --home and --rollback; found both")
	case r.To != "" && !isVersion:
		return exit.Usage("--to: with --target, expected the version that the servers get, such as 2.5.1; found %q", s.Hide(r.To))
	case r.NoRepair:
		return exit.Usage("--no-repair: expected a rehearsal, found --target: a watched upgrade repairs nothing")
	case r.ReadOnly && r.PersistentWrites:
		return exit.Usage("expected --read-only or --persistent-writes, found both")
	case len(r.Command) == 0:
		return nil
	}
	if _, err := exec.LookPath(r.Command[0]); err != nil {
		return exit.Usage("expected a program that upgrades the servers: %w", err)
	}
	return nil
}

func (r Request) planRehearsal(s target.Spec) (*Run, error) {
	planned, err := rehearsal.New(s, rehearsal.Options{
		Versions: slices.Concat([]string{r.From}, r.Via, []string{r.To}), Rollback: r.Rollback,
		Snapshot: r.Snapshot, Home: r.Home, Notify: r.Notify,
	})
	if err != nil {
		return nil, exit.Usage("%w", err)
	}

	run := &Run{Request: r, Spec: planned.Spec, Use: target.Faults, Scenario: chaos.Rehearsal(planned.Steps), rehearsal: planned}
	run.Scenario.Description = "Clients run while nacos-tck replaces one node after the other."
	return run, nil
}

// prepareRehearsal gives the servers their data, and tells the run what they are like.
func (r *Run) prepareRehearsal(ctx context.Context, o *chaos.Options, servers *target.Servers) error {
	r.rehearsal.Spec = r.Spec // with the login of the environment
	if err := r.rehearsal.Prepare(ctx, servers); err != nil {
		return err
	}

	o.Path = servers.Path
	r.watcher.Unwritten = r.rehearsal.Unwritten()
	r.watcher.Written = r.rehearsal.Written()
	r.rehearsal.Describe(&o.Header, r.WritesFiles)
	return nil
}

// Prepare completes the options once the servers are open.
func (r *Run) Prepare(ctx context.Context, o *chaos.Options, servers *target.Servers) error {
	o.PersistentWrites = r.PersistentWrites
	r.watcher.Freeze = r.Freeze
	r.watcher.NoRepair = r.NoRepair
	o.Watcher = &r.watcher
	if !r.NoConformance && !r.Spec.IsReference() { // reference servers are known to pass
		o.Conformance = runConformance
	}
	if r.Spec.IsOwned() {
		return r.prepareRehearsal(ctx, o, servers)
	}
	if r.ReadOnly {
		o.Cluster = watched(servers.Source.Target().All())
	}
	nodes := o.Cluster.Nodes()
	if nodes[0].GRPC == "" { // a server of 1.x opens that port later
		nodes[0].GRPC = r.Spec.GRPC
	}
	o.To = r.To
	o.ReadOnly = r.ReadOnly
	o.Disposable = r.Disposable
	r.watcher.Rate = r.Rate
	o.Header.CommandEnd = r.commandEnd()
	o.Upgrade = func(ctx context.Context, answers func(int) bool) error {
		r.Begins()
		if len(r.Command) > 0 {
			return script{words: r.Command, stdin: r.Stdin, output: r.Output, notify: r.Notify}.run(ctx)
		}
		return ByHand(ctx, r.Stdin, r.Notify, len(nodes), answers)
	}
	return nil
}

func runConformance(ctx context.Context, source fixtures.Source, selection engine.Options) (*reports.Log, error) {
	return conformance.Run(ctx, conformance.Options{Options: selection, Source: source})
}

// commandEnd returns the end of the command line of the run: the command of the user, without secrets.
func (r *Run) commandEnd() string {
	if len(r.Command) == 0 {
		return ""
	}
	words := []string{"--"}
	for _, word := range r.Command {
		words = append(words, plaintext.ShellWord(word))
	}
	return r.Spec.Hide(strings.Join(words, " "))
}

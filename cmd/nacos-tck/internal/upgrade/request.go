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
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Request has the flags and arguments of the command.
type Request struct {
	From, To, Snapshot                   string
	Via                                  []string
	Rollback, ReadOnly, PersistentWrites bool
	Rate                                 int
	// Command upgrades the servers of the user.
	Command []string

	// Stdin and Output are for the command or the person that upgrades.
	Stdin  io.Reader
	Output *os.File
	Notify func(string)
}

// Run is a request that has been checked.
type Run struct {
	Request
	Spec     target.Spec
	Use      target.Use
	Scenario scenario.Scenario

	data Data
}

// Plan returns the run for the servers of the user, or else a rehearsal. Its errors are those of usage.
func (r Request) Plan(s target.Spec) (*Run, error) {
	switch {
	case r.Rate < 0:
		return nil, exit.Usage("--rate: expected a number of requests per second, or 0 for no limit, found %d", r.Rate)
	case !s.IsOwned():
		run := &Run{Request: r, Spec: s, Use: target.Faults, Scenario: scenario.Upgrade(false)}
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
	case r.From != "" || len(r.Via) > 0 || r.Snapshot != "" || r.Rollback:
		return exit.Usage("expected either --target, or a rehearsal with --from, --via, --snapshot and --rollback; found both")
	case r.To != "" && !isVersion:
		return exit.Usage("--to: with --target, expected the version that the servers get, such as 2.5.1; found %q", s.Hide(r.To))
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
	s, err := rehearsal(s, slices.Concat([]string{r.From}, r.Via, []string{r.To}))
	if err != nil {
		return nil, err
	}
	steps := len(r.Via) + 1
	if r.Rollback {
		s.Rollback = true
		steps++
	}
	data, err := ReadData(r.Snapshot)
	if err != nil {
		return nil, exit.Usage("--snapshot: %w", err)
	}
	data.isSimulated = s.IsReference()
	return &Run{Request: r, Spec: s, Use: target.Faults, Scenario: chaos.Rehearsal(steps), data: data}, nil
}

// Prepare completes the options once the servers are open. In a rehearsal it gives them their data.
func (r *Run) Prepare(ctx context.Context, o *chaos.Options, servers *target.Servers) error {
	o.PersistentWrites = r.PersistentWrites
	if r.Spec.IsOwned() {
		err := r.data.Prepare(ctx, o.Cluster, r.Spec.Wait, r.Notify)
		o.Path = servers.Path
		o.Header.Target.Notes = append(o.Header.Target.Notes, r.data.Notes...)
		return err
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
	o.Rate = r.Rate
	o.Header.CommandEnd = r.commandEnd()
	o.Upgrade = func(ctx context.Context, answers func(int) bool) error {
		if len(r.Command) > 0 {
			return ByCommand(ctx, r.Stdin, r.Output, r.Command)
		}
		return ByHand(ctx, r.Stdin, r.Notify, len(nodes), answers)
	}
	return nil
}

// commandEnd returns the end of the command that repeats a run on servers which stay.
func (r *Run) commandEnd() string {
	const reminder = "# first restore the old version"
	if len(r.Command) == 0 {
		return reminder
	}
	words := []string{"--"}
	for _, word := range r.Command {
		words = append(words, plaintext.ShellWord(word))
	}
	return r.Spec.Hide(strings.Join(words, " ")) + " " + reminder
}

package upgrade

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// announceWrites says what the run will do to the servers of the user, and asks on a terminal.
func (r *Run) announceWrites(c *cobra.Command, nodes []*fixtures.Target) error {
	f := footprint{nodes: len(nodes), hasChecks: !r.NoConformance}
	f.sparesConfigs = !r.Disposable && harm.RiskOfManyConfigsBeforeRestart(c.Context(), fixtures.HTTPOptionsOf(nodes)) != nil
	for _, node := range nodes {
		changes, _ := undo.LeftBehind(node.Name) // the removal reports a journal that cannot be read
		f.leftovers += len(changes)
	}
	fmt.Fprint(c.ErrOrStderr(), f.text(plaintext.Line(nodes[0].Name)))

	return r.confirm(c, "nacos-tck will write test data and accounts to your servers; --read-only writes nothing.")
}

// warnOfProblems says what the plan knows against a watched upgrade. The run starts a command only after a yes.
func (r *Run) warnOfProblems(c *cobra.Command, servers *target.Servers) error {
	if r.Spec.IsOwned() {
		return nil
	}

	warning := r.consultPlan(c.Context(), servers.Source.Target().All())
	fmt.Fprint(c.ErrOrStderr(), warning)
	if warning == "" || len(r.Command) == 0 {
		return nil
	}

	if !r.Yes && !r.canAsk(c) {
		return exit.With(reports.ExitFailed, errors.New("the upgrade was not started, because it has known problems and nobody can be asked: "+
			"if your command takes the steps that solve them, add --yes"))
	}

	return r.confirm(c, "This upgrade has known problems, which nacos-tck upgrade check lists.")
}

// canAsk is false for a job in the background, which would be stopped for reading from the terminal. It is also false if the output goes
// to a file, because no user is watching.
func (r *Run) canAsk(c *cobra.Command) bool {
	return cli.IsTerminal(r.Stdin) && !isInBackground() && (cli.IsTerminal(c.ErrOrStderr()) || isPipe(r.Output))
}

// confirm asks whether to go on, if somebody can answer. subject repeats in one line what the output has said.
func (r *Run) confirm(c *cobra.Command, subject string) error {
	if r.Yes || !r.canAsk(c) {
		return nil
	}

	terminal := r.Stdin.(*os.File)
	if cli.IsTerminal(c.ErrOrStderr()) {
		return cli.Confirm(c.Context(), terminal, c.ErrOrStderr())
	}
	return askBesidePipe(c, terminal, subject)
}

func isPipe(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeNamedPipe != 0
}

// askBesidePipe asks on the terminal itself. The pipe often leads to tee, but it may also hold the question back.
func askBesidePipe(c *cobra.Command, terminal *os.File, subject string) error {
	var out io.Writer = terminal
	_, err := fmt.Fprintln(terminal, subject)
	if err != nil { // the terminal is open only for reading
		out = c.ErrOrStderr()
	}
	return cli.Confirm(c.Context(), terminal, out)
}

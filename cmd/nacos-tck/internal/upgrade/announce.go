package upgrade

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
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

// warnOfProblems says what the plan knows against a watched upgrade. It asks on a terminal if the run will start a command.
func (r *Run) warnOfProblems(c *cobra.Command, servers *target.Servers) error {
	if r.Spec.IsOwned() {
		return nil
	}

	warning := r.consultPlan(c.Context(), servers.Source.Target().All())
	fmt.Fprint(c.ErrOrStderr(), warning)
	if warning == "" || len(r.Command) == 0 {
		return nil
	}

	return r.confirm(c, "This upgrade has known problems, which nacos-tck upgrade check lists.")
}

// confirm asks whether to go on, if somebody can answer. subject repeats in one line what the output has said.
func (r *Run) confirm(c *cobra.Command, subject string) error {
	// A job in the background would be stopped for reading from the terminal.
	if r.Yes || !cli.IsTerminal(r.Stdin) || isInBackground() {
		return nil
	}
	switch terminal := r.Stdin.(*os.File); {
	case cli.IsTerminal(c.ErrOrStderr()):
		return cli.Confirm(c.Context(), terminal, c.ErrOrStderr())
	case isPipe(r.Output):
		return askBesidePipe(c, terminal, subject)
	}
	return nil // the output goes to a file, so nobody is reading along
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

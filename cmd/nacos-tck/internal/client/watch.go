package client

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// applicationLog is the file in the directory of --out with the output of the application.
const applicationLog = "application.log"

// watchFlags are the flags as given.
type watchFlags struct {
	line, snapshot string
	port           int
	settle, budget time.Duration
	showOutput     bool
	selection      cli.SelectionFlags
	cli.ResultFlags
}

func newWatch() *cobra.Command {
	var f watchFlags
	c := &cobra.Command{
		Use:   "watch [flags] -- COMMAND [ARGUMENT...]",
		Short: "Show what an unchanged application does with Nacos, and which faults it survives",
		Long: `Start three reference servers and an application, and show what the application registers, subscribes to and reads, and
what it does not find. Check that the servers hold all that it has asked for. Then inject one fault after the other, and say what
the application survived and how long it took to recover.

The command gets the servers in the usual variables, such as NACOS_SERVER_ADDR, SPRING_CLOUD_NACOS_SERVER_ADDR and
DUBBO_REGISTRY_ADDRESS. In its arguments, {address} is host:port of the first server, {host} and {port} are its parts, and
{addresses} lists all servers with commas. Everything else that the application uses, such as its database, is the real one.

The checks are those of "nacos-tck client" that need only the traffic. One that the application never touches is not exercised.
The application is stopped at the end, however the run ends. Exit codes are those of conformance runs.`,
		Example: `  nacos-tck client watch -- java -jar orders.jar
  nacos-tck client watch -- ./orders --nacos {addresses}

  # with the data of your servers
  nacos-tck snapshot --target http://10.0.0.5:8848 --contents --out data.yaml
  nacos-tck client watch --snapshot data.yaml --out results -- java -jar orders.jar`,
		RunE: f.run,
	}
	c.Flags().SetInterspersed(false) // the flags after the program are its own
	help.AddFlags(c, "Servers", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.snapshot, "snapshot", "", "start the servers with the data in a YAML `file`: a snapshot, or your own")
		flags.StringVar(&f.line, "line", "", "release `line` of the servers ("+strings.Join(fixtures.Lines(), ", ")+
			"); default: that of the snapshot, or "+clients.DefaultWatchLine)
		flags.IntVar(&f.port, "port", 0, "HTTP `port` of the first server, for an application with a fixed address; default: a free one")
	})
	help.AddFlags(c, "Application", func(flags *pflag.FlagSet) {
		flags.DurationVar(&f.settle, "settle", clients.DefaultSettle, "begin the faults when the application has done nothing new for this `time`")
		flags.DurationVar(&f.budget, "budget", clients.DefaultTimeout,
			"end the run after this `time`; the application has half of it for its first request")
		flags.BoolVar(&f.showOutput, "show-output", false, "print the output of the application; --out keeps it in "+applicationLog)
	})
	help.AddFlags(c, "Checks", func(flags *pflag.FlagSet) {
		s := &f.selection
		flags.StringSliceVar(&s.IDs, "select", nil, "run only these areas, requirements or checks: `ids` or prefixes of them, separated by commas")
		flags.StringSliceVar(&s.Levels, "level", nil, "run only requirements of these `levels`: must, should, may; separated by commas")
	})
	help.AddFlags(c, "Results", f.ResultFlags.Register)
	return c
}

// run checks flags and files, then watches the application.
func (f *watchFlags) run(c *cobra.Command, command []string) error {
	o, err := f.options(command)
	if err != nil {
		return err
	}
	checks, err := clients.WatchChecks()
	if err != nil {
		return exit.Defect(err)
	}
	if _, err := clients.PlanWatch(o.Options); err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	o.Progress = func(sentence string) { fmt.Fprintln(c.ErrOrStderr(), sentence) }
	if f.showOutput {
		o.Screen = c.ErrOrStderr()
	}
	return runAndReport(c, &f.ResultFlags, checks, func(out results) (*reports.Log, error) {
		if f.Out != "" {
			// Applications log the configurations that they get, which can be those of a snapshot.
			file, err := os.OpenFile(filepath.Join(f.Out, applicationLog), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
			if err != nil {
				return nil, exit.Usage("--out: %w", err)
			}
			defer file.Close()
			o.Log = file
		}
		o.Header = newHeader(f.command())
		o.Header.Statements = seedStatements(o.Seed)
		o.Expectations = out.expectations
		o.Sink = out.sink
		log, err := clients.Watch(c.Context(), o)
		if _, isStart := errors.AsType[clients.StartError](err); isStart {
			return nil, exit.Usage("%w", err)
		}
		return log, err
	})
}

func (f *watchFlags) options(command []string) (clients.WatchOptions, error) {
	const shortestBudget = 20 * time.Second
	const highestPort = refserver.MaxPort - 2*refserver.PortStep
	selection, err := f.selection.Options()
	o := clients.WatchOptions{Options: selection, Command: command, Line: f.line, Port: f.port, Settle: f.settle, Timeout: f.budget}
	switch {
	case err != nil:
		return o, err
	case len(command) == 0:
		return o, exit.Usage("expected the command of an application after --, such as: nacos-tck client watch -- java -jar orders.jar")
	case f.port < 0 || f.port > highestPort:
		return o, exit.Usage("--port: expected a number up to %d, found %d", highestPort, f.port)
	case f.budget < shortestBudget:
		return o, exit.Usage("--budget: expected at least %s, found %s", shortestBudget, f.budget)
	case f.settle <= 0 || f.settle > f.budget/2:
		return o, exit.Usage("--settle: expected a time above 0 and up to half of --budget (%s), found %s", f.budget, f.settle)
	}
	if _, err := exec.LookPath(command[0]); err != nil {
		return o, exit.Usage("expected a program after --: %w; for a command of the shell, write: -- sh -c 'COMMAND'", err)
	}
	if f.snapshot != "" {
		if o.Seed, err = refserver.ReadSeed(f.snapshot); err != nil {
			return o, exit.Usage("--snapshot: %w", err)
		}
	}
	o.Line = cmp.Or(f.line, lineOfSnapshot(o.Seed), clients.DefaultWatchLine)
	if err := fixtures.CheckLine(o.Line); err != nil {
		return o, exit.Usage("--line: %w", err)
	}
	return o, nil
}

// lineOfSnapshot returns the line of the server that a seed was read from, "" if that is not known.
func lineOfSnapshot(seed refserver.Seed) string {
	if seed.Snapshot == nil || len(seed.Snapshot.Nodes) == 0 {
		return ""
	}
	found, err := release.Select(seed.Snapshot.Nodes[0].Version)
	if err != nil {
		return ""
	}
	return found.Line
}

// seedStatements warns that the servers lack data which the real ones have.
func seedStatements(seed refserver.Seed) []reports.Statement {
	if _, lacks := seed.Applicable(); len(lacks) > 0 {
		return []reports.Statement{{Topic: "seed", Kind: reports.StatementWarning, Text: "The seed is not complete:", Details: lacks}}
	}
	return nil
}

// command returns the command line that repeats the run when a selection and the application are added to it.
func (f *watchFlags) command() string {
	words := []string{"nacos-tck client watch"}
	add := func(isGiven bool, flag, value string) {
		if isGiven {
			words = append(words, flag, plaintext.ShellWord(value))
		}
	}
	add(f.snapshot != "", "--snapshot", f.snapshot)
	add(f.line != "", "--line", f.line)
	add(f.port != 0, "--port", strconv.Itoa(f.port))
	add(f.settle != clients.DefaultSettle, "--settle", f.settle.String())
	add(f.budget != clients.DefaultTimeout, "--budget", f.budget.String())
	return strings.Join(words, " ")
}

package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

type upgradeFlags struct {
	chaosFlags
	from, to string
}

func newUpgrade() *cobra.Command {
	var f upgradeFlags
	c := &cobra.Command{
		Use:   "upgrade [-- COMMAND...]",
		Short: "Find out what an upgrade loses",
		Long: `Write data of every kind, hold clients of every generation, upgrade the servers, and report what was lost, when and for
how long. All data has unique names, and is removed at the end.

With --target, COMMAND upgrades your deployment. Without a command, you upgrade it by hand and then press Enter. With --from
and --to, nacos-tck starts a cluster and upgrades one node after the other.

The exit code is 0 if all is there at the end, 1 if something is lost, and 2 if that is not known or the command has failed.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3
  nacos-tck upgrade --target nacos-0,nacos-1,nacos-2 --out results -- ./upgrade.sh
  nacos-tck upgrade --from nacos/nacos-server:v2.5.1 --to nacos/nacos-server:v3.0.3
  nacos-tck upgrade --from 2.5 --to 3.2   # with reference servers`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return exit.Usage("expected check, or -- before the command that upgrades the servers; found %q", args[0])
			}
			return nil
		},
		RunE: f.upgrade,
	}
	addFlags(c, "Cluster", func(flags *pflag.FlagSet) {
		f.cluster.registerTarget(flags)
		flags.StringVar(&f.from, "from", "", "old `version` to start: a container image, a command as for chaos --process, or a release line of the reference server")
		flags.StringVar(&f.to, "to", "", "new `version`, of the same kind")
		f.cluster.registerStart(flags)
	})
	f.register(c)
	c.AddCommand(newUpgradeCheck())
	return c
}

func (f *upgradeFlags) upgrade(c *cobra.Command, command []string) error {
	rehearsal := f.cluster.url == ""
	if err := f.chooseCluster(command); err != nil {
		return err
	}
	o, err := f.options(reports.UpgradeRun, "nacos-tck upgrade", []scenario.Scenario{scenario.Upgrade(rehearsal)})
	if err != nil {
		return err
	}
	switch {
	case len(command) > 0:
		o.Upgrade = func(ctx context.Context, _ func(int) bool) error { return runUpgrade(ctx, c, command) }
	case !rehearsal:
		o.Upgrade = func(ctx context.Context, answers func(int) bool) error {
			return awaitUpgrade(ctx, c, len(f.cluster.addresses()), answers)
		}
	}
	return f.withCluster(c, o, func(o chaos.Options) error {
		if fixtures.LineOf(f.from) != "" {
			o.Header.Target.Name = "reference servers"
		}
		return f.run(c, o)
	})
}

// chooseCluster turns --from and --to into the flags of a cluster.
func (f *upgradeFlags) chooseCluster(command []string) error {
	switch {
	case f.cluster.url != "" && f.from+f.to != "":
		return exit.Usage("expected either --target or --from and --to, found both; to read what breaks in a version: nacos-tck upgrade check")
	case f.cluster.url != "" && len(command) > 0:
		if _, err := exec.LookPath(command[0]); err != nil {
			return exit.Usage("expected a program that upgrades the servers: %w", err)
		}
		return nil
	case f.cluster.url != "":
		return nil
	case len(command) > 0:
		return exit.Usage("expected the servers that the command upgrades: name them with --target")
	case f.from == "" || f.to == "":
		return exit.Usage("expected your servers (--target), or two versions to start (--from 2.5 --to 3.0)")
	case (fixtures.LineOf(f.from) == "1.4") != (fixtures.LineOf(f.to) == "1.4"):
		return exit.Usage("reference servers of line 1.4 share no data with other lines: rehearse this upgrade with images or commands of real ones")
	}
	from, errFrom := nodeOf("--from", f.from)
	to, errTo := nodeOf("--to", f.to)
	isCommand := strings.Contains(from, " ")
	switch f.cluster.upgraded = to; {
	case errFrom != nil || errTo != nil:
		return cmp.Or(errFrom, errTo)
	case isCommand != strings.Contains(to, " "):
		return exit.Usage("--from and --to: expected two images or two commands, found %q and %q", f.from, f.to)
	case isCommand:
		f.cluster.process = from
	default:
		f.cluster.image = from
	}
	return nil
}

// nodeOf returns the command of the reference server for a version number, and any other value as it is.
func nodeOf(flag, value string) (string, error) {
	if strings.Trim(value, "0123456789.") != "" {
		return value, nil
	}
	line := fixtures.LineOf(value)
	if line == "" {
		return "", exit.Usage("%s: %w", flag, fixtures.CheckLine(value))
	}
	self, err := os.Executable()
	command := plaintext.ShellWord(self) + " serve --line " + line + " --port {port} --members {members} --data {data}"
	if line >= "3" {
		command += " --console-port 0"
	}
	return command, exit.Defect(err)
}

// runUpgrade runs the command of the user. It gets the files of this process, not pipes, because servers that it starts outlive both.
func runUpgrade(ctx context.Context, c *cobra.Command, words []string) error {
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Stdout, command.Stderr = os.Stderr, os.Stderr
	if in, isFile := c.InOrStdin().(*os.File); isFile {
		command.Stdin = in
	}
	command.Cancel, command.WaitDelay = func() error { return command.Process.Signal(syscall.SIGTERM) }, 30*time.Second
	if err := command.Run(); err != nil {
		return fmt.Errorf("the command %s failed: %w", words[0], err)
	}
	return nil
}

// awaitUpgrade waits for Enter. Without a terminal it also returns when every node has been away.
func awaitUpgrade(ctx context.Context, c *cobra.Command, nodes int, answers func(int) bool) error {
	in, isFile := c.InOrStdin().(*os.File)
	attended := isFile && term.IsTerminal(int(in.Fd()))
	if notifier(c)("Upgrade the servers now, and press Enter when you are done."); !attended {
		notifier(c)("The input is no terminal, so the run also goes on when every node has restarted.")
	}
	entered := make(chan struct{})
	go func() {
		if _, err := bufio.NewReader(c.InOrStdin()).ReadString('\n'); err == nil || attended {
			close(entered)
		}
	}()
	for away := map[int]bool{}; len(away) < nodes; {
		select {
		case <-entered:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
		for node := range nodes {
			if !attended && !away[node] && !answers(node) {
				away[node] = true
			}
		}
	}
	return nil
}

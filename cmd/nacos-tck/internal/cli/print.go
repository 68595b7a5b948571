package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Names of the flags that every command accepts, so that a script can pass them to all.
const (
	VerboseFlag = help.VerboseFlag
	NoColorFlag = "no-color"
)

// RegisterPrintFlags adds the flags that say how to print, for all commands below the root.
func RegisterPrintFlags(root *cobra.Command) {
	root.PersistentFlags().Bool(VerboseFlag, false, "print all findings, figures and details; with --help, all flags")
	root.PersistentFlags().Bool(NoColorFlag, false, "print without colours, as does the environment variable NO_COLOR")
}

// Verbose reports whether the command is to print all details.
func Verbose(c *cobra.Command) bool { return isSet(c, VerboseFlag) }

func isSet(c *cobra.Command, flag string) bool {
	set, _ := c.Flags().GetBool(flag) // a command without the root, as in a test, lacks the flag
	return set
}

// PrintRun prints the report for people.
func PrintRun(c *cobra.Command, run *reports.Run) error {
	out := c.OutOrStdout()
	options := reports.ConsoleOptions{Color: colored(out, isSet(c, NoColorFlag)), Verbose: Verbose(c)}
	if err := reports.WriteConsole(out, run, options); err != nil {
		return fmt.Errorf("print the report: %w", err)
	}
	return nil
}

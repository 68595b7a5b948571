// Package list is the command "list": requirements, checks, defects and more, as tables or JSON.
package list

import (
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// New returns the command "list".
func New() *cobra.Command {
	var f Options
	var selection cli.SelectionFlags
	c := &cobra.Command{
		Use:   "list",
		Short: "List what a run would test, requirements, checks, scenarios, and defects of Nacos",
		Long:  `List what a run with the same flags would test, how long it would take, and why it leaves out the rest.`,
		Example: `  nacos-tck list --all --line 3.0
  nacos-tck list checks --select naming.heartbeat
  nacos-tck list requirements --json
  nacos-tck list requirements --clients
  nacos-tck list changes 2.2.3 2.5.1
  nacos-tck list lines --diff 1.4 2.5`,
		Args: help.OnlyCommands,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := f.Check(); err != nil {
				return err
			}
			options, err := selection.Options()
			if err != nil {
				return err
			}
			return exit.Defect(Plan(f, options, c.OutOrStdout()))
		},
	}
	help.AddFlags(c, "Checks", selection.Register)
	f.addClientFlag(c)
	f.addLineFlag(c)
	c.PersistentFlags().BoolVar(&f.JSON, "json", false, "print JSON")
	for _, list := range []struct {
		name, about string
		write       func(Options, io.Writer) error
		hasClients  bool
		isHidden    bool
	}{
		{name: "requirements", about: "what a server must do", write: Requirements, hasClients: true},
		{name: "checks", about: "the tests for the requirements; use their ids with --select", write: Checks, hasClients: true},
		{name: "scenarios", about: "the scenarios that a run records", write: Scenarios, hasClients: true},
		{name: "defects", about: "what released versions of Nacos do wrong", write: Defects},
		{name: "mutants", about: "deliberately broken servers, for contributors", write: Mutants, isHidden: true},
	} {
		command := &cobra.Command{
			Hidden: list.isHidden,
			Use:    list.name, Short: "List " + list.about, Args: help.NoArguments("choose the release line with --line"),
			RunE: func(c *cobra.Command, _ []string) error {
				if err := f.Check(); err != nil {
					return err
				}
				f.NamesLine = c.Flags().Changed("line")
				return exit.Defect(list.write(f, c.OutOrStdout()))
			},
		}
		f.addLineFlag(command)
		if list.hasClients {
			f.addClientFlag(command)
		}
		switch list.name {
		case "checks":
			command.Flags().StringSliceVar(&f.Select, "select", nil, "list only these areas, requirements or checks: `ids` or prefixes of them")
		case "defects":
			line := command.Flags().Lookup("line")
			line.Usage += "; default: all releases"
			line.DefValue = ""
		}
		c.AddCommand(command)
	}

	c.AddCommand(newLines(&f), newChanges(&f))
	return c
}

func (o *Options) addLineFlag(c *cobra.Command) {
	c.Flags().StringVar(&o.Line, "line", fixtures.DefaultLine,
		"`line` of Nacos to list ("+strings.Join(fixtures.Lines(), ", ")+"), or a release such as 2.2.3")
}

func (o *Options) addClientFlag(c *cobra.Command) {
	c.Flags().BoolVar(&o.Client, "clients", false, "list what the command client tests of client libraries")
}

func newLines(f *Options) *cobra.Command {
	var diff bool
	c := &cobra.Command{
		Use:   "lines [--diff OLD NEW]",
		Short: "List the differences between Nacos versions",
		Long: `List the differences between the release lines of Nacos, with the value of each line.
With --diff, only two lines are compared. Long values are cut; --json prints them completely.`,
		Example: `  nacos-tck list lines
  nacos-tck list lines --diff 1.4 2.5`,
		Args: func(_ *cobra.Command, args []string) error {
			switch {
			case diff && len(args) != 2:
				return exit.Usage("--diff: expected two lines to compare, for example --diff 1.4 2.5, found %d", len(args))
			case !diff && len(args) != 0:
				return exit.Usage("expected no arguments without --diff, found %q", args)
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			lines := fixtures.Lines()
			if diff {
				lines = args
			}
			for _, line := range lines {
				if err := fixtures.CheckLine(line); err != nil {
					return exit.Usage("--diff: %w", err)
				}
			}
			return exit.Defect(Lines(*f, c.OutOrStdout(), lines))
		},
	}
	c.Flags().BoolVar(&diff, "diff", false, "compare two lines, given as arguments")
	return c
}

func newChanges(f *Options) *cobra.Command {
	return &cobra.Command{
		Use:   "changes FROM TO",
		Short: "List what two releases of Nacos do differently",
		Long: `List what behaves differently between two releases or lines of Nacos, the most important first, with the defects that
are fixed and gained. The list covers what the catalogue of requirements covers; it does not replace the release notes.`,
		Example: `  nacos-tck list changes 2.2.3 2.5.1
  nacos-tck list changes 2.5 3.0 --json`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 2 {
				return exit.Usage("expected two releases, for example: list changes 2.2.3 2.5.1, found %d", len(args))
			}
			for _, name := range args {
				if _, err := release.Select(name); err != nil {
					return exit.Usage("%w", err)
				}
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			return exit.Defect(Changes(*f, c.OutOrStdout(), args[0], args[1]))
		},
	}
}

package main

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/suggest"
	"github.com/nacos-tck/nacos-tck/reports"
)

// groupAnnotation is the annotation of a flag with its title in the help text.
const groupAnnotation = "group"

// addFlags adds flags to a command, in the order in which register defines them, under a title of the help text.
func addFlags(c *cobra.Command, title string, register func(*pflag.FlagSet)) {
	group := pflag.NewFlagSet(title, pflag.ContinueOnError)
	group.SortFlags = false
	register(group)
	group.VisitAll(func(flag *pflag.Flag) { flag.Annotations = map[string][]string{groupAnnotation: {title}} })
	c.Flags().SortFlags = false
	c.Flags().AddFlagSet(group)
}

// helpWidth is the longest line of the help text.
const helpWidth = 119

// flagsHelp lists the flags of a command by their titles. Flags without a title come last, under "Flags".
func flagsHelp(c *cobra.Command) string {
	var titles []string
	groups := map[string]*pflag.FlagSet{}
	flags := c.LocalFlags()
	flags.SortFlags = false
	flags.VisitAll(func(flag *pflag.Flag) {
		title := "Flags"
		if group := flag.Annotations[groupAnnotation]; len(group) == 1 {
			title = group[0]
		}
		if groups[title] == nil {
			titles = append(titles, title)
			groups[title] = pflag.NewFlagSet(title, pflag.ContinueOnError)
			groups[title].SortFlags = false
		}
		groups[title].AddFlag(flag)
	})
	var b strings.Builder
	for _, title := range titles {
		fmt.Fprintf(&b, "%s:\n%s\n", title, groups[title].FlagUsagesWrapped(helpWidth))
	}
	return strings.TrimSpace(b.String())
}

// addTemplateFunc runs once: the functions of templates belong to package cobra.
var addTemplateFunc = sync.OnceFunc(func() { cobra.AddTemplateFunc("flagsHelp", flagsHelp) })

// useHelp sets the help texts of a command and of those below it.
func useHelp(root *cobra.Command) {
	addTemplateFunc()
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(),
		"Flags:\n{{.LocalFlags.FlagUsages | trimTrailingWhitespaces}}", "{{flagsHelp .}}", 1))
	root.SetFlagErrorFunc(flagError)
}

// flagError explains a flag that cannot be parsed. For one that does not exist, it names similar flags of the command,
// or another command that has it.
func flagError(c *cobra.Command, err error) error {
	text := strings.Join(strings.Fields(err.Error()), " ")
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if hint := similarFlags(c, unknown.GetSpecifiedName()); hint != "" {
			return exit.Usage("%s%s", text, hint)
		}
	}
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if values := validValues[invalid.GetFlag().Value.Type()]; values != "" {
			text = fmt.Sprintf("invalid argument %q for \"--%s\" flag: expected %s", invalid.GetValue(), invalid.GetFlag().Name, values)
		}
	}
	return exit.Usage("%s; see: %s --help", text, c.CommandPath())
}

// validValues describes the values of flags by type. The errors of pflag name Go functions instead.
var validValues = map[string]string{
	"bool":     "true, false or no value",
	"duration": "a time such as 60s",
	"int":      "a whole number",
}

func similarFlags(c *cobra.Command, name string) string {
	var owners []string
	for _, other := range c.Root().Commands() {
		if other != c && len(name) > 1 && other.Flags().Lookup(name) != nil {
			owners = append(owners, other.CommandPath())
		}
	}
	if len(owners) > 0 {
		return ": it belongs to " + strings.Join(owners, " and ")
	}
	var names []string
	c.Flags().VisitAll(func(flag *pflag.Flag) { names = append(names, flag.Name) })
	if near := suggest.Nearest(name, names, 1); len(near) == 1 {
		return fmt.Sprintf(": did you mean --%s?", near[0])
	}
	return ""
}

// noArguments rejects arguments with a hint what to write instead.
func noArguments(instead string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return exit.Usage("expected no argument, found %q: %s", args[0], instead)
	}
}

// onlyCommands rejects unknown subcommands.
func onlyCommands(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, command := range c.Commands() {
		if command.IsAvailableCommand() && command.Name() != "completion" {
			names = append(names, command.Name())
		}
	}
	if near := suggest.Nearest(args[0], names, 1); len(near) == 1 {
		return exit.Usage("unknown command %q: did you mean %s %s?", args[0], c.CommandPath(), near[0])
	}
	return exit.Usage("unknown command %q; see: %s --help", args[0], c.CommandPath())
}

// exitCodesHelp lists the exit codes of a run.
func exitCodesHelp() string {
	lines := []string{"Exit codes:"}
	for _, code := range reports.ExitCodes() {
		lines = append(lines, fmt.Sprintf("%4d  %s", code, reports.ExitMeaning(code)))
	}
	return strings.Join(lines, "\n")
}

// verdictsHelp lists the verdicts of checks.
func verdictsHelp() string {
	lines := []string{"Each check has one of these verdicts:"}
	for _, verdict := range reports.Verdicts() {
		lines = append(lines, fmt.Sprintf("  %-13s  %s", verdict, verdict.Meaning()))
	}
	return strings.Join(lines, "\n")
}

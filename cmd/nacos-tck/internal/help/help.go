// Package help lays out the help texts of commands, and explains wrong flags and arguments.
//
// A command defines its flags with AddFlags. Its page has at most 70 lines, and only names the flags that few users need.
package help

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Use sets the help texts of a command and of those below it.
func Use(root *cobra.Command) {
	root.SetUsageFunc(printUsage)
	root.SetFlagErrorFunc(flagError)
}

// printUsage prints the part of a help page that follows the description.
func printUsage(c *cobra.Command) error {
	sections := []string{
		section("Usage", usageLines(c)),
		section("Examples", c.Example),
		commandsOfPage(c),
		flagsOfPage(c),
		section(`Topics for "nacos-tck help"`, commandLines(lists.Filter(c.Commands(), (*cobra.Command).IsAdditionalHelpTopicCommand))),
		footer(c),
	}
	sections = slices.DeleteFunc(sections, func(text string) bool { return text == "" })

	_, err := fmt.Fprintln(c.OutOrStderr(), strings.Join(sections, "\n\n"))
	return err
}

// section puts a title above some lines. It returns "" if there are no lines.
func section(title, lines string) string {
	if lines == "" {
		return ""
	}
	return title + ":\n" + strings.TrimRight(lines, "\n")
}

func usageLines(c *cobra.Command) string {
	lines := "  " + c.UseLine()
	if c.HasAvailableSubCommands() {
		lines += "\n  " + c.CommandPath() + " [command]"
	}
	return lines
}

// mainCommands are the commands that the first page explains, in its order.
var mainCommands = []string{"conformance", "bench", "chaos", "upgrade", "client", "serve", "doctor"}

func commandsOfPage(c *cobra.Command) string {
	all := lists.Filter(c.Commands(), (*cobra.Command).IsAvailableCommand)
	if c.HasParent() {
		return section("Commands", commandLines(all))
	}

	var main []*cobra.Command
	var others []string
	for _, command := range all {
		if slices.Contains(mainCommands, command.Name()) {
			main = append(main, command)
		} else {
			others = append(others, command.Name())
		}
	}

	slices.SortFunc(main, func(a, b *cobra.Command) int {
		return slices.Index(mainCommands, a.Name()) - slices.Index(mainCommands, b.Name())
	})
	return section("Commands", commandLines(main)) + "\n\nFurther commands: " + strings.Join(others, ", ")
}

func commandLines(commands []*cobra.Command) string {
	var lines strings.Builder
	for _, c := range commands {
		fmt.Fprintf(&lines, "  %-*s %s\n", c.NamePadding(), c.Name(), c.Short)
	}
	return lines.String()
}

// footer says where the flags are that the page leaves out.
func footer(c *cobra.Command) string {
	if !c.HasParent() {
		return `Use "nacos-tck [command] --help" for more information about a command.`
	}

	var names []string
	for _, flag := range visibleFlags(c.Root().PersistentFlags()) {
		names = append(names, "--"+flag.Name)
	}
	text := "All commands take " + strings.Join(names, " and ") + "."

	if slices.ContainsFunc(visibleFlags(c.LocalFlags()), isShared) {
		text += " For --password, TLS and other flags of servers: nacos-tck help targets"
	}

	var rare []string
	for _, flag := range visibleFlags(c.Flags()) {
		if isLeftOut(c, flag) {
			rare = append(rare, "--"+flag.Name)
		}
	}
	if len(rare) > 0 {
		text = "Further flags, which --help --verbose explains:\n  " + strings.Join(rare, " ") + "\n\n" + text
	}
	return text
}

// ExitCodes is the last paragraph in the description of a command that runs checks.
const ExitCodes = "Exit codes: 0 if the run passed, 1 if a check failed. For the others, see: nacos-tck help verdicts"

// VerdictsTopic returns the page "help verdicts".
func VerdictsTopic() *cobra.Command {
	lines := []string{
		"The console counts checks as passed, failed, skipped or inconclusive.",
		"JSON, JUnit and expectations files have these finer verdicts:",
	}
	for _, verdict := range reports.Verdicts() {
		lines = append(lines, fmt.Sprintf("  %-13s  %s", verdict, verdict.Meaning()))
	}

	lines = append(lines, "", "Exit codes:")
	for _, code := range reports.ExitCodes() {
		lines = append(lines, fmt.Sprintf("%4d  %s", code, reports.ExitMeaning(code)))
	}

	return &cobra.Command{Use: "verdicts", Short: "The verdicts of checks, and the exit codes", Long: strings.Join(lines, "\n")}
}

// Package help lays out the help texts of commands, and explains wrong flags and arguments.
package help

import (
	"fmt"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/reports"
)

// groupAnnotation is the annotation of a flag with its title in the help text.
const groupAnnotation = "group"

// AddFlags adds flags to a command, in the order in which register defines them, under a title of the help text.
func AddFlags(c *cobra.Command, title string, register func(*pflag.FlagSet)) {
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

// Use sets the help texts of a command and of those below it.
func Use(root *cobra.Command) {
	addTemplateFunc()
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(),
		"Flags:\n{{.LocalFlags.FlagUsages | trimTrailingWhitespaces}}", "{{flagsHelp .}}", 1))
	root.SetFlagErrorFunc(flagError)
}

// ExitCodes lists the exit codes of a run.
func ExitCodes() string {
	lines := []string{"Exit codes:"}
	for _, code := range reports.ExitCodes() {
		lines = append(lines, fmt.Sprintf("%4d  %s", code, reports.ExitMeaning(code)))
	}
	return strings.Join(lines, "\n")
}

// Verdicts lists the verdicts of checks.
func Verdicts() string {
	lines := []string{"Each check has one of these verdicts:"}
	for _, verdict := range reports.Verdicts() {
		lines = append(lines, fmt.Sprintf("  %-13s  %s", verdict, verdict.Meaning()))
	}
	return strings.Join(lines, "\n")
}

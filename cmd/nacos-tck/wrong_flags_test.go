package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/reports"
)

// commandTree returns a command and all commands below it.
func commandTree(c *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{c}
	for _, child := range c.Commands() {
		all = append(all, commandTree(child)...)
	}
	return all
}

// definedFlags returns the flags that a command defines.
func definedFlags(c *cobra.Command) []*pflag.Flag {
	var flags []*pflag.Flag
	c.LocalFlags().VisitAll(func(flag *pflag.Flag) { flags = append(flags, flag) })
	return flags
}

// explainFlag returns the complaint of a command about one argument, or "" if the command accepts it. The command does not run.
func explainFlag(c *cobra.Command, argument string) string {
	err := c.ParseFlags([]string{argument})
	if err == nil {
		return ""
	}
	return c.FlagErrorFunc()(c, err).Error()
}

func TestWrongValuesOfAllFlagsSayWhatIsExpected(t *testing.T) {
	t.Parallel()
	wordsOfGo := regexp.MustCompile(`\b[a-z]+\.[A-Z]\w+|invalid syntax|out of range|parse error`)
	for _, c := range commandTree(newRoot()) {
		for _, flag := range definedFlags(c) {
			for _, value := range []string{"x", "-1", `a=b,"c"d=e`, strings.Repeat("9", 30)} {
				complaint := explainFlag(c, "--"+flag.Name+"="+value)
				if complaint != "" && (wordsOfGo.MatchString(complaint) || !strings.Contains(complaint, "expected")) {
					t.Errorf("%s: add the type %s to validValues in package help; found: %s", c.CommandPath(), flag.Value.Type(), complaint)
				}
			}
		}
	}
}

func TestHintsForFlagsNameAtMostOneCommand(t *testing.T) {
	t.Parallel()
	commands := commandTree(newRoot())
	owners := map[string]map[string]bool{}
	for _, c := range commands {
		for _, flag := range definedFlags(c) {
			if owners[flag.Name] == nil {
				owners[flag.Name] = map[string]bool{}
			}
			owners[flag.Name][c.CommandPath()] = true
		}
	}

	for _, c := range commands {
		for flag := range owners {
			_, named, hasHint := strings.Cut(explainFlag(c, "--"+flag+"=1"), "it belongs to ")
			if hasHint && !owners[flag][named] {
				t.Errorf("%s --%s: expected one command with that flag, found %q", c.CommandPath(), flag, named)
			}
		}
	}
}

func TestHintsForFlags(t *testing.T) {
	t.Parallel()
	for args, says := range map[string]string{
		"snapshot diff a.yaml --contents": "--contents: it belongs to nacos-tck snapshot\n",
		"bench --dial-instances":          "--dial-instances: it belongs to nacos-tck doctor\n",
		"bench --settle 1s":               "--settle: it belongs to nacos-tck client watch\n",
		"bench --json":                    "--json; see: nacos-tck bench --help\n",
		"upgrade --seed x":                "expected a whole number from 0 to",
	} {
		run(t, strings.Fields(args)...).check(t, reports.ExitUsage, says)
	}
}

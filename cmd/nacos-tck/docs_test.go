package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

var (
	codeOfPages  = regexp.MustCompile("(?ms)^```(?:sh|yaml)\n(.*?)^```$|`([^`\n]+)`")
	commandLine  = regexp.MustCompile(`(?:^|\s|\./|cmd/)nacos-tck( [^\n]*)`)
	words        = regexp.MustCompile(`'[^']*'|"[^"]*"|[^\s'"]+`)
	endOfCommand = regexp.MustCompile(`(\s#| >>? | 2>| \||;| && ).*`)
)

// TestDocumentedCommands parses the commands of all pages and help texts, without running them.
func TestDocumentedCommands(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	found := 0
	check := func(where, code string, whole bool) {
		code = strings.ReplaceAll(code, "\\\n", " ")
		for _, line := range commandLine.FindAllStringSubmatch(code, -1) {
			found++
			if err := parse(arguments(line[1]), whole); err != nil {
				t.Errorf("%s: nacos-tck%s: %v", where, line[1], err)
			}
		}
	}
	for page, text := range repository.Files(t, "../..", ".md") {
		for _, code := range codeOfPages.FindAllStringSubmatch(text, -1) {
			check(page, code[1], true)
			check(page, code[2], false) // in a sentence, without its arguments
		}
	}
	eachCommand(newRoot(), func(c *cobra.Command) {
		for example := range strings.Lines(c.Example) {
			line, _, _ := strings.Cut(strings.TrimSpace(example), "  ") // an explanation may follow
			check(c.CommandPath()+" --help", line, true)
		}
	})
	if found < 20 {
		t.Errorf("expected at least 20 commands, found %d", found)
	}
}

// TestDocumentedFlags looks for the flags that pages name alone, as tables do.
func TestDocumentedFlags(t *testing.T) {
	known := map[string]bool{}
	eachCommand(newRoot(), func(c *cobra.Command) {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) { known[f.Name] = true })
	})
	named := regexp.MustCompile("`--([a-z-]+)")
	for page, text := range repository.Files(t, "../..", ".md") {
		for _, flag := range named.FindAllStringSubmatch(text, -1) {
			if !known[flag[1]] {
				t.Errorf("%s: no command has the flag --%s", page, flag[1])
			}
		}
	}
}

func arguments(line string) []string {
	args := words.FindAllString(endOfCommand.ReplaceAllString(line, ""), -1)
	for i := range args {
		args[i] = strings.Trim(args[i], `'"`)
	}
	return args
}

func parse(args []string, whole bool) error {
	command, rest, err := newRoot().Find(args)
	if err != nil {
		return err
	}
	command.InitDefaultVersionFlag()
	if err := command.ParseFlags(rest); err != nil || !whole {
		return err
	}
	return command.ValidateArgs(command.Flags().Args())
}

func eachCommand(c *cobra.Command, visit func(*cobra.Command)) {
	visit(c)
	for _, sub := range c.Commands() {
		eachCommand(sub, visit)
	}
}

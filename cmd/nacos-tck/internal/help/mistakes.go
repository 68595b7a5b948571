package help

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/suggest"
)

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

// NoArguments rejects arguments with a hint what to write instead.
func NoArguments(instead string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return exit.Usage("expected no argument, found %q: %s", args[0], instead)
	}
}

// OnlyCommands rejects unknown subcommands.
func OnlyCommands(c *cobra.Command, args []string) error {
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

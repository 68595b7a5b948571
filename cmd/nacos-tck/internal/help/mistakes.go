package help

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
)

// flagError explains a flag that cannot be parsed. For one that does not exist, it names a similar flag of the command,
// or one other command that has it.
func flagError(c *cobra.Command, err error) error {
	text := strings.Join(strings.Fields(err.Error()), " ")
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if hint := hintForFlag(c, unknown.GetSpecifiedName()); hint != "" {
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
	"bool":           "true, false or no value",
	"duration":       "a time such as 60s",
	"int":            "a whole number",
	"intSlice":       "whole numbers, separated by commas",
	"stringSlice":    "values without quotes, separated by commas",
	"stringToString": `NAME=value; write "NAME=value" with the double quotes if the value has both a comma and an equals sign`,
	"time":           "a date and a time such as 2026-01-31T12:00:00Z",
	"uint32":         "a whole number from 0 to 4294967295",
	"uint64":         "a whole number from 0 to 18446744073709551615",
}

// hintForFlag returns the end of the error for an unknown flag, or "".
func hintForFlag(c *cobra.Command, name string) string {
	if owner := ownerOf(c, name); owner != nil {
		return ": it belongs to " + owner.CommandPath()
	}

	var names []string
	for _, flag := range visibleFlags(c.Flags()) {
		names = append(names, flag.Name)
	}
	if near := suggest.Nearest(name, names, 1); len(near) == 1 {
		return fmt.Sprintf(": did you mean --%s?", near[0])
	}
	return ""
}

// ownerOf returns the command that the user has probably meant with a flag: the parent, or the only command with that flag. It
// returns nil if there is no such command.
func ownerOf(c *cobra.Command, flag string) *cobra.Command {
	if c.HasParent() && offers(c.Parent(), flag) {
		return c.Parent()
	}

	owners := commandsWith(c.Root(), flag)
	if len(owners) != 1 {
		return nil
	}
	return owners[0]
}

// commandsWith returns the visible commands below a parent that have a flag.
func commandsWith(parent *cobra.Command, flag string) []*cobra.Command {
	var owners []*cobra.Command
	for _, c := range parent.Commands() {
		if c.Hidden {
			continue
		}
		if offers(c, flag) {
			owners = append(owners, c)
		}
		owners = append(owners, commandsWith(c, flag)...)
	}
	return owners
}

// offers reports whether a command has a flag that is not hidden.
func offers(c *cobra.Command, name string) bool {
	flag := c.Flags().Lookup(name)
	return flag != nil && !flag.Hidden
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
	if args[0] == "gate" && !c.HasParent() { // the manual has this name for a run with --base
		return exit.Usage(`unknown command "gate": to gate a build, use %s conformance --base OLD; for its speed, use %[1]s bench pair`, c.Name())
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

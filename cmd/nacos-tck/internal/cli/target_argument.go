package cli

import (
	"regexp"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

// explicitURL matches an address with a scheme or a port. A bare word may be a misspelt command, and must not get requests.
var explicitURL = regexp.MustCompile(`^https?://|^[^/]+:\d+($|[/,])`)

// AcceptURLArgument lets one argument stand for --target, in a command that has no other arguments.
func AcceptURLArgument(c *cobra.Command) {
	c.Use += " [URL]"

	refuse := c.Args
	c.Args = func(c *cobra.Command, args []string) error {
		if len(args) != 1 || !explicitURL.MatchString(args[0]) {
			return refuse(c, args)
		}
		if c.Flags().Changed("target") {
			return exit.Usage("expected the server as an argument or in --target, found both")
		}
		return nil
	}

	c.PreRunE = func(c *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return c.Flags().Set("target", args[0])
	}
}

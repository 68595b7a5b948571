package list

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Options are those of all lists.
type Options struct {
	// Line is the release line or the release of Nacos to list.
	Line string
	// NamesLine is false if Line is the default.
	NamesLine bool
	JSON      bool
	// Client lists what is tested of client libraries, which is the same on all lines.
	Client bool
	// Select has ids of checks, or prefixes of them. Without any, all checks are listed.
	Select []string
}

// Check returns a usage error for an unknown line.
func (o Options) Check() error {
	if _, err := release.Select(o.Line); err != nil {
		return exit.Usage("--line: %w", err)
	}
	return nil
}

// Show prints the entries as JSON, or as a table.
func Show[T any](o Options, out io.Writer, entries []T, columns func(T) []string) error {
	if o.JSON {
		return cli.WriteJSON(out, append([]T{}, entries...))
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, entry := range entries {
		fmt.Fprintln(table, strings.Join(columns(entry), "\t"))
	}
	return table.Flush()
}

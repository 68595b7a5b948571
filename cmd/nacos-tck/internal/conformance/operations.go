package conformance

import (
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
)

// readOperations returns nil without the flag.
func (f *conformanceFlags) readOperations(c *cobra.Command) (*conformance.Operations, error) {
	if !c.Flags().Changed("operations") {
		return nil, nil
	}
	if f.operations == "" { // such as a variable of CI that is not set
		return nil, exit.Usage("--operations: expected a file, found an empty name")
	}

	operations, err := conformance.ReadOperations(f.operations)
	if err != nil {
		return nil, exit.Usage("--operations: %w", err)
	}

	for _, build := range []*cli.TargetFlags{&f.tested, f.old} {
		switch {
		case build == nil:
		case !build.IsOwned():
			return nil, exit.Usage("--operations: expected a server that nacos-tck starts, found %s: use --dist, --image or --process", build.Noun())
		case build.NamesDatabase():
			return nil, exit.Usage("--operations: expected storage that the run makes, found a database in the settings: remove it, or use --mysql")
		}
	}

	if f.Out == "" && f.baseline == "" && f.old == nil {
		return nil, exit.Usage("--operations: expected a baseline to compare with or to write, found none: add --base, --baseline or --out")
	}
	return operations, nil
}

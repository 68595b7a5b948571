package bench

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func newWorker() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "worker [SCENARIO|FILE]",
		Short: "Send one part of a load from this machine",
		Long: `Send one part of the requests of a scenario, by default everyday. All workers get the same flags, except for the index in
--part, and need no contact with each other. The rate is that of all workers together.

Without --out, the result is printed as one line of JSON, which "nacos-tck bench merge" finds in a log.

The exit code is 0 if the part was sent to its end, whatever the verdict: bench merge judges the whole load.`,
		Example: `  nacos-tck bench worker --target http://nacos:8848 --rate 20000 --start 2030-01-02T15:04:05Z --part 0/2 --out part0`,
		Args:    optionalScenario,
		RunE: func(c *cobra.Command, args []string) error {
			if f.Part == "" {
				return exit.Usage("--part: expected the part that this worker sends, such as 0/4 for the first of four")
			}
			out, complete := c.OutOrStdout(), false
			if f.out == "" {
				c.SetOut(io.Discard)
			}
			test := func() error { return f.run(c, scenarioName(args)) }
			err := f.runAndRead(test, func(directory string) error {
				parts, err := ReadParts(directory)
				if err == nil && f.temporary {
					err = parts[0].WriteLine(out)
				}
				complete = err == nil && parts[0].Run.Stop == nil && !parts[0].Run.Cleanup.Failed()
				return exit.Defect(err)
			})
			if complete {
				return nil
			}
			return err
		},
	}
	// All workers load the same running server, so none has the flags that start one.
	f.target.RegisterURL(c)
	f.target.RegisterAccess(c)
	f.register(c)
	f.registerTold(c)
	return c
}

func optionalScenario(_ *cobra.Command, args []string) error {
	if len(args) > 1 {
		return exit.Usage("expected at most one scenario or its file, found %d arguments; see: nacos-tck bench list", len(args))
	}
	return nil
}

func scenarioName(args []string) string {
	if len(args) == 0 {
		return scenario.Default
	}
	return args[0]
}

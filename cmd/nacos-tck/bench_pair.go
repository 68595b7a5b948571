package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newBenchPair() *cobra.Command {
	var a, b string
	var turns int
	f := benchFlags{}
	c := &cobra.Command{
		Use:   "pair [SCENARIO|FILE]",
		Short: "Compare two servers in one test",
		Long: `Compare two servers in one test. They get the same requests alternately, so that changes of the machine affect both.
The default scenario is everyday. Without --duration and --turns, the test ends when it has found a difference or ruled out one
of 5 %: after 20 seconds to 5 minutes of load.

Each server is a URL, or a shell command that runs it, with {port}, {grpc-port} and {data} to be filled in.

Exit codes: 0 if the second server is not worse, 1 if it is, 2 if the servers cannot be compared.`,
		Example: `  nacos-tck bench pair --a 'old/nacos-tck serve --port {port}' --b 'new/nacos-tck serve --port {port}'`,
		Args:    optionalScenario,
		RunE: func(c *cobra.Command, args []string) error {
			if a == "" || b == "" {
				return exit.Usage("expected two servers: name them with --a and --b")
			}
			if turns < minTurns {
				return exit.Usage("--turns: expected at least %d, found %d", minTurns, turns)
			}
			if !c.Flags().Changed("duration") && !c.Flags().Changed("turns") {
				f.duration, turns = bench.LongestPair, 0
			}
			f.duration = cmp.Or(f.duration, 2*time.Minute)
			return f.pair(c, scenarioName(args), serverFlags(a, f.target.line), serverFlags(b, f.target.line), turns)
		},
	}
	c.Flags().SortFlags = false
	c.Flags().StringVar(&a, "a", "", "the first `server`")
	c.Flags().StringVar(&b, "b", "", "the second `server`")
	c.Flags().StringVar(&f.target.line, "line", "", "Nacos `line` of both servers ("+strings.Join(fixtures.Lines(), ", ")+"); default: detected from their versions")
	c.Flags().IntVar(&f.rate, "rate", 0, "`requests` per second; default: that of the scenario")
	c.Flags().IntVar(&f.workers, "workers", 0, "`number` of workers instead of a rate; they load one server after the other")
	c.Flags().DurationVar(&f.duration, "duration", 0, "`length` of the test; default: until the result is clear, or 2m with --turns")
	c.Flags().IntVar(&turns, "turns", 40, "`number` of parts of a test with a fixed length, each of which compares the servers once")
	return c
}

const (
	minTurns     = 10 // to tell a difference from chance
	maxTurns     = 2000
	shortestTurn = 10 * time.Millisecond
)

// serverFlags returns the flags for a URL or a command.
func serverFlags(server, line string) targetFlags {
	if strings.Contains(server, "{port}") {
		return targetFlags{process: server, line: line}
	}
	return targetFlags{url: server, line: line, takesNodes: true}
}

func (f *benchFlags) pair(c *cobra.Command, name string, a, b targetFlags, turns int) (err error) {
	f.target.url = cmp.Or(a.url, b.url) // so that it needs a rate
	s, err := f.scenario(name)
	if err != nil {
		return err
	}
	if s.Nodes > 0 && cmp.Or(a.process, b.process) != "" {
		return exit.Usage("%s: expected two running clusters: list the URLs of their nodes in --a and --b", s.Name)
	}
	if most := min(maxTurns, int(s.Length/(2*shortestTurn))); turns > most {
		return exit.Usage("--turns: expected at most %d in a test of %s, found %d", most, s.Length, turns)
	}
	var sources [2]fixtures.Source
	for i, server := range []*targetFlags{&a, &b} {
		if err := server.check(); err != nil {
			return err
		}
		if sources[i], err = server.open(c.Context(), nil, "", c.ErrOrStderr()); err != nil {
			return explain(c.Context(), err)
		}
		defer func() {
			err = errors.Join(err, sources[i].Close())
			server.keepOutput(err != nil, c.ErrOrStderr())
		}()
	}
	length := "for " + reports.Duration(s.Length)
	if turns == 0 {
		length = "until the result is clear, at most " + length
	}
	fmt.Fprintln(c.ErrOrStderr(), "sending requests to both servers", length)
	pairs, err := bench.Pair(c.Context(), bench.Options{Scenario: s, Seed: uint64(rand.Uint32())}, sources[0], sources[1], turns)
	switch {
	case c.Context().Err() != nil:
		return exit.With(reports.ExitInterrupted, errors.New("interrupted: the servers are not compared"))
	case err != nil:
		return exit.With(reports.ExitTarget, err)
	}
	if err := writePairs(c.OutOrStdout(), pairs); err != nil {
		return exit.Defect(err)
	}
	switch {
	case len(pairs.Doubts) > 0:
		return exit.With(reports.ExitInconclusive, nil)
	case pairs.Ratios[0].Outcome() == compare.Worse:
		return exit.With(reports.ExitFailed, nil)
	}
	return nil
}

// writePairs prints the ratios. The first one decides.
func writePairs(w io.Writer, p compare.Pairs) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "second/first\tbetween\t")
	for _, r := range p.Ratios {
		outcome := string(r.Outcome())
		if r.Control {
			outcome = "(control)"
		}
		fmt.Fprintf(table, "%.3f\t%.3f and %.3f\t%s\t%s\n", r.Median, r.Low, r.High, outcome, r.Name)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	verdict := "The servers cannot be compared:\n  " + strings.Join(p.Doubts, "\n  ")
	if len(p.Doubts) == 0 {
		verdict = pairVerdict(p.Ratios[0]) + " The first figure decides."
	}
	_, err := fmt.Fprintf(w, "\n%s\n", verdict)
	return err
}

func pairVerdict(r compare.Ratio) string {
	if r.Outcome() == compare.Same {
		return fmt.Sprintf("Verdict: no difference found. What the second server needs differs by %+.0f %% to %+.0f %%; a longer --duration narrows this down.",
			100*(r.Low-1), 100*(r.High-1))
	}
	return fmt.Sprintf("Verdict: the second server is %s: it needs %+.0f %%.", r.Outcome(), 100*(r.Median-1))
}

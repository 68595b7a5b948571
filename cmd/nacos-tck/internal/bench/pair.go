package bench

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

func newPair() *cobra.Command {
	var a, b, base, most, expectations string
	var turns int
	var leaks bool
	f := benchFlags{}
	c := &cobra.Command{
		Use:   "pair [all|SCENARIO|FILE]",
		Short: "Compare two servers in one test",
		Long: `Compare two servers in one test. They get the same requests alternately, so that changes of the machine affect both.
The default scenario is everyday. Without --duration and --turns, the test ends when it has found a difference or ruled out one
above --max: after 20 seconds to 5 minutes of load. The figures are those of "nacos-tck bench compare", and the time until a server is ready.

"all" runs a fixed set with every operation, small and large data, and authentication, and searches for leaks, in 10 to 20 minutes.
It gives one verdict, and allows 10%. --rate then applies to the cheapest requests, and --duration is the total.

Name the old server with --base and the new server with the flags of a target, or name them with --a and --b. Each of these three takes
URLs, a distribution, an image, a shell command with {port}, or a release line of the reference server. Other flags apply to both servers.

Exit codes: 0 if the second server is not worse, 1 if it is or misses a threshold, 2 if that is neither shown nor ruled out.
An API or an operation that only the second server lacks makes it worse, unless a later release has removed that API.`,
		Example: `  nacos-tck bench pair all --base nacos-server-2.5.1.zip --dist nacos-server-3.0.3.zip
  nacos-tck bench pair --a 'old/nacos-tck serve --port {port}' --b 'new/nacos-tck serve --port {port}'`,
		Args: optionalScenario,
		RunE: func(c *cobra.Command, args []string) (err error) {
			f.allowHarm(c)

			if most != "" {
				if f.most, err = benchdiff.ParseMax(most); err != nil {
					return err
				}
			}
			servers, err := f.serversOfPair(a, b, base)
			if err != nil {
				return err
			}
			if err := f.readExpectations(expectations); err != nil {
				return err
			}
			if scenarioName(args) == scenario.SetName {
				return f.second.advise(f.pairSet(c, servers, leaks))
			}
			if leaks {
				return exit.Usage("--leaks: expected %q, found a single scenario: leave the flag out, or use bench pair all", scenario.SetName)
			}
			if turns < minTurns {
				return exit.Usage("--turns: expected at least %d, found %d", minTurns, turns)
			}
			if !c.Flags().Changed("duration") && !c.Flags().Changed("turns") {
				f.Duration = bench.LongestPair
				turns = 0
			}
			f.Duration = cmp.Or(f.Duration, 2*time.Minute)
			return f.second.advise(f.pair(c, scenarioName(args), servers, turns))
		},
	}
	c.Flags().SortFlags = false
	c.Flags().StringVar(&base, "base", "", "the old `build`, to compare the target with")
	c.Flags().StringVar(&a, "a", "", "the first `server`")
	c.Flags().StringVar(&b, "b", "", "the second `server`")
	f.second.register(c.Flags())
	c.Flags().IntVar(&f.Rate, "rate", 0, "`requests` per second; default: that of the scenario")
	c.Flags().IntVar(&f.Workers, "workers", 0, "`number` of workers instead of a rate; they load one server after the other")
	c.Flags().DurationVar(&f.Duration, "duration", 0, "`length` of the test; default: until the result is clear, or 2m with --turns")
	c.Flags().IntVar(&turns, "turns", 40, "`number` of parts of a test with a fixed length, each of which compares the servers once")
	c.Flags().StringVar(&most, "max", "", "largest `percentage` by which --b may be worse; default: fail for a certain slowdown of 2%, and pass once 5% is ruled out")
	c.Flags().BoolVar(&leaks, "leaks", false, "let \"all\" search for leaks even on running servers, which it can exhaust; =false: on no server")
	c.Flags().StringVar(&expectations, "expectations", "", "`file` with accepted regressions, and with what the servers do not support")
	c.Flags().IntSliceVar(&f.pids, "server-pid", nil, "`ids` of the processes of the running servers on this machine (Linux): 4711,4712")
	c.Flags().StringVar(&f.out, "out", "", "write report.html, comparison.json, summary.md, junit.xml and the output of the servers to a `directory`")
	f.registerThresholds(c.Flags())
	f.registerCommon(c.Flags())
	f.registerDisposable(c.Flags())
	f.target.Register(c)
	return c
}

// serversOfPair returns the old and the new server. An empty name, such as a variable of CI that is not set, counts as missing.
func (f *benchFlags) serversOfPair(a, b, base string) (servers [2]target.Spec, err error) {
	hasTarget := !f.target.IsReference()
	switch {
	case a+b != "" && (base != "" || hasTarget):
		return servers, exit.Usage("expected either --a and --b, or --base and the flags of a target, found both")
	case a != "" && b != "":
		return f.target.Pair(a, b), nil
	case base == "" || !hasTarget:
		return servers, exit.Usage("expected two servers: name them with --a and --b, or with --base and one of --dist, --image, --process and --target")
	}

	tested, old := f.target.Against(base)
	if !old.IsOwned() && old.Server() == tested.Server() {
		return servers, exit.Usage("--base: expected another server than the tested server, found %s for both", f.target.Hide(base))
	}
	if !old.IsReference() {
		old.Line = tested.Line
	}
	return [2]target.Spec{old, tested}, nil
}

// readExpectations does nothing without a file.
func (f *benchFlags) readExpectations(file string) error {
	if file == "" {
		return nil
	}

	known, err := fixtures.LoadExpectations(file)
	if err != nil {
		return exit.With(reports.ExitUsage, err)
	}

	f.unsupported = known.DeclaresUnsupported()
	for _, r := range known.Regressions {
		f.accepted = append(f.accepted, decision.Regression{Figures: r.Figures, Limit: r.Fraction(), Reason: r.Reason})
	}
	return nil
}

const (
	minTurns     = 10 // to tell a difference from chance
	maxTurns     = 2000
	shortestTurn = 10 * time.Millisecond
)

// completePair also returns the server that decides which load is allowed.
func (f *benchFlags) completePair(servers [2]target.Spec) (a, b cli.TargetFlags, guarded target.Spec, err error) {
	a = cli.TargetFlags{Spec: servers[0]}
	b = cli.TargetFlags{Spec: servers[1]}
	if err := cmp.Or(a.Complete(), b.Complete()); err != nil {
		return a, b, guarded, err
	}
	if err := f.second.apply(&a.Spec, &b.Spec); err != nil {
		return a, b, guarded, err
	}
	if a.GRPC != "" && b.GRPC != "" {
		return a, b, guarded, exit.Usage("--grpc: it would be the port of both servers: let each have gRPC at its main port + 1000")
	}

	// One server of the user is enough to make the load need a rate.
	guarded = f.target.Spec
	for _, server := range servers {
		if !server.IsOwned() {
			guarded = server
			guarded.Nodes = f.target.Nodes
		}
	}
	return a, b, guarded, nil
}

func (f *benchFlags) pair(c *cobra.Command, name string, servers [2]target.Spec, turns int) error {
	a, b, guarded, err := f.completePair(servers)
	if err != nil {
		return err
	}

	s, err := f.Scenario(name, guarded)
	if err != nil {
		return err
	}
	if most := min(maxTurns, int(s.Length/(2*shortestTurn))); turns > most {
		return exit.Usage("--turns: expected at most %d in a test of %s, found %d", most, s.Length, turns)
	}

	length := "for " + reports.Duration(s.Length)
	if turns == 0 {
		length = "until the result is clear, at most " + length
	}
	return f.useBoth(c, a, b, s, func(first, second fixtures.Source) error {
		fmt.Fprintln(c.ErrOrStderr(), "sending requests to both servers", length)
		return f.judgePair(c, first, second, func(o bench.Options) (compare.Pairs, error) {
			o.Scenario = s
			return bench.Pair(c.Context(), o, first, second, turns)
		})
	})
}

// useBoth opens two targets for a scenario.
func (f *benchFlags) useBoth(c *cobra.Command, a, b cli.TargetFlags, s *scenario.Scenario, run func(a, b fixtures.Source) error) (err error) {
	forA, forB := *f, *f
	if f.out != "" { // servers of the same kind give their logs the same names
		forA.out, forB.out = filepath.Join(f.out, "a"), filepath.Join(f.out, "b")
	}

	pids, err := processesOfPair(f.pids, a.Spec, b.Spec)
	if err != nil {
		return err
	}
	f.meters, err = PairMeters(c.Context(), pids)
	if err := cmp.Or(err, PrepareOut(forA.out), PrepareOut(forB.out)); err != nil {
		return err
	}

	if err := b.CheckFiles(c.Context()); err != nil { // the second server starts only after the first
		return exit.Default(reports.ExitUsage, err)
	}

	needsOfA, needsOfB := f.second.needs(s)
	isFirstOpen := false
	err = forA.useServers(c, a, needsOfA, func(ofA *target.Servers, startOfA time.Duration) error {
		isFirstOpen = true
		return forB.useServers(c, b, needsOfB, func(ofB *target.Servers, startOfB time.Duration) error {
			first := ofA.Source
			second := ofB.Source
			if a.IsOwned() && b.IsOwned() {
				f.starts = newStarts([2]*target.Servers{ofA, ofB}, [2]time.Duration{startOfA, startOfB})
			}

			if err := bench.CheckProcesses(pids, first, second); err != nil {
				return exit.Usage("--server-pid: %w", err)
			}
			if err := f.second.check(c.Context(), second.Target()); err != nil {
				return err
			}
			return run(first, second)
		})
	})
	if !isFirstOpen {
		return f.second.adviseOnFirst(err)
	}
	return err
}

// judgePair runs a comparison, cleans up, and reports.
func (f *benchFlags) judgePair(c *cobra.Command, a, b fixtures.Source, run func(bench.Options) (compare.Pairs, error)) error {
	start := time.Now()
	var latencies []bench.Latencies
	o := bench.Options{
		Seed: uint64(rand.Uint32()), Timeout: f.Timeout, Max: f.most, Accepted: f.accepted,
		PairMeters: f.meters, PairOut: f.out, Unsupported: f.unsupported,
		PairLatencies: func(l bench.Latencies) { latencies = append(latencies, l) },
	}
	var cleaners []*fixtures.Cleaner
	for _, source := range []fixtures.Source{a, b} {
		cleaners = append(cleaners, fixtures.NewCleaner(c.Context(), 0, source.Target().All()...))
	}
	pairs, err := run(o)
	summary := report.Summary{Comparison: &pairs.Comparison, Thresholds: pairs.Thresholds}
	for _, cleaner := range cleaners {
		left := cleaner.Finish()
		summary.CleanupFailures = append(summary.CleanupFailures, left.Failures()...)
		for _, sentence := range slices.Concat(left.Failures(), left.Notes()) {
			cli.Notifier(c)(sentence)
		}
	}

	if err == nil && c.Context().Err() == nil && f.starts != nil {
		var errStop error
		pairs.Comparison, errStop = f.starts.addTo(c.Context(), pairs.Comparison, compare.Rules{Max: f.most, Accepted: f.accepted}, cli.Notifier(c))
		if errStop != nil {
			cli.Notifier(c)(errStop.Error())
			summary.CleanupFailures = append(summary.CleanupFailures, errStop.Error())
		}
	}
	pairs.Comparison = pairs.Comparison.WithUnused(f.accepted)

	switch {
	case c.Context().Err() != nil:
		return exit.With(reports.ExitInterrupted, errors.New("interrupted: the servers are not compared"))
	case err != nil:
		return exit.With(reports.ExitTarget, err)
	}
	verdict := benchdiff.Judge(printer(c), pairs.Comparison, pairs.Thresholds...)
	if len(summary.CleanupFailures) > 0 {
		verdict = exit.With(reports.ExitFailed, nil)
	}

	files := report.Pair{
		Summary: summary, Tool: cli.ThisTool(), Scenario: scenarioName(c.Flags().Args()), Environment: result.ThisEnvironment(), Start: start,
		Latencies: latencies,
		Old:       report.Server{Name: a.Target().Name, Version: a.Target().Version},
		New:       report.Server{Name: b.Target().Name, Version: b.Target().Version},
	}
	return cmp.Or(benchdiff.Save(f.out, files), verdict)
}

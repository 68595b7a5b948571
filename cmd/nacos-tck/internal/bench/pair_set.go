package bench

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

// pairSet is "bench pair all".
func (f *benchFlags) pairSet(c *cobra.Command, servers [2]target.Spec, leaks bool) error {
	for _, name := range []string{"workers", "turns", "threshold"} {
		if c.Flags().Changed(name) {
			return exit.Usage("--%s: expected a single scenario, found %q: leave the flag out, or name a scenario", name, scenario.SetName)
		}
	}

	a, b, guarded, err := f.completePair(servers)
	if err != nil {
		return err
	}

	// The default scenario stands for the set in the checks of the flags, and in the choice of the servers.
	needs, err := f.Scenario(scenario.Default, guarded)
	if err != nil {
		return err
	}
	if !f.second.login {
		needs.Authentication = logInToBoth(&a.Spec, &b.Spec)
	}

	o := bench.SetOptions{Scenarios: scenario.Set(cmp.Or(f.Rate, scenario.SetRate)), Length: f.Duration, Notify: cli.Notifier(c)}
	o.OnlyC1 = limitToC1(&a.Spec, &b.Spec)

	o.Leaks = searchesForLeaks(c, a.Spec, b.Spec, leaks)
	o.RequiresLeaks = leaks
	if o.PIDs, err = processesOfPair(f.pids, a.Spec, b.Spec); err != nil {
		return err
	}
	if o.Leaks {
		if err := prepareSearchForLeaks(&a.Spec, &b.Spec, o.PIDs); err != nil {
			return err
		}
	}

	length := cmp.Or(o.Length, bench.DefaultSetLength)
	footprint := FootprintOfSet(o.Scenarios, length)
	footprint.SearchesLeaks = o.Leaks
	for _, server := range []cli.TargetFlags{a, b} {
		if err := f.confirmFootprint(c, server, "the set", footprint); err != nil {
			return err
		}
	}

	return f.useBoth(c, a, b, needs, func(first, second fixtures.Source) error {
		return f.judgePair(c, first, second, func(options bench.Options) (compare.Pairs, error) {
			o.Options = options
			comparison, err := bench.PairSet(c.Context(), o, first, second)
			return compare.Pairs{Comparison: comparison}, err
		})
	})
}

// searchesForLeaks returns the value of --leaks. By default, no running server gets the search.
func searchesForLeaks(c *cobra.Command, a, b target.Spec, leaks bool) bool {
	if c.Flags().Changed("leaks") {
		return leaks
	}
	return a.IsOwned() && b.IsOwned()
}

// prepareSearchForLeaks makes two distributions count their direct memory. That costs time, so a single distribution does not.
func prepareSearchForLeaks(a, b *target.Spec, pids [2]int) error {
	if (!a.IsOwned() && pids[0] == 0) || (!b.IsOwned() && pids[1] == 0) {
		return exit.Usage("--leaks: expected the processes of the running servers, found none: name them with --server-pid")
	}

	if a.Kind() == target.Distribution && b.Kind() == target.Distribution {
		a.JVMOptions = slices.Concat([]string{bench.DirectMemoryOption}, a.JVMOptions)
		b.JVMOptions = slices.Concat([]string{bench.DirectMemoryOption}, b.JVMOptions)
	}
	return nil
}

// limitToC1 gives two distributions options with which their speed is steady after seconds. With its defaults, Java compiles for
// minutes after each change of the load. No options are added for a single distribution, which they would put at a disadvantage.
func limitToC1(a, b *target.Spec) (isLimited bool) {
	choosesCompiler := func(option string) bool { return strings.Contains(option, "Tiered") }
	if a.Kind() != target.Distribution || b.Kind() != target.Distribution || slices.ContainsFunc(b.JVMOptions, choosesCompiler) {
		return false
	}

	const fixedYoungGeneration = "-Xmn256m" // as in the official script for a single server
	options := append(dist.QuickCompiler(), fixedYoungGeneration)
	a.JVMOptions = slices.Concat(options, a.JVMOptions)
	b.JVMOptions = slices.Concat(options, b.JVMOptions)
	return true
}

// logInToBoth reports whether both servers can have authentication. If so, it gives the distributions among them an administrator.
func logInToBoth(servers ...*target.Spec) bool {
	hasNoLogin := func(s *target.Spec) bool { return s.User == "" && !s.IsReference() && s.Kind() != target.Distribution }
	if slices.ContainsFunc(servers, hasNoLogin) {
		return false
	}

	for _, s := range servers {
		if s.User == "" && s.Kind() == target.Distribution {
			s.User = launch.Administrator
			s.Password = launch.InitialPassword
		}
	}
	return true
}

package main

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/report"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// benchFlags are the flags as given.
type benchFlags struct {
	target   targetFlags
	rate     int
	rampTo   int
	workers  int
	limit    bool
	duration time.Duration
	seed     uint64
	part     string
	out      string
	inFlight int
	api      string
	nodes    int
	oneNode  bool
	timeout  time.Duration
	start    time.Time
	cost     costFlags

	again     string // the command that repeats the test, if bench run cannot
	temporary bool   // whether out is removed at the end
}

func newBench() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "bench",
		Short: "Measure how fast a server is",
		Long: `Measure how fast a server is.

Without arguments, a reference server is started in a separate process and gets the requests that clients send all day,
for a minute. Each result shows whether its figures can be trusted:

` + outcomesHelp() + `

A load test takes processor time, memory and connections from the other users of a server. So the rate must be given with
--target. The test uses its own services, whose names begin with nacos-tck-bench, and removes them at the end.

Exit codes: 0 for figures that describe the server, 1 if too many requests failed, 2 for other doubtful figures, 64 for wrong
usage, 69 if the server stopped responding, 130 after Ctrl-C.`,
		Example: `  nacos-tck bench                                # the reference server, for a minute
  nacos-tck bench --rate 5000 --duration 10s     # more requests, for a shorter time
  nacos-tck bench --target http://127.0.0.1:8848 --rate 200 --out results
  nacos-tck bench list
  nacos-tck bench run everyday --duration 10s`,
		Args: onlyCommands,
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c, scenario.Default) },
	}
	f.register(c)
	c.AddCommand(newBenchRun(), newBenchList(), newBenchWorker(), newBenchMerge(), newBenchNacos(), newBenchPair(), newBenchCompare(), newBenchGate(), newBenchReport(), newBenchHistory())
	return c
}

func newBenchRun() *cobra.Command {
	var f benchFlags
	c := &cobra.Command{
		Use:   "run SCENARIO|FILE",
		Short: "Run one scenario",
		Long: `Run one of the scenarios that "nacos-tck bench list" shows, or one from a YAML file.

See "nacos-tck bench --help" for what a load test does to a server.`,
		Example: `  nacos-tck bench run everyday --duration 10s
  nacos-tck bench run my-load.yaml --target http://127.0.0.1:8848 --rate 200`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected the name of one scenario or its file, found %d arguments; see: nacos-tck bench list", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error { return f.run(c, args[0]) },
	}
	f.register(c)
	return c
}

func newBenchList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the scenarios", Example: "  nacos-tck bench list", Args: noArguments("leave it out"),
		RunE: func(c *cobra.Command, _ []string) error {
			table := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
			for _, name := range scenario.Names() {
				s, err := scenario.Load(name)
				if err != nil {
					return exit.Defect(err)
				}
				fmt.Fprintf(table, "%s\t%s\n", name, s.Description)
			}
			return table.Flush()
		},
	}
}

func outcomesHelp() string {
	var lines []string
	for _, v := range benchresult.Values() {
		lines = append(lines, fmt.Sprintf("  %-17s  %s", v, v.Meaning()))
	}
	return strings.Join(lines, "\n")
}

func (f *benchFlags) register(c *cobra.Command) {
	f.target.takesNodes = true
	addFlags(c, "Server", f.target.register)
	addFlags(c, "Cluster", func(flags *pflag.FlagSet) {
		flags.IntVar(&f.nodes, "nodes", 0, "`number` of nodes to start; --process then needs {members}; default: that of the scenario")
		flags.BoolVar(&f.oneNode, "one-node", false, "connect all clients to the first node")
	})
	addFlags(c, "Cost of the server", f.cost.register)
	addFlags(c, "Load", func(flags *pflag.FlagSet) {
		flags.IntVar(&f.rate, "rate", 0, "`requests` per second; default: that of the scenario")
		flags.IntVar(&f.rampTo, "ramp", 0, "`requests` per second at the end; the rate changes evenly from --rate, by default from a tenth")
		flags.IntVar(&f.workers, "workers", 0, "`number` of workers that each send one request after the other, instead of a rate; this finds the highest rate, but hides how long requests wait")
		flags.BoolVar(&f.limit, "find-limit", false, "first find the highest rate that the server keeps up with, beginning with --rate, and test with that")
		flags.DurationVar(&f.duration, "duration", 0, "`length` of the test; default: that of the scenario")
		flags.IntVar(&f.inFlight, "in-flight", 0, "largest `number` of requests that wait for an answer at a rate; default: that of the scenario, or 64")
		f.registerTimeout(flags)
		flags.StringVar(&f.api, "api", "", "`version` of the HTTP API (v1, v2, v3); default: v1 if the server has all of it, otherwise v3")
		flags.Uint64Var(&f.seed, "seed", 0, "`number` that gives the same requests in the same order again; default: random, and 1 with --part")
	})
	addFlags(c, "Several machines", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.part, "part", "", "send one `part` of the requests: 0/4, 1/4, 2/4 and 3/4 for four load generators; then join their results with bench merge")
		flags.TimeVar(&f.start, "start", time.Time{}, []string{time.RFC3339}, "`time` of the first request, such as 2030-01-02T15:04:05Z, so that all parts begin together")
	})
	addFlags(c, "Results", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.out, "out", "", "write "+report.PageFile+", "+bench.ResultFile+", "+bench.HistogramsFile+" (for HdrHistogram) and "+bench.RequestsFile+" (for vegeta) to a `directory`")
	})
}

func (f *benchFlags) registerTimeout(flags *pflag.FlagSet) {
	flags.DurationVar(&f.timeout, "timeout", 0, "longest `time` for a request; default: that of the scenario, or 10s")
}

// scenario returns the scenario with the changes of the flags.
func (f *benchFlags) scenario(name string) (*scenario.Scenario, error) {
	s, err := scenario.Load(name)
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	if err := f.checkLoad(); err != nil {
		return nil, err
	}
	switch {
	case f.workers > 0:
		s.Workers, s.Rate, s.RampTo = f.workers, 0, 0
	case f.rate > 0:
		s.Rate, s.RampTo, s.Workers = f.rate, f.rampTo, 0
	case f.rampTo > 0:
		s.Rate, s.RampTo, s.Workers = max(1, f.rampTo/10), f.rampTo, 0
	case f.limit && f.target.url != "":
		s.Rate = min(max(s.Rate, 1), cautiousRate)
	case f.limit && s.Rate == 0:
		return nil, exit.Usage("--find-limit: expected a rate to begin with, which %s does not have: add --rate", s.Name)
	}
	s.Length, s.InFlight, s.API = cmp.Or(f.duration, s.Length), cmp.Or(f.inFlight, s.InFlight), cmp.Or(f.api, s.API)
	s.Nodes, s.OneNode = cmp.Or(f.nodes, s.Nodes), f.oneNode || s.OneNode
	if err := operation.CheckAPI(s.API); err != nil {
		return nil, exit.Usage("--api: %w", err)
	}
	if err := s.CheckSize(); err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	return s, f.checkNodes(s)
}

// planPart returns the part of the plan that --part names.
func (f *benchFlags) planPart() (p plan.Part, err error) {
	if f.part == "" {
		return p, nil
	}
	index, of, _ := strings.Cut(f.part, "/")
	p.Index, err = strconv.Atoi(index)
	if err == nil {
		p.Of, err = strconv.Atoi(of)
	}
	if err != nil || p.Index < 0 || p.Index >= p.Of {
		return p, exit.Usage("--part: expected a part such as 0/4, with an index from 0 to 3, found %q", f.part)
	}
	if p.Of > maxParts {
		return p, exit.Usage("--part: expected at most %d parts, found %d", maxParts, p.Of)
	}
	return p, nil
}

const (
	maxParts = 1000
	// lateStart is how long after --start a part may still begin; bench merge judges whether that was too late.
	lateStart = 5 * time.Minute
	// cautiousRate is where --find-limit begins on a server that may have other users.
	cautiousRate = 100
)

func (f *benchFlags) checkLoad() error {
	switch {
	case f.rate < 0:
		return exit.Usage("--rate: expected at least one request per second, found %d", f.rate)
	case max(f.rate, f.rampTo) > scenario.MaxRate:
		return exit.Usage("--rate: expected at most %d requests per second, which is more than one machine can send, found %d", scenario.MaxRate, max(f.rate, f.rampTo))
	case f.rampTo < 0:
		return exit.Usage("--ramp: expected at least one request per second, found %d", f.rampTo)
	case f.workers < 0:
		return exit.Usage("--workers: expected at least one, found %d", f.workers)
	case f.duration < 0:
		return exit.Usage("--duration: expected a time such as 30s, found %s", f.duration)
	case f.rate > 0 && f.workers > 0:
		return exit.Usage("expected one of --rate and --workers, found both")
	case f.limit && (f.workers > 0 || f.rampTo > 0 || f.part != ""):
		return exit.Usage("--find-limit: it chooses the rate itself: leave out --workers, --ramp and --part")
	case f.rampTo > 0 && f.workers > 0:
		return exit.Usage("expected one of --ramp and --workers, found both")
	case !f.start.IsZero() && time.Since(f.start) > lateStart:
		return exit.Usage("--start: expected a time after %s, found %s", time.Now().UTC().Format(time.RFC3339), f.start.Format(time.RFC3339))
	case f.rate == 0 && f.workers == 0 && f.rampTo == 0 && !f.limit && f.target.url != "":
		return exit.Usage("--rate: expected the number of requests per second with --target, because they slow the server down for its other users: begin with few, such as --rate 100")
	}
	return nil
}

func (f *benchFlags) run(c *cobra.Command, name string) error {
	if err := f.target.check(); err != nil {
		return err
	}
	s, err := f.scenario(name)
	if err != nil {
		return err
	}
	return f.runScenario(c, s)
}

func (f *benchFlags) runScenario(c *cobra.Command, s *scenario.Scenario) error {
	if f.timeout < 0 || f.timeout > time.Hour {
		return exit.Usage("--timeout: expected a time such as 30s, at most 1h, found %s", f.timeout)
	}
	part, err := f.planPart()
	if err != nil {
		return err
	}
	if err := f.cost.open(c.Context(), f.target); err != nil {
		return err
	}
	if err := f.checkOut(); err != nil {
		return err
	}
	source, err := f.open(c.Context(), s, c.ErrOrStderr())
	if err != nil {
		return explain(c.Context(), err)
	}
	run, err := f.testAndClose(c, source, s, part)
	f.target.keepOutput(err != nil || run.Stop != nil, c.ErrOrStderr())
	if err != nil {
		return exit.Defect(err)
	}
	if code := benchExit(run); code != reports.ExitExpected {
		return exit.With(code, nil)
	}
	return nil
}

// runAndRead runs a scenario, and calls read with the directory of its result, if there is one. Without --out, that is a temporary one.
func (f *benchFlags) runAndRead(c *cobra.Command, name string, read func(directory string) error) (err error) {
	if f.temporary = f.out == ""; f.temporary {
		if f.out, err = os.MkdirTemp("", "nacos-tck-bench-"); err != nil {
			return exit.Defect(err)
		}
		defer os.RemoveAll(f.out)
	}
	if err := f.checkOut(); err != nil {
		return err
	}
	err = f.run(c, name)
	if _, missing := os.Stat(filepath.Join(f.out, bench.ResultFile)); missing != nil {
		return err
	}
	return cmp.Or(err, read(f.out))
}

func (f *benchFlags) checkOut() error {
	if f.out == "" {
		return nil
	}
	file := filepath.Join(f.out, bench.ResultFile)
	if _, err := os.Stat(file); err == nil {
		return exit.Usage("--out: expected a directory without an earlier result, found %s: name another directory or remove that result", file)
	}
	if err := cmp.Or(os.MkdirAll(f.out, 0o755), atomicfile.Check(file)); err != nil {
		return exit.Usage("--out: expected a directory that can be written: %w: name another", err)
	}
	return nil
}

// open connects to the server of the user, or starts the reference server in a separate process, so that the load generator does
// not share its memory and its garbage collection.
func (f *benchFlags) open(ctx context.Context, s *scenario.Scenario, diagnostics io.Writer) (fixtures.Source, error) {
	if f.target.url != "" || f.target.process != "" {
		if login := f.target.address(); s.Authentication && login.User == "" && login.AccessKey == "" {
			return nil, exit.Usage("%s: expected a server with authentication: add --user and --password", s.Name)
		}
		if f.target.url != "" {
			return f.target.connect(ctx, nil, diagnostics)
		}
		return f.startServers(ctx, f.target, s.Nodes, diagnostics)
	}
	program, err := os.Executable()
	if err != nil {
		return nil, exit.With(reports.ExitDefect, fmt.Errorf("find this program, to start the reference server: %w", err))
	}
	own := f.target
	own.process = "exec " + plaintext.ShellWord(program) + " serve --port {port} --line " + own.lineOrDefault()
	if s.Authentication {
		own.user, own.password = "nacos", cryptorand.Text()
		own.process += " --auth on --auth-identity nacos-tck:bench --auth-admin " + own.user + ":" + own.password +
			" --auth-secret " + base64.StdEncoding.EncodeToString([]byte(cryptorand.Text()+cryptorand.Text()))
	}
	name := "reference server in a separate process"
	if s.Nodes > 0 {
		name, own.process = "reference servers in separate processes", own.process+" --members {members} --data {data}"
	}
	source, err := f.startServers(ctx, own, s.Nodes, diagnostics)
	if err == nil {
		source.Target().Name = name
	}
	return source, err
}

// testAndClose also stops the server, or removes what the test has created there, if the test panics.
func (f *benchFlags) testAndClose(c *cobra.Command, source fixtures.Source, s *scenario.Scenario, part plan.Part) (run *benchresult.Run, err error) {
	defer func() { err = errors.Join(err, source.Close()) }()
	fmt.Fprintf(c.ErrOrStderr(), "%s: preparing the server, then sending requests for %s\n", s.Name, reports.Duration(s.Length))
	seed := cmp.Or(f.seed, uint64(rand.Uint32()))
	if part.Of > 0 {
		seed = cmp.Or(f.seed, 1) // all parts need the same one
	}
	if time.Now().Before(f.start) {
		fmt.Fprintf(c.ErrOrStderr(), "the first request is due in %s\n", reports.Duration(time.Until(f.start)))
	}
	run, err = bench.Run(c.Context(), bench.Options{
		Scenario: s, Source: source, Tool: thisTool(), Command: cmp.Or(f.again, f.command(s, seed)), Seed: seed, Out: f.out, FindLimit: f.limit, Part: part,
		Start: f.start, Timeout: f.timeout, Meter: f.cost.meter, Progress: benchProgress(c.ErrOrStderr()),
	})
	if _, unprepared := errors.AsType[*bench.PreparationError](err); unprepared {
		return nil, explain(c.Context(), err)
	}
	if run != nil {
		err = errors.Join(err, run.WriteText(c.OutOrStdout()))
	}
	if err == nil && f.out != "" && !f.temporary {
		err = f.report(c.ErrOrStderr())
	}
	return run, err
}

// report writes the page, and names all files.
func (f *benchFlags) report(diagnostics io.Writer) error {
	if err := savePage(f.out); err != nil {
		return err
	}
	_, err := fmt.Fprintf(diagnostics, "Written to %s: %s (for your browser), %s, %s and %s.\n", f.out, report.PageFile, bench.ResultFile, bench.HistogramsFile, bench.RequestsFile)
	return err
}

// command returns the command that repeats the test.
func (f *benchFlags) command(s *scenario.Scenario, seed uint64) string {
	words := []string{"nacos-tck", "bench", "run", plaintext.ShellWord(s.Name), "--duration", s.Length.String(), "--seed", strconv.FormatUint(seed, 10)}
	for _, flag := range []struct {
		name  string
		value int
	}{{"rate", s.Rate}, {"ramp", s.RampTo}, {"workers", s.Workers}, {"in-flight", f.inFlight}, {"nodes", f.nodes}} {
		if flag.value > 0 {
			words = append(words, "--"+flag.name, strconv.Itoa(flag.value))
		}
	}
	if f.api != "" {
		words = append(words, "--api", f.api)
	}
	if f.timeout > 0 {
		words = append(words, "--timeout", f.timeout.String())
	}
	if f.oneNode {
		words = append(words, "--one-node")
	}
	if f.limit {
		words = append(words, "--find-limit")
	}
	if f.part != "" {
		words = append(words, "--part", f.part)
	}
	return f.target.command(words...)
}

// benchProgress prints a line at most every ten seconds.
func benchProgress(out io.Writer) func(benchresult.Second) {
	const every = 10
	printed := 0
	return func(s benchresult.Second) {
		if tens := int(s.End) / every; tens > printed {
			printed = tens
			fmt.Fprintf(out, "%4.0f s  %.0f requests/s, %d failed, half within %s ms\n",
				s.End, float64(s.OK)/max(1, s.End-s.Start), s.Failed+s.Dropped, benchresult.Milliseconds(s.Response.P50))
		}
	}
}

func benchExit(run *benchresult.Run) int {
	switch {
	case run.Stop != nil && run.Stop.Cause == benchresult.TargetLost:
		return reports.ExitTarget
	case run.Stop != nil:
		return reports.ExitInterrupted
	case run.Verdict.Value == benchresult.NotExercised:
		return reports.ExitFailed
	case run.Verdict.Value == benchresult.Valid || run.Verdict.Value == benchresult.TargetLimit:
		return reports.ExitExpected
	}
	return reports.ExitInconclusive
}

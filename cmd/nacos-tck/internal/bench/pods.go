package bench

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/reports"
)

// podFlags are those for a load from pods.
type podFlags struct {
	// count is 0 for commands that start no pods.
	count int
	// isTold is true for a worker that says when it is prepared, and then reads its start from the input.
	isTold bool
}

const mostPods = 100

func (f *benchFlags) registerPods(c *cobra.Command) {
	f.target.RegisterPods(c)
	f.target.AddGroup(c, "Several machines", func(flags *pflag.FlagSet) {
		flags.IntVar(&f.pods.count, "pods", 1, "`number` of pods that share the load, with --kube")
	})
}

func (f *benchFlags) registerTold(c *cobra.Command) {
	help.AddFlags(c, "Several machines", func(flags *pflag.FlagSet) {
		flags.BoolVar(&f.pods.isTold, "start-from-input", false,
			"after the preparation, print \""+preparedPrefix+"TIME\" to stderr, and read the time of --start from the input")
	})
	help.Hide(c, "start-from-input") // only --pods uses this flag
}

// preparedPrefix comes before the time of the worker's clock. The start follows from that, so the local clock may be wrong.
const preparedPrefix = "prepared at "

// startDelay is enough to tell all workers their start.
const startDelay = time.Second

// awaitStart returns the function for bench.Options.AwaitStart.
func (f *benchFlags) awaitStart(c *cobra.Command) func(context.Context) time.Time {
	if !f.pods.isTold {
		return nil
	}
	return func(ctx context.Context) time.Time {
		fmt.Fprintln(c.ErrOrStderr(), preparedPrefix+time.Now().UTC().Format(time.RFC3339Nano))
		told := make(chan time.Time, 1)
		go func() {
			line, _ := bufio.NewReader(c.InOrStdin()).ReadString('\n')
			start, _ := time.Parse(time.RFC3339Nano, strings.TrimSpace(line)) // without one it begins now, and bench merge judges that
			told <- start
		}()
		select {
		case start := <-told:
			return start
		case <-ctx.Done():
			return time.Time{}
		}
	}
}

func (f *benchFlags) checkPods(c *cobra.Command) error {
	switch {
	case f.target.Kube == "" && c.Flags().Changed("pods"):
		return exit.Usage("--pods: expected a server on Kubernetes: name it with --kube")
	case f.target.Kube == "" || !c.Flags().Changed("pods") && f.pods.count == 0:
		return nil
	case f.pods.count < 1 || f.pods.count > mostPods:
		return exit.Usage("--pods: expected 1 to %d pods, found %d", mostPods, f.pods.count)
	case f.Part != "" || !f.Start.IsZero():
		return exit.Usage("--kube: nacos-tck divides and starts the load itself: use --pods in place of --part and --start")
	case f.FindLimit && f.pods.count > 1:
		return exit.Usage("--find-limit: expected one pod, found %d", f.pods.count)
	case f.cost.PID != 0 || f.cost.Container != "":
		return exit.Usage("--kube: a pod cannot measure a process or a container of this machine: use --server-metrics")
	}
	return nil
}

// runInPods sends the load of a scenario from pods. name is its name or its file.
func (f *benchFlags) runInPods(c *cobra.Command, name string, s *scenario.Scenario) error {
	if err := PrepareOut(f.out); err != nil {
		return err
	}
	if err := f.confirm(c, f.target, s); err != nil {
		return err
	}
	p := cli.PodCommand{Without: []string{"pods", "out", "seed"}}
	if !slices.Contains(scenario.Names(), name) {
		p.Files = []string{name}
		name = cli.InputPath("", name)
	}
	seed := fmt.Sprint("--seed=", cmp.Or(f.Seed, uint64(rand.Uint32())))
	if f.pods.count > 1 {
		p.Args = []string{"bench", "worker", name, seed, "--start-from-input"}
		return f.target.InPods(c, f.pods.count, func(r *cli.Runners) error { return f.runWorkers(c, r, p) })
	}
	p.Args = []string{"bench", "run", name, seed}
	if f.out != "" {
		p.Args = append(p.Args, "--out="+agent.OutputDir)
		p.Names = []string{agent.OutputDir, f.out}
		p.Out = f.out
	}
	return f.target.InPods(c, 1, func(r *cli.Runners) error { return r.Run(0, p) })
}

// runWorkers starts the workers together when all are prepared, and joins their results. If one fails, the others are interrupted.
func (f *benchFlags) runWorkers(c *cobra.Command, runners *cli.Runners, worker cli.PodCommand) error {
	count := f.pods.count
	prepared := make(chan time.Time, count)
	results := make([]bytes.Buffer, count)
	var runs []*cli.PodRun
	group, ctx := errgroup.WithContext(c.Context())
	for i := range count {
		p := worker
		p.Args = append(slices.Clone(worker.Args), fmt.Sprintf("--part=%d/%d", i, count))
		p.Stdout = &results[i]
		p.Stderr = workerProgress{index: i, out: c.ErrOrStderr(), prepared: prepared}
		run, err := runners.Start(i, p)
		if err != nil {
			return err
		}
		runs = append(runs, run)
		group.Go(func() error { return run.Finish(ctx) })
	}
	if start, allPrepared := awaitWorkers(ctx, prepared, count); allPrepared {
		fmt.Fprintf(c.ErrOrStderr(), "all %d pods are prepared, and begin together\n", count)
		for _, run := range runs {
			run.Write(start.Format(time.RFC3339Nano) + "\n")
		}
	}
	failure := group.Wait()
	var log []byte
	for _, result := range results {
		if result.Len() == 0 {
			return cmp.Or(failure, exit.Defect(errors.New("expected a result from each pod, one has sent none")))
		}
		log = append(log, result.Bytes()...)
	}
	// A worker that was interrupted or has lost the server still has a result, which says so.
	return cmp.Or(f.merge(c, log), failure)
}

func awaitWorkers(ctx context.Context, prepared <-chan time.Time, count int) (start time.Time, allPrepared bool) {
	for range count {
		select {
		case at := <-prepared:
			start = at.Add(startDelay)
		case <-ctx.Done():
			return start, false
		}
	}
	return start, true
}

// merge prints the joined result, and keeps it if there is a directory for it.
func (f *benchFlags) merge(c *cobra.Command, log []byte) error {
	dir, err := os.MkdirTemp("", "nacos-tck-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "workers.log")
	if err := os.WriteFile(file, log, 0o600); err != nil {
		return err
	}
	err = Merge(c.OutOrStdout(), []string{file}, cmp.Or(f.out, dir))
	if _, statErr := os.Stat(filepath.Join(f.out, report.PageFile)); f.out != "" && statErr == nil {
		fmt.Fprintf(c.ErrOrStderr(), "Written to %s: open %s in a browser.\n", f.out, report.PageFile)
	}
	if exit.Code(err) == reports.ExitExpected {
		return nil
	}
	return err
}

// workerProgress gets the lines that a worker writes to stderr.
type workerProgress struct {
	index    int
	out      io.Writer
	prepared chan<- time.Time
}

func (w workerProgress) Write(line []byte) (int, error) {
	text, isPrepared := strings.CutPrefix(strings.TrimSpace(string(line)), preparedPrefix)
	if at, err := time.Parse(time.RFC3339Nano, text); isPrepared && err == nil {
		w.prepared <- at
	} else {
		fmt.Fprintf(w.out, "pod %d: %s", w.index, line)
	}
	return len(line), nil
}

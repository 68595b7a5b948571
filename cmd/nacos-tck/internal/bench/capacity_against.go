package bench

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// compareCapacities opens both servers first, so that a mistake shows at once, and so that both can get the same clients.
func (f *capacityFlags) compareCapacities(c *cobra.Command) error {
	var old, next cli.TargetFlags
	next.Spec, old.Spec = f.target.Against(f.against)
	if err := cmp.Or(checkOverload(&old), checkOverload(&next)); err != nil {
		return err
	}

	forOld := f.options
	forOld.Thresholds = nil
	forNext := f.options
	if f.out != "" {
		forOld.Out = filepath.Join(f.out, "old")
		forNext.Out = filepath.Join(f.out, "new")
	}
	if err := cmp.Or(PrepareOut(forOld.Out), PrepareOut(forNext.Out)); err != nil {
		return err
	}

	return old.Use(c, target.Options{Use: target.Load, LogDir: forOld.Out}, func(first *target.Servers) error {
		return next.Use(c, target.Options{Use: target.Load, LogDir: forNext.Out}, func(second *target.Servers) error {
			forOld.Source = first.Source
			forNext.Source = second.Source
			return f.searchBoth(c, forOld, forNext, first.Close)
		})
	})
}

// searchBoth closes the old server before it tests the new server. After an overload, Java can keep all processors busy with garbage collection.
func (f *capacityFlags) searchBoth(c *cobra.Command, old, next bench.CapacityOptions, closeOld func() error) error {
	if old.FitClients && (old.Source.Target().GRPC == "" || next.Source.Target().GRPC == "") {
		old.Shape.Share1x = 1
		next.Shape.Share1x = 1
	}
	if err := operation.CheckFleet(next.Source, next.Shape); err != nil {
		return cli.Explain(c.Context(), err)
	}

	lost := bench.LostAPIs(old.Source, next.Source)
	before, err := f.searchOneOfBoth(c, "old", old)
	if err != nil {
		return err
	}
	if err := closeOld(); err != nil {
		return exit.With(reports.ExitFailed, err)
	}

	after, err := f.searchOneOfBoth(c, "new", next)
	if err != nil {
		return err
	}

	comparison := compare.Capacities(before.Run, after.Run, compare.DefaultMax).WithLosses(lost...)
	verdict := benchdiff.Judge(printer(c), comparison, after.Thresholds...)
	if before.Cleanup.Failed() || after.Cleanup.Failed() {
		verdict = exit.With(reports.ExitFailed, nil)
	}
	if f.out == "" {
		return verdict
	}

	summary := report.Summary{Comparison: &comparison, Results: []*report.Result{before, after}}
	return cmp.Or(benchdiff.Save(f.out, summary), exit.Defect(summary.SaveCapacities(f.out)), verdict)
}

func (f *capacityFlags) searchOneOfBoth(c *cobra.Command, name string, o bench.CapacityOptions) (*report.Result, error) {
	run, err := f.search(c, o)
	if err != nil {
		return nil, err
	}
	if run.Stop != nil {
		return nil, exit.With(reports.ExitInterrupted, errors.New("interrupted: the servers are not compared"))
	}

	fmt.Fprintln(c.OutOrStdout())
	return &report.Result{Name: name, Run: run}, nil
}

package chaos_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// gateResult is a run with an old build.
type gateResult struct {
	*reports.Run
	baseRuns int
}

type runOnBase = func(ctx context.Context, number int, o chaos.Options) (*reports.Run, error)

// gate runs the scenario steady with an old build, and expects the same verdicts from its stored log.
func gate(t *testing.T, defect func(*behaviour.Behaviour), invariant string, base runOnBase) (result gateResult) {
	t.Helper()
	g := NewWithT(t)

	dir := t.TempDir()
	log, err := reports.CreateLog(dir)
	g.Expect(err).To(Succeed())

	servers := threeNodes
	servers.Defect = defect
	result.Run = simulate(t, servers, shipped(t, "steady"), func(o *chaos.Options) {
		o.Select = []string{"chaos." + invariant}
		o.Seed = 7
		o.Sink = log
		o.Base = &chaos.Base{Name: "main", Run: func(ctx context.Context, number int, old chaos.Options) (*reports.Run, error) {
			result.baseRuns++
			if old.Seed != o.Seed {
				t.Errorf("expected the seed %d for the old build, found %d", o.Seed, old.Seed)
			}
			return base(ctx, number, old)
		}}
	})
	g.Expect(log.Close()).To(Succeed())

	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	g.Expect(err).To(Succeed())
	defer recording.Close()

	again, err := chaos.Judge(recording, nil)
	g.Expect(err).To(Succeed())
	g.Expect(again.Exit).To(Equal(result.Exit))
	g.Expect(again.Suspects).To(Equal(result.Suspects))
	g.Expect(again.Statements).To(Equal(result.Statements))
	g.Expect(recording.Log.End.Exit).To(Equal(result.Exit))
	return result
}

// buildWith is an old build of reference servers. defect may be nil.
func buildWith(defect func(*behaviour.Behaviour)) runOnBase {
	return func(ctx context.Context, _ int, o chaos.Options) (_ *reports.Run, err error) {
		servers := threeNodes
		servers.Defect = defect
		if o.Cluster, err = inprocess.Start(ctx, servers); err != nil {
			return nil, err
		}
		defer o.Cluster.Close()

		return chaos.Run(ctx, o)
	}
}

func keepsRemovedInstances(b *behaviour.Behaviour) { b.Cluster.SyncsRemovals = false }

func TestTheOldBuildClearsOnlyItsOwnDefects(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	expiresEarly := func(b *behaviour.Behaviour) { b.Heartbeat.ChecksConnections = true }
	doesNotForward := func(b *behaviour.Behaviour) { b.Cluster.ForwardsV1 = false }

	for name, c := range testenv.SomeNamed(t, map[string]struct {
		onNew, onOld    func(*behaviour.Behaviour)
		invariant, says string
		exit, baseRuns  int
	}{
		"both builds have the defect": {
			keepsRemovedInstances, keepsRemovedInstances, "dead-instances", "The old build, main, has these defects too", reports.ExitExpected, 1,
		},
		"only the new build has it": {
			keepsRemovedInstances, nil, "dead-instances", "3 runs of that build did not show not-removed", reports.ExitFailed, chaos.MostBaseRuns,
		},
		"the old build has another defect in the check": {
			expiresEarly, doesNotForward, "live-instances", "3 runs of that build did not show lost", reports.ExitFailed, chaos.MostBaseRuns,
		},
		"only the old build has it": {nil, keepsRemovedInstances, "dead-instances", "PASSED", reports.ExitExpected, 0},
	}, 2) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			result := gate(t, c.onNew, c.invariant, func(ctx context.Context, number int, o chaos.Options) (*reports.Run, error) {
				old, err := buildWith(c.onOld)(ctx, number, o)
				if err == nil && (old.Exit == reports.ExitFailed) != (c.onOld != nil) {
					t.Errorf("expected that the old build fails exactly with a defect, found\n%s", console(old))
				}
				return old, err
			})

			g.Expect(inOneLine(result.Run)).To(ContainSubstring(c.says))
			g.Expect(result.Exit).To(Equal(c.exit))
			g.Expect(result.baseRuns).To(Equal(c.baseRuns))
		})
	}
}

func TestAnOldBuildWithoutAVerdictClearsNothing(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	sameDefect := buildWith(keepsRemovedInstances)
	var proof *reports.Run
	gate(t, keepsRemovedInstances, "dead-instances", func(ctx context.Context, number int, o chaos.Options) (_ *reports.Run, err error) {
		proof, err = sameDefect(ctx, number, o)
		return proof, err
	})
	at := slices.IndexFunc(proof.Checks, func(c reports.CheckResult) bool { return c.Verdict == reports.Fail })

	// changed returns an old build whose first runs differ from the proof.
	changed := func(runs int, change func(*reports.Run, *reports.CheckResult)) runOnBase {
		return func(_ context.Context, number int, _ chaos.Options) (*reports.Run, error) {
			old := *proof
			old.Checks = slices.Clone(proof.Checks)
			if number <= runs {
				change(&old, &old.Checks[at])
			}
			return &old, nil
		}
	}
	verdict := func(v reports.Verdict) func(*reports.Run, *reports.CheckResult) {
		return func(_ *reports.Run, c *reports.CheckResult) { c.Verdict = v }
	}
	overloaded := func(run *reports.Run, c *reports.CheckResult) {
		run.Checks = append(run.Checks, reports.CheckResult{Area: c.Area, Verdict: reports.Inconclusive, Obstacle: reports.ObstacleOverload})
	}
	stopped := func(run *reports.Run, _ *reports.CheckResult) {
		run.Stop = &reports.RunStop{Reason: "it was interrupted"}
	}
	doesNotStart := func(context.Context, int, chaos.Options) (*reports.Run, error) {
		return nil, errors.New("no node has started")
	}

	const always, undecided = chaos.MostBaseRuns, "no run of that build has decided the check"
	for name, c := range testenv.SomeNamed(t, map[string]struct {
		base           runOnBase
		says           string
		exit, baseRuns int
	}{
		"it does not start":         {doesNotStart, "could not be made: the old build: no node has started", reports.ExitFailed, 1},
		"its run is not complete":   {changed(always, stopped), "could not be made: the old build: it was interrupted", reports.ExitFailed, 1},
		"its workload fails":        {changed(always, verdict(reports.Untestable)), undecided, reports.ExitFailed, 1},
		"it is inconclusive":        {changed(always, verdict(reports.Inconclusive)), undecided, reports.ExitFailed, always},
		"it is overloaded":          {changed(always, overloaded), undecided, reports.ExitFailed, always},
		"its last run has the race": {changed(always-1, verdict(reports.Pass)), "1 cleared by the old build", reports.ExitExpected, always},
	}, 2) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			result := gate(t, keepsRemovedInstances, "dead-instances", c.base)

			g.Expect(inOneLine(result.Run)).To(ContainSubstring(c.says))
			g.Expect(result.Exit).To(Equal(c.exit))
			g.Expect(result.baseRuns).To(Equal(c.baseRuns))
		})
	}
}

package engine_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

const restartTime = 30 * time.Second

// restartable is a target that notes when it was restarted.
type restartable struct {
	start    time.Time
	restarts chan time.Duration
	err      error
}

func newRestartable() *restartable {
	return &restartable{start: time.Now(), restarts: make(chan time.Duration, 10)}
}

func (r *restartable) restart(context.Context) error {
	r.restarts <- time.Since(r.start).Round(time.Second)
	time.Sleep(restartTime)
	return r.err
}

func (r *restartable) times() (all []time.Duration) {
	close(r.restarts)
	for at := range r.restarts {
		all = append(all, at)
	}
	return all
}

// scenario prepares for some time, restarts the target, and observes it for some time.
func (r *restartable) scenario(id string, before, after time.Duration) timeline {
	return timeline{ID: id, Class: engine.Exclusive, Duration: before + restartTime + after, RestartsAfter: before,
		Run: func(ctx context.Context, _ string, rec *engine.Recorder) error {
			time.Sleep(before)
			if err := engine.Restart(ctx, r.restart); err != nil {
				return engine.Untestable("no restart: %w", err)
			}
			time.Sleep(after)
			rec.Mark("end")
			return nil
		}}
}

func TestScenariosShareARestart(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		options  engine.Options
		restarts []time.Duration
		lasts    time.Duration
	}{
		"after the other exclusive ones, when all are ready": {engine.Options{}, []time.Duration{17 * s}, 68 * s},
		"not more of them than may run at once":              {engine.Options{MaxLive: 2}, []time.Duration{17 * s, 70 * s}, 102 * s},
		"not on targets of their own":                        {engine.Options{OneTargetEach: true}, []time.Duration{s, 3 * s, 7 * s}, 51 * s},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, target := NewWithT(t), newRestartable()
				c.options.Destructive = true
				log := run(t, t.Context(), &world{}, c.options, alone(
					of(engine.Destructive, lasting("a.harm", s)),
					target.scenario("a.early", s, 20*s), target.scenario("a.late", 7*s, s), target.scenario("a.third", 3*s, s),
					of(engine.Exclusive, lasting("a.switch", 10*s))))
				g.Expect(target.times()).To(Equal(c.restarts))
				g.Expect(log.Results).To(HaveEach(HaveField("Verdict", reports.Pass)))
				g.Expect(log.Plan.Lasts).To(Equal(c.lasts))
				g.Expect(log.End.Lasted.Round(s)).To(Equal(c.lasts))
			})
		})
	}
}

func TestARestartWaitsForNoScenarioThatHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, target := NewWithT(t), newRestartable()
		lacking := target.scenario("a.lacking", time.Second, 0)
		lacking.Features = []string{"v2"}
		givingUp := target.scenario("a.giving-up", time.Second, 0)
		givingUp.Run = func(context.Context, string, *engine.Recorder) error {
			time.Sleep(5 * time.Second)
			panic("a defect")
		}
		w := &world{features: map[string]engine.Support{"v2": engine.DeclaredUnsupported}}
		log := run(t, t.Context(), w, engine.Options{Destructive: true}, alone(lacking, givingUp, target.scenario("a.waiting", time.Second, 0)))
		g.Expect(target.times()).To(ConsistOf(5 * time.Second))
		g.Expect(result(log, "rule.a.waiting.v1").Verdict).To(Equal(reports.Pass))
	})
}

func TestAllScenariosLearnThatTheirRestartFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, target := NewWithT(t), newRestartable()
		target.err = errors.New("the port is in use")
		log := run(t, t.Context(), &world{}, engine.Options{Destructive: true},
			alone(target.scenario("a.one", time.Second, 0), target.scenario("a.two", 2*time.Second, 0)))
		g.Expect(target.times()).To(HaveLen(1))
		g.Expect(log.Ends).To(And(HaveLen(2), HaveEach(HaveField("Reason", ContainSubstring("the port is in use")))))
	})
}

func TestAnInterruptedRunRestartsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, target := NewWithT(t), newRestartable()
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		log := run(t, ctx, &world{}, engine.Options{Destructive: true},
			alone(target.scenario("a.one", time.Second, 0), target.scenario("a.two", 5*time.Second, 0)))
		g.Expect(target.times()).To(BeEmpty())
		g.Expect(log.Results).To(HaveEach(HaveField("Verdict", reports.NotRun)))
	})
}

func TestARecordedDoubtChangesOnlyTheFailuresOfItsChecks(t *testing.T) {
	for name, c := range map[string]struct {
		prefix, reason string
		ends           bool
		err            error
		expected       reports.Verdict
	}{
		"a pass":           {"rule.a.", "a slow restart", true, nil, reports.Pass},
		"a failure":        {"rule.a.", "a slow restart", false, nil, reports.Inconclusive},
		"no prerequisite":  {"rule.a.", "a slow restart", false, engine.Untestable("no data"), reports.Inconclusive},
		"another check":    {"rule.b.", "a slow restart", false, nil, reports.Fail},
		"without a reason": {"rule.a.", "", false, nil, reports.Fail},
	} {
		synctest.Test(t, func(t *testing.T) {
			scenario := scenarioOf("a.restart", func(_ context.Context, _ string, rec *engine.Recorder) error {
				rec.Mark("begin")
				rec.Doubt(c.prefix, c.reason)
				if c.ends {
					rec.Mark("end")
				}
				return c.err
			})

			log := run(t, t.Context(), &world{}, engine.Options{}, alone(scenario))
			NewWithT(t).Expect(result(log, "rule.a.restart.v1").Verdict).To(Equal(c.expected), name)
		})
	}
}

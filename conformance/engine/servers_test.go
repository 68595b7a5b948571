package engine_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// starter is a world whose further servers take 5 s to start. The server "broken" does not start, and "lost" does not answer.
type starter struct {
	world
	places chan struct{}
}

func (s *starter) WithServer(ctx context.Context, server engine.Server, use func(context.Context, engine.Environment[string])) error {
	s.places <- struct{}{}
	defer func() { <-s.places }()
	time.Sleep(5 * time.Second)

	further := &world{}
	switch server.Name {
	case "broken":
		return engine.Untestable("it does not start")
	case "lost":
		further.alive = func(context.Context) error { return errors.New("refused") }
	}
	use(ctx, further)
	return nil
}

// estimates is an observer that keeps the estimated rest of each second.
type estimates struct{ left []time.Duration }

func (*estimates) RunStarted(reports.Plan)                 {}
func (*estimates) TimelineStarted(string, time.Duration)   {}
func (*estimates) TimelineEnded(reports.TimelineEnd)       {}
func (*estimates) RunEnded()                               {}
func (e *estimates) Advanced(_, _ int, left time.Duration) { e.left = append(e.left, left) }

// runGate records scenarios in virtual time, with room for some further servers.
func runGate(t *testing.T, places int, observer engine.Observer, scenarios ...timeline) (log *reports.Log) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		plan, err := engine.NewPlan([]suite{alone(scenarios...)}, engine.Options{Waits: true, Destructive: true, TimePerCase: time.Second})
		g.Expect(err).NotTo(HaveOccurred())

		env := &starter{places: make(chan struct{}, places)}
		log, err = engine.Run(t.Context(), engine.Session[string]{Plan: plan, Environment: env, Observer: observer})
		g.Expect(err).NotTo(HaveOccurred())
	})
	return log
}

func needing(need engine.Need, t timeline) timeline {
	t.Need = need
	return t
}

func onServer(name string, t timeline) timeline {
	t.Server = &engine.Server{Name: name}
	return t
}

func TestScenariosStartWhenTheyHaveWhatTheyNeed(t *testing.T) {
	timed := lasting("a.timed", 40*time.Second)
	quiet := of(engine.Quiet, lasting("a.quiet", 5*time.Second))
	load := needing(engine.NeedsCPU, lasting("a.load", 100*time.Second))
	exclusive := of(engine.Exclusive, lasting("a.switch", 20*time.Second))
	exclusive.Repeatable = true
	slow := lasting("a.slow", 200*time.Second)
	slow.Group = "slow"
	waiting := needing(engine.NeedsTime, slow)
	spread := []timeline{timed, quiet, waiting, onServer("x", load), onServer("y", exclusive)}

	type starts = map[string]int
	for name, test := range map[string]struct {
		places    int
		scenarios []timeline
		want      starts
	}{
		"one server": {
			1, []timeline{timed, quiet, waiting, load, exclusive}, starts{"a.timed": 0, "a.slow": 0, "a.quiet": 40, "a.load": 45, "a.switch": 200},
		},
		"further servers":              {2, spread, starts{"a.timed": 0, "a.slow": 0, "a.quiet": 40, "a.load": 50, "a.switch": 55}},
		"little memory":                {1, spread, starts{"a.timed": 0, "a.slow": 0, "a.quiet": 40, "a.load": 50, "a.switch": 155}},
		"an idle first server":         {1, []timeline{onServer("x", load)}, starts{"a.load": 0}},
		"a slow group that needs more": {1, []timeline{timed, slow}, starts{"a.timed": 0}},
	} {
		found := starts{}
		for _, end := range runGate(t, test.places, nil, test.scenarios...).Ends {
			found[end.Timeline] = int(end.Started.Seconds())
		}
		NewWithT(t).Expect(found).To(Equal(test.want), name)
	}
}

func TestAFurtherServerThatFailsPassesNothing(t *testing.T) {
	for server, want := range map[string]reports.Verdict{"healthy": reports.Pass, "broken": reports.Untestable, "lost": reports.NotRun} {
		log := runGate(t, 1, nil, lasting("a.first", time.Second), onServer(server, lasting("a.further", time.Minute)))

		NewWithT(t).Expect(result(log, "rule.a.further.v1").Verdict).To(Equal(want), server)
		NewWithT(t).Expect(log.Stop != nil).To(Equal(server == "lost"), server)
	}
}

func TestTheSecondRecordingOfAWaitCountsOnlyAfterAStall(t *testing.T) {
	for answer, want := range map[time.Duration]reports.Verdict{time.Millisecond: reports.Fail, time.Second: reports.Pass} {
		var recordings atomic.Int32
		waiting := needing(engine.NeedsTime, lasting("a.wait", 200*time.Second))
		waiting.Repeatable = true
		waiting.Run = func(_ context.Context, _ string, rec *engine.Recorder) error {
			if recordings.Add(1) == 1 {
				rec.Record(reports.KindRequest, "read", time.Now(), time.Now().Add(answer), nil)
			} else {
				rec.Mark("end")
			}
			time.Sleep(waiting.Duration)
			return nil
		}

		log := runGate(t, 1, nil, waiting)

		NewWithT(t).Expect(log.Results[0].Verdict).To(Equal(want))
		NewWithT(t).Expect(log.End.Lasted).To(Equal(215 * time.Second))
	}
}

func TestTheEstimateFollowsThePace(t *testing.T) {
	for _, pace := range []time.Duration{time.Second / 2, 3 * time.Second} {
		const cases = 100
		load := needing(engine.NeedsCPU, lasting("a.load", time.Second))
		load.Waiting = time.Hour
		load.Cases = func() int { return cases }
		load.Run = func(_ context.Context, _ string, rec *engine.Recorder) error {
			for range cases {
				time.Sleep(pace)
				rec.CountCase()
			}
			return nil
		}

		var e estimates
		log := runGate(t, 1, &e, lasting("a.timed", 5*time.Second), onServer("x", load)) // the server of the load starts for 5 s after that

		half := log.End.Lasted / 2
		NewWithT(t).Expect(log.Plan.Lasts).To(Equal(105 * time.Second))
		NewWithT(t).Expect(e.left[half/time.Second]).To(BeNumerically("~", half, half*4/10))
	}
}

func TestAScenarioThatTheLoadSpoilsTwiceIsRecordedAfterIt(t *testing.T) {
	for _, want := range []reports.Verdict{reports.Pass, reports.Fail} {
		var isQuiet atomic.Bool
		load := needing(engine.NeedsCPU, lasting("a.load", time.Minute))
		load.Run = func(context.Context, string, *engine.Recorder) error {
			time.Sleep(load.Duration)
			isQuiet.Store(true)
			return nil
		}

		timed := lasting("a.timed", 2*time.Second)
		timed.Repeatable = true
		timed.Run = func(_ context.Context, _ string, rec *engine.Recorder) error {
			if !isQuiet.Load() {
				rec.Record(reports.KindRequest, "read", time.Now(), time.Now().Add(time.Second), nil)
			} else if want == reports.Pass {
				rec.Mark("end")
			}
			time.Sleep(timed.Duration)
			return nil
		}

		log := runGate(t, 1, nil, timed, onServer("x", load))

		NewWithT(t).Expect(result(log, "rule.a.timed.v1").Verdict).To(Equal(want))
		NewWithT(t).Expect(log.Ends).To(ContainElement(HaveField("Timeline", "a.timed#3")))
	}
}

func TestTheEstimateIncludesSlowRepetitions(t *testing.T) {
	load := needing(engine.NeedsCPU, lasting("a.load", time.Second))
	load.Waiting = time.Hour
	load.Cases = func() int { return 1000 }
	load.Run = func(_ context.Context, _ string, rec *engine.Recorder) error {
		send := func(cases int, pace time.Duration) {
			for range cases {
				time.Sleep(pace)
				rec.CountCase()
			}
		}

		send(1000, 100*time.Millisecond)
		rec.ExpectCases(600)
		send(600, 2*time.Second)
		return nil
	}

	var e estimates
	log := runGate(t, 1, &e, load)

	half := log.End.Lasted / 2
	NewWithT(t).Expect(e.left[half/time.Second]).To(BeNumerically("~", half, half/4))
}

func TestAServerThatDoesNotStartIsReportedAtOnce(t *testing.T) {
	load := onServer("broken", lasting("a.load", time.Second))
	load.Cases = func() int { return 700 }

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		plan, err := engine.NewPlan([]suite{alone(lasting("a.first", time.Minute), load)}, engine.Options{})
		g.Expect(err).To(Succeed())

		var out strings.Builder
		env := &starter{places: make(chan struct{}, 1)}
		_, err = engine.Run(t.Context(), engine.Session[string]{Plan: plan, Environment: env, Observer: reports.NewProgress(&out, false)})

		g.Expect(err).To(Succeed())
		g.Expect(out.String()).To(ContainSubstring(" 5s  warning: a server has not started, so 1 scenario with 700 cases cannot run: it does not start"))
	})
}

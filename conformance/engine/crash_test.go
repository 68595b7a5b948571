package engine_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// fragile is a target that scenarios can crash. It is its own environment.
type fragile struct {
	world
	// panicked is the message of the crash, or nil while the target runs.
	panicked atomic.Pointer[string]
	// isSwitched is a setting that outlasts a restart.
	isSwitched atomic.Bool
	// places limits the further targets. Without it, there are none.
	places chan struct{}
}

func (f *fragile) Lease(context.Context, string, engine.Class) (*fragile, func(), error) {
	return f, nil, nil
}

func (f *fragile) Alive(context.Context) error {
	if message := f.panicked.Load(); message != nil {
		return errors.New(*message)
	}
	return nil
}

func (f *fragile) restart(context.Context) error {
	time.Sleep(5 * time.Second)
	f.panicked.Store(nil)
	return nil
}

func (f *fragile) WithServer(ctx context.Context, _ engine.Server, use func(context.Context, engine.Environment[*fragile])) error {
	if f.places == nil {
		return engine.Untestable("use --dist")
	}

	f.places <- struct{}{}
	defer func() { <-f.places }()

	time.Sleep(5 * time.Second)
	use(ctx, &fragile{})
	return nil
}

// behaviour describes a scenario on a fragile target. It sends a request in each second, and ends at the first lost request.
type behaviour struct {
	id, server string
	class      engine.Class
	need       engine.Need
	seconds    int
	// crashes is how many of its recordings crash the target, in their last second. byRequest makes that request get no answer.
	crashes   int
	byRequest bool
	// isWrong makes its check fail on a healthy target.
	isWrong bool
}

const always = 1000

func (b behaviour) scenario() engine.Scenario[*fragile] {
	var recordings atomic.Int32
	run := func(ctx context.Context, f *fragile, rec *engine.Recorder) error {
		crashes := int(recordings.Add(1)) <= b.crashes
		if f.isSwitched.Load() {
			return nil
		}
		if b.class.ChangesWholeTarget() {
			f.isSwitched.Store(true)
		}

		for second := 1; second <= b.seconds && ctx.Err() == nil; second++ {
			time.Sleep(time.Second)

			isCrash := crashes && second == b.seconds
			if isCrash {
				f.panicked.CompareAndSwap(nil, new("panic: "+b.id))
			}

			if f.Alive(ctx) != nil && (!isCrash || b.byRequest) {
				rec.Record(reports.KindRequest, "read", time.Now(), time.Now(), map[string]string{"Err": "connection reset"})
			}
			if f.Alive(ctx) != nil {
				return nil
			}
		}

		f.isSwitched.Store(false)
		if !b.isWrong && ctx.Err() == nil {
			rec.Mark("end")
		}
		return nil
	}

	t := engine.Scenario[*fragile]{ID: b.id, Class: b.class, Need: b.need, Duration: time.Duration(b.seconds) * time.Second, Repeatable: true, Run: run}
	if b.server != "" {
		t.Server = &engine.Server{Name: b.server}
	}
	return t
}

// healthy returns shared scenarios of up to 40 s.
func healthy(count int) (all []behaviour) {
	for i := range count {
		all = append(all, behaviour{id: fmt.Sprint("a.healthy-", i), class: engine.Shared, seconds: 1 + i%40})
	}
	return all
}

// fragileRun describes a run on a fragile target.
type fragileRun struct {
	scenarios []behaviour
	// places is the room for further targets.
	places  int
	options engine.Options
	change  func(*engine.Session[*fragile])
	// interruptAfter is 0 for a run without an interruption.
	interruptAfter time.Duration
}

func (r fragileRun) suite() engine.Suite[*fragile] {
	s := engine.Suite[*fragile]{Area: "a"}
	for _, b := range r.scenarios {
		s.Scenarios = append(s.Scenarios, b.scenario())
		s.Checks = append(s.Checks, ends(b.id, b.id))
	}
	return s
}

func (r fragileRun) run(t *testing.T) (log *reports.Log) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		r.options.Destructive = true
		plan, err := engine.NewPlan([]engine.Suite[*fragile]{r.suite()}, r.options)
		g.Expect(err).NotTo(HaveOccurred())

		first := &fragile{}
		if r.places > 0 {
			first.places = make(chan struct{}, r.places)
		}

		session := engine.Session[*fragile]{Plan: plan, Environment: first, RestartAfterCrash: first.restart}
		if r.change != nil {
			r.change(&session)
		}

		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		if r.interruptAfter > 0 {
			time.AfterFunc(r.interruptAfter, cancel)
		}

		log, err = engine.Run(ctx, session)
		g.Expect(err).NotTo(HaveOccurred())
	})
	return log
}

func verdictOf(log *reports.Log, scenario string) reports.Verdict {
	return result(log, "rule."+scenario+".v1").Verdict
}

func restartsStatement(log *reports.Log) reports.Statement {
	return log.Statements[slices.IndexFunc(log.Statements, func(s reports.Statement) bool { return s.Topic == reports.TopicRestarts })]
}

// randomBehaviours returns scenarios of all stages on three targets. One crashes its target each time, and another only once.
func randomBehaviours(random *rand.Rand) []behaviour {
	kinds := []behaviour{
		{class: engine.Shared}, {class: engine.Shared}, {class: engine.Shared}, {class: engine.Quiet}, {class: engine.Exclusive}, {class: engine.Destructive},
		{class: engine.Shared, need: engine.NeedsTime}, {class: engine.Shared, need: engine.NeedsCPU},
	}

	all := make([]behaviour, 30)
	for i := range all {
		b := kinds[random.IntN(len(kinds))]
		b.id = fmt.Sprint("a.number-", i)
		b.server = []string{"", "", "one", "two"}[random.IntN(4)]
		b.seconds = 1 + random.IntN(12)
		b.byRequest = random.IntN(2) == 0
		b.isWrong = random.IntN(5) == 0
		all[i] = b
	}

	all[0].crashes = always
	all[1].crashes = 1
	return all
}

func TestCrashesChangeNoVerdictOfOtherScenarios(t *testing.T) {
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := fragileRun{scenarios: randomBehaviours(random), places: 1 + random.IntN(2), options: engine.Options{Waits: seed%2 == 0}}
		if seed%3 == 0 {
			r.change = func(s *engine.Session[*fragile]) {
				s.Confirm = func(*reports.Log) { t.Error("expected no repetition that could clear a crash") }
			}
		}

		log := r.run(t)

		for _, b := range r.scenarios {
			expected := reports.Pass
			if b.crashes == always {
				expected = reports.NotRun
			} else if b.isWrong {
				expected = reports.Fail
			}

			if found := verdictOf(log, b.id); found != expected {
				t.Errorf("seed %d, %+v: expected %s, found %s; %q", seed, b, expected, found, restartsStatement(log).Details)
			}
		}
		if log.End.Exit != reports.ExitTarget {
			t.Errorf("seed %d: expected exit code %d, found %d", seed, reports.ExitTarget, log.End.Exit)
		}
	}
}

func TestOneRunNamesSeveralCrashesWithTheirScenarios(t *testing.T) {
	g := NewWithT(t)
	log := fragileRun{scenarios: append(healthy(100),
		behaviour{id: "a.request", class: engine.Shared, seconds: 3, crashes: always, byRequest: true},
		behaviour{id: "a.timer", class: engine.Shared, seconds: 30, crashes: always},
	)}.run(t)

	g.Expect(log.Stop.Reason).To(MatchRegexp(`: panic: a.request; \d+ scenarios were running: a.request, a.healthy`))
	g.Expect(restartsStatement(log).Text).To(HaveSuffix("Scenarios without another recording: 2."))
	g.Expect(restartsStatement(log).Details).To(ConsistOf(
		MatchRegexp(`^2 of \d+: panic: a.request; it happened again with only one scenario running: a.request$`),
		HaveSuffix("panic: a.timer; it happened again with only one scenario running: a.timer"),
	))
	g.Expect(result(log, "rule.a.timer.v1").Reason).To(HaveSuffix("panic: a.timer; only the scenario a.timer was running"))
	g.Expect(decision.Assemble(log).Summary.Verdicts[reports.Pass]).To(Equal(100))
}

func TestNoExpectationClearsACrash(t *testing.T) {
	g := NewWithT(t)
	log := fragileRun{
		scenarios: []behaviour{{id: "a.once", class: engine.Shared, seconds: 3, crashes: 1}},
		change: func(s *engine.Session[*fragile]) {
			s.Expectations = []reports.Expectation{{Check: "*", MayPass: true, Reason: "known"}}
		},
	}.run(t)

	g.Expect(verdictOf(log, "a.once")).To(Equal(reports.Pass))
	g.Expect(log.Stop.Cause).To(Equal(reports.CauseTargetLost))
	g.Expect(log.End.Exit).To(Equal(reports.ExitTarget))
}

func TestRestartsHaveLimits(t *testing.T) {
	crashing := func(class engine.Class, count, seconds int) (all []behaviour) {
		for i := range count {
			all = append(all, behaviour{id: fmt.Sprint("a.crash-", i), class: class, seconds: seconds, crashes: always})
		}
		return all
	}
	later := behaviour{id: "a.later", class: engine.Destructive, seconds: 1}
	neverStarts := func(s *engine.Session[*fragile]) {
		s.RestartAfterCrash = func(context.Context) error { return errors.New("its data is damaged") }
	}

	for name, test := range map[string]struct {
		fragileRun
		crashes int
		says    string
		later   reports.Verdict
	}{
		"many suspects":       {fragileRun{scenarios: crashing(engine.Shared, 40, 2)}, 15, "got no further recording", reports.Pass},
		"slow suspects":       {fragileRun{scenarios: crashing(engine.Shared, 40, 200)}, 6, "got no further recording", reports.Pass},
		"ever more crashes":   {fragileRun{scenarios: crashing(engine.Exclusive, 40, 2), places: 1}, 20, "after its 20th crash", reports.NotRun},
		"a changed server":    {fragileRun{scenarios: crashing(engine.Exclusive, 1, 2)}, 1, "need a new server: use --dist", reports.NotRun},
		"no second start":     {fragileRun{scenarios: crashing(engine.Shared, 1, 2), change: neverStarts}, 1, "its data is damaged", reports.NotRun},
		"a new server starts": {fragileRun{scenarios: crashing(engine.Shared, 1, 2), change: neverStarts, places: 1}, 2, "its data is damaged", reports.Pass},
		"an interruption":     {fragileRun{scenarios: crashing(engine.Shared, 1, 2), interruptAfter: 8 * time.Second}, 1, "interrupted", reports.NotRun},
		"a budget":            {fragileRun{scenarios: crashing(engine.Shared, 1, 2), options: engine.Options{Budget: 3 * time.Second}}, 1, "budget", reports.NotRun},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			test.scenarios = append(test.scenarios, later)

			log := test.run(t)

			g.Expect(restartsStatement(log).Text).To(HavePrefix(fmt.Sprintf("Crashes and hangs: %d.", test.crashes)))
			g.Expect(restartsStatement(log).Details).To(ContainElement(ContainSubstring(test.says)))
			g.Expect(verdictOf(log, later.id)).To(Equal(test.later))
			g.Expect(decision.Assemble(log).Summary.Verdicts[reports.Fail]).To(BeZero())
			g.Expect(log.End.Exit).To(Equal(reports.ExitTarget))
		})
	}
}

func TestAStoredLogWithCrashesGivesTheSameVerdicts(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	sink, err := reports.CreateLog(dir)
	g.Expect(err).NotTo(HaveOccurred())

	r := fragileRun{
		scenarios: append(healthy(10), behaviour{id: "a.crash", class: engine.Shared, seconds: 3, crashes: always}),
		change:    func(s *engine.Session[*fragile]) { s.Sink = sink },
	}
	log := r.run(t)
	g.Expect(sink.Close()).To(Succeed())

	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	g.Expect(err).NotTo(HaveOccurred())
	defer recording.Close()

	again, err := engine.EvaluateRecording(r.suite().Checks, recording, engine.LatenessPolicy{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(verdicts(again)).To(Equal(verdicts(log)))
	g.Expect(decision.Assemble(again).Summary.Verdicts[reports.Pass]).To(Equal(10))
	g.Expect(again.End.Exit).To(Equal(reports.ExitTarget))
}

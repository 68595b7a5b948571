package compare

import (
	"math"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/decision"
)

func valuesByName(r *result.Run) map[string]Value {
	all := map[string]Value{}
	for _, v := range OfRun(r) {
		all[v.Name] = v
	}
	return all
}

func TestTheFiguresOfAWholeTest(t *testing.T) {
	g := NewWithT(t)
	r := &result.Run{Generator: result.Generator{CPU: 50}, Unanswered: 9, Work: result.Work{result.Pushes: {Requests: 80, Seconds: 1}}}
	r.Load.Rate = 100
	r.Total.Counts = result.Counts{OK: 80, Failed: 10, Dropped: 10}
	r.Total.Sent = 300
	r.Total.Received = 200
	r.Operations = []result.Operation{{Name: "a"}}
	r.Operations[0].Service.Max = 7

	g.Expect(OfRun(r)).To(ConsistOf(
		Value{Name: "Failed requests in %", Value: 20},
		Value{Name: "Connections closed without an answer, in % of the requests", Value: 10},
		Value{Name: "Pushes per request", Optional: true},
		Value{Name: "a: tail latency in ms", Value: 7},
		Value{Name: "Bytes sent and received per request", Value: 500},
		Value{Name: generatorCPU.name, Value: 50, Control: true},
	))

	r.Verdict.Value = result.GeneratorLimit
	g.Expect(valuesByName(r)["Failed requests in %"].Value).To(BeNumerically("~", 100.0/9, 1e-9), "the load generator has dropped the requests")

	g.Expect(OfRun(&result.Run{Capacity: &result.Capacity{Applications: 40}})).To(ConsistOf(Value{Name: capacityName, Value: 40}))
}

func TestWhichVerdictsShowADisturbedTest(t *testing.T) {
	valid := &result.Run{Verdict: result.Verdict{Value: result.Valid}}

	for _, c := range []struct {
		verdict     result.Verdict
		isDisturbed bool
	}{{valid.Verdict, false}, {result.Verdict{Value: result.GeneratorLimit}, true}, {result.Verdict{Value: result.Unstable}, true}} {
		NewWithT(t).Expect(wasDisturbed(valid, &result.Run{Verdict: c.verdict})).To(Equal(c.isDisturbed), "%v", c.verdict)
	}
}

func TestOnlyANewServerThatFellSilentIsComparedInPart(t *testing.T) {
	g := NewWithT(t)

	g.Expect(whyNotComparable(&result.Run{}, &result.Run{Stop: &result.Stop{Cause: result.TargetLost}})).To(BeEmpty())
	g.Expect(whyNotComparable(&result.Run{}, &result.Run{Stop: &result.Stop{}})).To(ConsistOf(HavePrefix("the new result is partial")))
}

func TestWritesThatNoReadCouldCheckAreADoubt(t *testing.T) {
	for writes, doubts := range map[[2]int64]int{{0, 0}: 0, {0, 1}: 1, {1, 1}: 0} {
		run := &result.Run{ReadBack: []result.ReadBack{{Name: "w", Visible: writes[0], Unknown: writes[1]}}}
		NewWithT(t).Expect(doubtsAboutReadBack(run)).To(HaveLen(doubts), "visible and unknown: %v", writes)
	}
}

func TestTheMissingAnswersOfAllTurnsAddUp(t *testing.T) {
	g := NewWithT(t)
	turn := func(dropped, unanswered int64) *result.Run {
		r := &result.Run{Unanswered: unanswered}
		r.Total.Counts = result.Counts{OK: 100, Dropped: dropped}
		return r
	}

	g.Expect(doubtsAboutTurns("first", []*result.Run{turn(0, 0), turn(0, 0)})).To(BeEmpty())
	g.Expect(doubtsAboutTurns("first", []*result.Run{turn(50, 0), turn(0, 0)})).To(ConsistOf(HavePrefix("50 of 250 requests")))
	g.Expect(doubtsAboutTurns("first", []*result.Run{turn(0, 50), turn(0, 0)})).To(HaveLen(1))
}

func TestTheAdvisedDurationCoversAllTurnsOfBothServers(t *testing.T) {
	turns := slices.Repeat([]*result.Run{{Load: result.Load{Duration: 5}}}, 3)
	withoutInterval := figureWithoutInterval(1, 1)
	withoutInterval.allowedChange = 0.05

	NewWithT(t).Expect(trial{design: paired, after: turns}.advisedDuration(withoutInterval)).To(Equal(2 * time.Minute))
}

func TestTheLimitOfASlowerStart(t *testing.T) {
	before := []time.Duration{8 * time.Second, 10 * time.Second}

	for fastest, outcome := range map[time.Duration]Outcome{20 * time.Second: Unresolved, 21 * time.Second: Worse} {
		level := Rules{}.Start(before, []time.Duration{time.Minute, fastest})
		NewWithT(t).Expect(Comparison{}.WithLevel(level).Outcome()).To(Equal(outcome), "%s", fastest)
	}
	NewWithT(t).Expect(Level{New: 1}.Exceeds()).To(BeFalse(), "without a limit")
}

func TestAHigherToleranceRaisesTheLimitsOfMemoryAndStalls(t *testing.T) {
	g := NewWithT(t)
	tolerant := trial{maxRegression: 9, before: testWith(times(8, 100)...), after: testWith(times(8, 1000)...)}

	g.Expect(outcomeOf(tolerant.compareMemory(definition{value: interval.serverMemoryMiB}))).To(Equal(Unresolved))
	g.Expect(outcomeOf(tolerant.compareStalls(longestStall))).To(Equal(Unresolved))
}

func TestTheStallsOfAnOperationCountOnlyWhereOthersHideThem(t *testing.T) {
	// The operation usually takes 10 ms.
	testOf := func(longestMs, lastMs float64) []*result.Run {
		runs := testWith(times(20, longestMs)...)
		runs[0].Operations = []result.Operation{{Name: "a"}}
		for i := range runs[0].Seconds {
			runs[0].Seconds[i].Operations = []result.Counts{{OK: 1}}
			runs[0].Seconds[i].Percentiles = []result.Percentiles{{Tail: 10}}
		}

		runs[0].Seconds[20].Percentiles[0].Tail = lastMs
		return runs
	}

	for _, c := range []struct {
		longestMs, lastMs float64
		outcome           Outcome
	}{{1000, 900, Worse}, {1000, 20, ""}, {61, 900, Worse}, {59, 900, ""}} {
		stalled := trial{before: testOf(c.longestMs, 10), after: testOf(c.longestMs, c.lastMs)}
		found := outcomeOf(stalled.compareOperationStalls(definition{operation: "a", value: interval.operationTailMs}))

		NewWithT(t).Expect(found).To(Equal(c.outcome), "%+v", c)
	}
}

func TestAnAcceptedLossOfThroughputIsALongerTimeBetweenAnswers(t *testing.T) {
	strict := trial{minChange: 0.05, accepted: []decision.Regression{{Figures: []string{"*"}, Limit: 0.75}}}

	for k, limit := range map[kind]float64{throughput: 3, median: 0.75, failures: 0.05, control: 0.05, traffic: 0.05} {
		lenient, _ := strict.withAcceptance(definition{name: "a", kind: k})
		NewWithT(t).Expect(lenient.minChange).To(Equal(limit), "%s", k)
	}
}

func TestWhichFiguresLetATestEndEarly(t *testing.T) {
	g := NewWithT(t)

	g.Expect(Figure{Verdict: Worse, P: earlySignificanceLevel / 2}.isWorseWithMargin()).To(BeTrue())
	g.Expect(Figure{Verdict: Worse, P: earlySignificanceLevel * 2}.isWorseWithMargin()).To(BeFalse())
	g.Expect(Figure{Verdict: Better}.isWorseWithMargin()).To(BeFalse())
}

func TestAPassNamesTheLeastCertainFigureOfEachKind(t *testing.T) {
	none := math.Inf(1)
	c := Comparison{maxRegression: 0.05, latencyResolutionMs: 0.1, Figures: []Figure{
		{Name: "shown", kind: traffic},
		{Name: "all", kind: median, main: true, Verdict: Same, High: 0.2},
		{Name: "a", kind: tail, Verdict: Unresolved, High: 0.1, ofOneOperation: true},
		{Name: "b", kind: tail, Verdict: Unresolved, High: 0.3},
		{Name: "c", kind: tail, Verdict: Unresolved, High: 0.2},
		{Name: "d", kind: stalls, Verdict: Unresolved, High: none, detectionLimit: 500},
		{Name: "e", kind: stalls, Verdict: Unresolved, High: none, detectionLimit: 600},
		{Name: "f", kind: memory, Verdict: Same, High: 0.9},
	}}

	NewWithT(t).Expect(c.Reasons()).To(HaveExactElements(
		HaveSuffix("for: median latency (only above 0.1 ms)"), "could have gone unseen: b: up to +30.0 %", "could have gone unseen: e: up to 600",
		HavePrefix("not compared: latencies of single operations")))
}

func TestAPassOfASearchNamesTheLargestFleetOfTheOldServer(t *testing.T) {
	for upTo, ending := range map[int]string{0: "is ruled out", 40: "is ruled out only for fleets of up to 40 applications: the old server got no larger fleet"} {
		NewWithT(t).Expect(Comparison{capacityUpTo: upTo}.describeCapacityPass()).To(ConsistOf(HaveSuffix(ending)))
	}
}

func TestALineIsFittedOnlyToAFigureThatRisesWithTheMachine(t *testing.T) {
	x := []float64{0, 1, 2, 3, 4, 5, 6, 7, 8}

	for name, c := range map[string]struct {
		y       []float64
		isKnown bool
	}{
		"rising":          {x, true},
		"a missing slice": {[]float64{math.Inf(-1), 1, 2, 3, 4, 5, 6, 7, 8}, true},
		"falling":         {[]float64{8, 7, 6, 5, 4, 3, 2, 1, 0}, false},
		"mostly noise":    {[]float64{0, 9, 0, 9, 0, 9, 0, 9, 9}, false},
	} {
		_, isKnown := commonSlope(newScatter(x, c.y))
		NewWithT(t).Expect(isKnown).To(Equal(c.isKnown), name)
	}
}

func TestAMeanHasAnIntervalFromFourValues(t *testing.T) {
	g := NewWithT(t)
	three := trimmedMean([]float64{1, 2, 3})
	four := trimmedMean([]float64{1, 2, 3, 4})

	g.Expect(four.hasInterval()).To(BeTrue())
	g.Expect(four.minus(three).degreesOfFreedom).To(BeZero())
	g.Expect(formatRange(three)).To(Equal("∞"))
	g.Expect(formatRange(estimate{variance: 0.0025, degreesOfFreedom: 1000})).To(Equal("10%"))
}

func TestWhichClearChangesAreNamedAsTolerated(t *testing.T) {
	named := Figure{kind: median, Verdict: Same, Old: 100, New: 104, Low: 0.03, High: 0.05, noiseFactor: 1.02}

	for name, c := range map[string]struct {
		edit        func(*Figure)
		isTolerated bool
	}{
		"a clear change":        {func(*Figure) {}, true},
		"an unresolved detail":  {func(f *Figure) { f.Verdict = Unresolved }, true},
		"a worse figure":        {func(f *Figure) { f.Verdict = Worse }, false},
		"more than is allowed":  {func(f *Figure) { f.New = 111 }, false},
		"no interval":           {func(f *Figure) { f.High = math.Inf(1) }, false},
		"a rule without noise":  {func(f *Figure) { f.noiseFactor = 0 }, false},
		"within the noise":      {func(f *Figure) { f.noiseFactor = 1.1 }, false},
		"caused by the machine": {func(f *Figure) { f.logChangeOnEqualMachine = &estimate{variance: 1e-6, degreesOfFreedom: 9} }, false},
	} {
		f := named
		c.edit(&f)

		NewWithT(t).Expect(trial{design: paired, maxRegression: 0.1}.isToleratedChange(f)).To(Equal(c.isTolerated), name)
	}
}

// doing returns a test of 100 requests in a second, with some pushes and some work of another kind for each request.
func doing(k result.WorkKind, work, pushes float64) []*result.Run {
	amount := func(perRequest float64) result.Amount {
		return result.Amount{Total: 100 * perRequest, Requests: 100, Seconds: 1}
	}
	return []*result.Run{{Work: result.Work{result.Pushes: amount(pushes), k: amount(work)}}}
}

func TestTheNoiseOfWork(t *testing.T) {
	// Timers explain 0.02 pushes for each request.
	for name, c := range map[string]struct {
		kind        result.WorkKind
		newPushes   float64
		isDisturbed bool
		factor      float64
	}{
		"equal pushes":            {result.SentBytes, 0.98, false, 1.05},
		"a disturbed test":        {result.SentBytes, 0.98, true, 1.1},
		"sent pushes":             {result.SentBytes, 1.08, false, 1.05 * 1.1},
		"logged pushes":           {result.LogBytes, 1.08, false, 1.15 * 1.1},
		"allocated pushes":        {result.AllocatedBytes, 1.08, false, 1.25 * 1.1},
		"more than pushes differ": {result.SentBytes, 9, false, 1.05 * 1.3},
		"work without pushes":     {result.Statements, 1.08, false, 1.1},
	} {
		tests := trial{before: doing(c.kind, 1, 0.98), after: doing(c.kind, 1, c.newPushes), disturbed: c.isDisturbed}
		before, after := tests.amountsOf(c.kind)

		NewWithT(t).Expect(tests.workNoiseFactor(c.kind, before, after)).To(BeNumerically("~", c.factor, 1e-9), name)
	}
}

func TestTheIntervalAndTheNoiseOfAFigureOfWork(t *testing.T) {
	g := NewWithT(t)
	tests := trial{maxRegression: 0.05, minChange: 0.05, before: doing(result.SentBytes, 1000, 0), after: doing(result.SentBytes, 1200, 0)}
	tests.after[0].Work[result.SentBytes] = result.Amount{Total: 120_000, Requests: 100, Seconds: 1, Uncertainty: 6000}

	// The standard error is 60 bytes. The noise is 5 %, 16 bytes for each request, and 1024 bytes for each second.
	f, _ := tests.compareWork(definition{work: result.SentBytes})
	g.Expect(f.Low).To(BeNumerically("~", 0.2-1.97*0.06, 1e-9))
	g.Expect(f.High).To(BeNumerically("~", 0.2+1.97*0.06, 1e-9))
	g.Expect(f.noiseFactor).To(BeNumerically("~", 1.07624, 1e-9))
	g.Expect(f.P).To(BeNumerically("~", 0.0197*float64(len(workLimits)), 0.005))
	g.Expect(f).To(HaveField("Verdict", Unresolved))
	g.Expect(f.probablyWorse).To(BeTrue())
	g.Expect(f.stillGrowing).To(BeTrue())
}

package compare

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// The tables in this file have a row on each side of a limit. Their results have no noise.

// suspected stands for a figure that is not worse, but keeps a server from passing.
const suspected Outcome = "suspected"

func outcomeOf(f Figure, known bool) Outcome {
	switch {
	case !known:
		return ""
	case f.preventsPass():
		return suspected
	}

	return f.Verdict
}

func times(count int, value float64) []float64 { return slices.Repeat([]float64{value}, count) }

// testWith returns a test in which each value is the memory in MiB, and the longest request in ms, of a second after the warm-up.
func testWith(values ...float64) []*result.Run {
	r := &result.Run{Seconds: make([]result.Second, warmUpSeconds)}
	for _, v := range values {
		r.Seconds = append(r.Seconds, result.Second{ServerMemory: int64(v) << 20, Service: result.Latency{Max: v}})
	}

	return []*result.Run{r}
}

func TestLimitsOfMemory(t *testing.T) {
	quarters := func(a, b, c, d float64) []float64 { return []float64{a, a, b, b, c, c, d, d} }
	flat := times(8, 100)
	for name, c := range map[string]struct {
		old, now         []float64
		isOwn, isGrowing bool
		outcome          Outcome
	}{
		"not measured":          {flat, nil, true, false, ""},
		"at the limit":          {flat, times(8, 182), true, false, Unresolved},
		"above the limit":       {flat, times(8, 183), true, false, Worse},
		"an older server":       {flat, times(8, 183), false, false, suspected},
		"a peak":                {flat, quarters(100, 500, 100, 100), true, false, Unresolved},
		"a leak":                {flat, quarters(100, 104, 112, 121), true, true, Worse},
		"too little growth":     {flat, quarters(100, 105, 112, 121), true, true, Unresolved},
		"hardly any growth":     {flat, quarters(100, 100, 102, 104), true, false, Unresolved},
		"too low an end":        {flat, quarters(100, 100, 110, 120), true, true, Unresolved},
		"one early step":        {flat, quarters(100, 100, 130, 140), true, false, Unresolved},
		"one late step":         {flat, quarters(100, 100, 110, 140), true, false, Unresolved},
		"both servers grow":     {quarters(90, 90, 95, 100), quarters(100, 100, 115, 130), true, false, Unresolved},
		"both signs at any age": {flat, quarters(100, 100, 150, 200), false, true, Worse},
	} {
		tested := trial{before: testWith(c.old...), after: testWith(c.now...)}
		tested.after[0].Target.Own = c.isOwn

		f, known := tested.compareFigure(definition{kind: memory, value: interval.serverMemoryMiB})

		if outcomeOf(f, known) != c.outcome || f.stillGrowing != c.isGrowing {
			t.Errorf("%s: expected %q, found %+v", name, c.outcome, f)
		}
	}
}

func TestLimitsOfStalls(t *testing.T) {
	for _, c := range []struct {
		count      int
		ms, waitMs float64
		disturbed  bool
		outcome    Outcome
	}{
		{20, 0, 0, false, ""},
		{1, 530, 0, false, Unresolved}, {1, 531, 0, false, Worse}, {1, 560, 20, false, suspected},
		{8, 40, 0, false, Unresolved}, {8, 41, 0, false, Worse}, {8, 70, 20, false, Unresolved}, {8, 41, 0, true, suspected},
		{2, 41, 0, false, Unresolved}, {3, 41, 0, false, suspected}, {7, 41, 0, false, suspected},
	} {
		now := slices.Concat(times(c.count, c.ms), times(20-c.count, 10))
		tested := trial{before: testWith(times(20, 10)...), after: testWith(now...), disturbed: c.disturbed}
		tested.after[0].Generator.Lateness.Max = c.waitMs

		if found := outcomeOf(tested.compareFigure(longestStall)); found != c.outcome {
			t.Errorf("%+v: found %q", c, found)
		}
	}
}

func TestLimitsOfBadEvents(t *testing.T) {
	writes := func(lost int64) []*result.Run {
		return []*result.Run{{ReadBack: []result.ReadBack{{Name: "w", Visible: 10_000 - lost, Lost: lost}}}}
	}

	for _, c := range []struct {
		old, now int64
		outcome  Outcome
	}{{0, 0, ""}, {0, 1, Unresolved}, {100, 100, Unresolved}, {100, 110, Unresolved}, {100, 200, suspected}, {100, 201, Worse}, {201, 100, Better}} {
		tested := trial{before: writes(c.old), after: writes(c.now), testedFigures: 1}
		if found := outcomeOf(tested.compareFigure(lateWrites("w"))); found != c.outcome {
			t.Errorf("%+v: found %q", c, found)
		}
	}

	withoutReadBack := trial{before: testWith(), after: writes(1), testedFigures: 1}
	if found := outcomeOf(withoutReadBack.compareFigure(lostWrites("w"))); found != Worse && found != suspected {
		t.Errorf("expected that one lost write does not pass, found %q", found)
	}
}

func TestLimitsOfCapacities(t *testing.T) {
	search := func(sizes [2]int) *result.Run {
		found := &result.Capacity{FleetVersion: 2, Applications: sizes[0], BrokenAt: sizes[1]}
		return &result.Run{Capacity: found, Verdict: result.Verdict{Value: result.Valid}}
	}

	for _, c := range []struct {
		// Each side has the size that has held, and the size that has broken.
		old, now          [2]int
		outcome, inSeries Outcome
		says              string
	}{
		{[2]int{100, 110}, [2]int{100, 110}, Same, Same, "more than 25 %"},
		{[2]int{100, 110}, [2]int{70, 75}, Worse, Worse, "from 100 to 70"},
		{[2]int{100, 110}, [2]int{70, 100}, Same, Worse, "more than 37 %"},
		{[2]int{100, 110}, [2]int{68, 101}, Unresolved, Same, "a loss of 25 % is neither"},
		{[2]int{100, 110}, [2]int{70, 0}, Unresolved, Worse, "neither"},
		{[2]int{100, 200}, [2]int{149, 160}, Unresolved, Same, "neither"},
		{[2]int{100, 200}, [2]int{150, 160}, Same, Same, "ruled out"},
		{[2]int{100, 120}, [2]int{120, 130}, Same, Better, "ruled out"},
		{[2]int{100, 120}, [2]int{160, 170}, Better, Better, "from 100 to 160"},
		{[2]int{100, 0}, [2]int{100, 0}, Same, Same, "up to 100 applications"},
	} {
		found := ResultsWithin(search(c.old), search(c.now), 0.25)
		inSeries := Series([]*result.Run{search(c.old)}, []*result.Run{search(c.now)}).Outcome()

		if found.Outcome() != c.outcome || inSeries != c.inSeries || !strings.Contains(found.Reasons()[0], c.says) {
			t.Errorf("%+v: found %s, %s in a series, and %q", c, found.Outcome(), inSeries, found.Reasons())
		}
	}
}

// TestFormulas has values that follow from the definitions, or from tables of the distributions.
func TestFormulas(t *testing.T) {
	trimmed := trimmedMean([]float64{-50, 2, 4, 6, 90})
	welch := estimate{5, 2, 4}.minus(estimate{3, 3, 9})
	slope, _ := commonSlope(scatter{x: []float64{0, 0, 0, 0, 8, 8, 8, 8}, y: []float64{0, 2, 0, 2, 4, 6, 4, 6}})
	doubled := Figure{Old: 3}.withLogChange(estimate{math.Ln2, 0.01, 10})
	old := amounts{{Total: 300, Requests: 50, Seconds: 5, Uncertainty: 100}}
	calm := trial{before: testWith(), after: testWith()}
	busy := trial{before: testWith(), after: testWith()}
	busy.after[0].Generator.OthersShare = 0.4
	busy.after[0].Generator.Lateness = result.Latency{Mean: 0.1, P99: 0.3}
	busy.after[0].Load.Duration = 11
	drifting := slices.Concat(times(4, math.Log(32)), times(4, math.Ln2))

	for name, c := range map[string]struct{ found, expected float64 }{
		"trimmed mean":                      {trimmed.mean, 4},
		"its variance":                      {trimmed.variance, 16.0 / 6},
		"its margin":                        {trimmed.marginOfError(), 4.31 * math.Sqrt(16.0/6)},
		"Welch's degrees of freedom":        {welch.degreesOfFreedom, 12.5},
		"t-test":                            {estimate{-5.456, 4, 10}.pValueBeyond(1), 0.025},
		"G-test":                            {pValueOfProportions(proportion{10, 100}, proportion{20, 100}), 0.02293},
		"Bonferroni correction":             {trial{testedFigures: 3, scenarios: 2}.corrected(0.01), 0.06},
		"bound of a count":                  {upperBoundPercent(proportion{9, 200}), 9.5},
		"slope":                             {slope.mean, 0.5},
		"variance of the slope":             {slope.variance, 8.0 / 6 / 128},
		"lower end of a change":             {1 + doubled.Low, 2 / math.Exp(0.223)},
		"upper end of a change":             {1 + doubled.High, 2 * math.Exp(0.223)},
		"allowed change of a short latency": {calm.allowedChange(tail, 0.5), 0.2},
		"noise of a median":                 {busy.noiseFactor(median, 2, nil), 1.25*1.2 + 0.4/2},
		"noise of a short tail":             {busy.noiseFactor(tail, 2, nil), 3*1.2 + 1.0/2},
		"noise of a long tail":              {calm.noiseFactor(tail, 10, nil), 2.01},
		"noise of CPU time":                 {calm.noiseFactor(cpu, 10, times(8, 1)), 1.35},
		"noise in a set":                    {trial{design: paired, scenarios: 1}.noiseFactor(cpu, 2, nil), 1.05},
		"noise after a cold start":          {trial{design: paired}.noiseFactor(cpu, 2, drifting), 2 * 1.1},
		"certain part of a drift":           {calm.driftFactor(estimate{mean: 2, variance: 0.25}, estimate{}), math.E},
		"stalls beyond the old stalls":      {countExtraStalls([]float64{9, 1, 1, 1, 1}, times(5, 9), 5), 2},
		"background work":                   {workLimit{perRequest: 1, perSecond: 10, burst: 100}.background(old[0], true), 4},
		"usual burst":                       {workLimit{burst: 100}.usualBurst(old), 6},
		"variance of work":                  {old.asWhole().variance, 4},
		"noise of work at half the rate":    {calm.workNoiseFactor(result.Rows, old, amounts{{Requests: 25}}), 2.5},
		"length that narrows an interval":   {neededLengthFactor(Figure{Old: 1, New: 2, allowedChange: 3, High: 15}), 9},
		"advised seconds":                   {busy.advisedDuration(figureWithoutInterval(1, 1)).Seconds(), 50},
	} {
		if isNear := math.Abs(c.found/c.expected-1) < 0.001; !isNear {
			t.Errorf("%s: expected %g, found %g", name, c.expected, c.found)
		}
	}
}

func TestAdviceForAnUnresolvedFigure(t *testing.T) {
	for _, c := range []struct {
		trial  trial
		figure Figure
		says   string
	}{
		{trial{}, Figure{kind: memory}, "differ in age"},
		{trial{}, Figure{kind: work}, "more work"},
		{trial{disturbed: true}, Figure{Low: 0.1}, "disturbed"},
		{trial{disturbed: true}, Figure{kind: cpu, Old: 2, New: 2}, "test both"},
		{trial{}, Figure{Low: 0.1, Old: 2, New: 5}, "bench pair"},
		{trial{}, Figure{Low: 0.1, Old: 2, New: 6}, "test both"},
		{trial{design: paired, scenarios: 1}, Figure{Low: 0.1, Old: 2, New: 5}, "slower"},
		{trial{design: paired, scenarios: 1}, Figure{}, setAdvice},
	} {
		c.trial.after = testWith()
		if text, lacksTime := c.trial.advice(c.figure); !strings.Contains(text, c.says) || lacksTime != (c.says == setAdvice) {
			t.Errorf("expected %q, found %q and %t", c.says, text, lacksTime)
		}
	}
}

func TestWhichUncertainChangesPreventAPass(t *testing.T) {
	for _, c := range []struct {
		kind             kind
		factor, variance float64
		prevents         bool
	}{
		{median, 1.04, 1e-6, false}, {median, 1.2, 1e-6, true}, {tail, 1.2, 1e-6, false},
		{tail, 2.1, 1e-6, true}, {median, 6, 9, false}, {median, 6.1, 9, true},
	} {
		const noiseFactor = 2

		f := Figure{Old: 2, New: 2 * c.factor, allowedChange: 0.05}
		found := trial{testedFigures: 1}.isProbablyWorse(c.kind, f, estimate{math.Log(c.factor), c.variance, 10}, noiseFactor)

		if found != c.prevents {
			t.Errorf("%+v: found %t", c, found)
		}
	}
}

func TestLimitsOfRatios(t *testing.T) {
	for ratio, outcome := range map[Ratio]Outcome{
		{Low: 1.01, Median: 1.03, High: 2}: Worse, {Low: 1, Median: 1.03, High: 2}: Same, {Low: 1.01, Median: 1.02, High: 2}: Same,
		{Median: 0.97, High: 0.99}: Better, {Median: 0.97, High: 1}: Same, {Median: 0.98, High: 0.99}: Same,
	} {
		if ratio.Outcome() != outcome {
			t.Errorf("%+v: expected %s, found %s", ratio, outcome, ratio.Outcome())
		}
	}
}

func TestALossOutweighsDoubtsAndADoubtOutweighsAPass(t *testing.T) {
	passed := Comparison{Figures: []Figure{{kind: cpu, main: true, Verdict: Same}}, maxRegression: 0.1}
	setWith := func(leaks Leaks) Comparison {
		var s Set
		s.Add("reads", passed)
		s.AddLeaks(leaks)

		return s.Comparison()
	}
	leak := Leak{What: "socket", Item: "client", Old: 0.012, New: 1.26, Where: "gRPC", Others: strings.Fields("a b c d e")}

	for _, c := range []struct {
		found   Comparison
		outcome Outcome
		says    string
	}{
		{passed.WithLosses(), Same, "a regression above 10 % is ruled out, over all requests, for: CPU time\n" +
			"not compared: latencies of single operations, which a result does not have"},
		{passed.WithDoubts("busy"), Unresolved, "busy"},
		{passed.WithLosses("no gRPC").WithDoubts("busy"), Worse, "no gRPC\nunresolved: busy"},
		{new(Set).Comparison(), Unresolved, "no scenario ran on both servers"},
		{setWith(Leaks{}), Same, "a regression above 10 % is ruled out in each of 1 scenarios, for: CPU time"},
		{setWith(Leaks{Doubts: []string{"busy"}}), Unresolved, "leaks: busy"},
		{setWith(Leaks{Found: []Leak{leak}}), Worse, "leaks: keeps 1.3 socket for each client (old build: 0.01); seen with: gRPC; also a, b, c, d and 1 more"},
	} {
		if says := strings.Join(c.found.Reasons(), "\n"); c.found.Outcome() != c.outcome || says != c.says {
			t.Errorf("expected %s: %q, found %s: %q", c.outcome, c.says, c.found.Outcome(), says)
		}
	}
}

func TestWhatARowSaysAndWhetherItIsShownFirst(t *testing.T) {
	for _, c := range []struct {
		figure Figure
		says   string
		isMain bool
	}{
		{Figure{kind: failures, Verdict: Unresolved}, "too few events", false},
		{Figure{kind: work, Verdict: Unresolved, inSet: true, probablyWorse: true}, "too few events", true},
		{Figure{kind: memory, Verdict: Unresolved}, "one value of each server", true},
		{Figure{Verdict: Unresolved, Low: 0.25, allowedChange: 0.25, noiseFactor: 1.5}, "within the allowed 25 %", false},
		{Figure{Verdict: Unresolved, Low: 0.5, noiseFactor: 1.5, probablyWorse: true}, "can differ by 50 %", true},
		{Figure{Verdict: Unresolved, Low: 0.6, noiseFactor: 1.5}, "among so many figures", false},
		{Figure{kind: work, Verdict: Better}, "better", true},
		{Figure{kind: median, Verdict: Better, inSet: true}, "better", true},
		{Figure{kind: tail, Verdict: Better, inSet: true}, "better", false},
		{Figure{kind: tail, Verdict: Worse, inSet: true}, "worse", true},
	} {
		row := Comparison{Figures: []Figure{c.figure}}.Rows()[0]
		if !strings.HasSuffix(row.Outcome(), c.says) || row.main != c.isMain {
			t.Errorf("expected %q and %t, found %+v", c.says, c.isMain, row)
		}
	}
}

func TestASideWithoutResultsIsUnresolved(t *testing.T) {
	for _, found := range []Comparison{Series(testWith(1), nil), Series(nil, testWith(1))} {
		if found.Outcome() != Unresolved {
			t.Errorf("found %+v", found)
		}
	}
}

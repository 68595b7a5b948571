package compare_test

import (
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// workOfTurn returns the total of a turn with 50 requests in half a second.
type workOfTurn func(turn int) float64

func steady(perRequest float64) workOfTurn { return func(int) float64 { return 50 * perRequest } }

// inBursts does the same work as steady, but only once in a period of turns.
func inBursts(perRequest float64, period, phase int) workOfTurn {
	return func(turn int) float64 {
		if (turn+phase)%period != 0 {
			return 0
		}
		return 50 * perRequest * float64(period)
	}
}

func plus(a, b workOfTurn) workOfTurn { return func(turn int) float64 { return a(turn) + b(turn) } }

func turnsDoing(kind result.WorkKind, work workOfTurn) []*result.Run {
	turns := turnsWith(1, 1)
	for i, turn := range turns {
		turn.Work = result.Work{kind: {Total: work(i), Requests: 50, Seconds: 0.5}}
	}
	return turns
}

func inSet(first, second []*result.Run) compare.Comparison {
	set := compare.Set{Scenarios: 16}
	set.Add("reads", set.Compare(first, second))
	return set.Comparison()
}

func TestEachKindOfWorkIsJudged(t *testing.T) {
	const much = 1e6
	for _, kind := range result.WorkKinds() {
		for name, c := range map[string]struct {
			before, after workOfTurn
			outcome       compare.Outcome
		}{
			"equal":            {steady(much), steady(much), compare.Same},
			"twice as much":    {steady(much), steady(2 * much), compare.Worse},
			"half as much":     {steady(much), steady(much / 2), compare.Same},
			"none before":      {steady(0), steady(much), compare.Worse},
			"a timer":          {steady(0), steady(0.02), compare.Same},
			"a large burst":    {steady(much), plus(steady(much), inBursts(10*much, 20, 3)), compare.Unresolved},
			"a burst in both":  {inBursts(much, 15, 5), inBursts(much, 15, 0), compare.Same},
			"a smaller buffer": {inBursts(much, 10, 0), steady(much), compare.Same},
		} {
			g := NewWithT(t)
			first := turnsDoing(kind, c.before)
			second := turnsDoing(kind, c.after)

			for _, found := range []compare.Comparison{inSet(first, second), compare.InTurns(first, second).Comparison} {
				g.Expect(found.Outcome()).To(Equal(c.outcome), "%s, %s: %q", kind, name, found.Reasons())
				g.Expect(found.Reasons()).To(ContainElement(ContainSubstring(kind.Noun()[1:])))
				g.Expect(found.Reasons()).NotTo(ContainElement(MatchRegexp("NaN|Inf")))
			}
		}
	}
}

func TestBurstsOfEqualServersPass(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		period := 1 + random.IntN(20)
		size := 10_000 * random.Float64()
		server := func() []*result.Run {
			jitter := func(int) float64 { return 20_000 * random.Float64() }
			return turnsDoing(result.LogBytes, plus(jitter, inBursts(size, period, random.IntN(period))))
		}

		found := inSet(server(), server())

		NewWithT(t).Expect(found.Outcome()).To(Equal(compare.Same), "%q", found.Reasons())
	}
}

func TestTheTotalsShowWorkInBursts(t *testing.T) {
	const name = "reads: Bytes written to all files per request"
	usual := turnsDoing(result.FileBytes, steady(10_000))

	for burst, outcome := range map[float64]compare.Outcome{50_000: compare.Same, 100_000: compare.Unresolved} {
		g := NewWithT(t)
		second := turnsDoing(result.FileBytes, plus(steady(10_000), inBursts(burst, 20, 3)))

		found := inSet(usual, second)

		row := rowNamed(t, found.Rows(), name)
		g.Expect(found.Outcome()).To(Equal(outcome))
		g.Expect(row.High).To(BeNumerically("~", burst/10_000, 0.01))
		g.Expect(row.New > row.Old).To(Equal(outcome == compare.Unresolved))
		g.Expect(found.HasUnexplainedWork()).To(Equal(outcome == compare.Unresolved))
		g.Expect(new(compare.Set).IsClear(usual, second)).To(Equal(outcome == compare.Same))
	}
}

func TestLogsThatWereCountedInPartAreNotCompared(t *testing.T) {
	rotating := func(perRequest float64, rotations int) []*result.Run {
		turns := turnsDoing(result.LogBytes, steady(perRequest))
		for _, turn := range turns[:rotations] {
			turn.Work[result.LogBytes] = result.Amount{Unknown: "a log was rotated"}
		}
		return turns
	}

	for name, c := range map[string]struct {
		before, after []*result.Run
		outcome       compare.Outcome
		says          string
	}{
		"one rotation":       {rotating(1000, 0), rotating(1000, 1), compare.Same, "not compared: bytes written to logs: a log was rotated"},
		"equal rotations":    {rotating(1000, 4), rotating(1000, 5), compare.Same, "not compared"},
		"far more rotations": {rotating(1000, 1), rotating(1000, 5), compare.Unresolved, "in 5 turns, the old server in 1"},
		"more in the others": {rotating(1000, 1), rotating(9000, 1), compare.Worse, "Bytes written to logs"},
	} {
		found := compare.InTurns(c.before, c.after).Comparison

		g := NewWithT(t)
		g.Expect(found.Outcome()).To(Equal(c.outcome), name)
		g.Expect(found.Reasons()).To(ContainElement(ContainSubstring(c.says)), name)
		g.Expect(found.Reasons()).NotTo(ContainElement(ContainSubstring("not clearly worse, per request")), name)
	}
}

func TestWorkOfSeparateTests(t *testing.T) {
	allocating := func(total, uncertainty float64, requests int64) result.Work {
		return result.Work{result.AllocatedBytes: {Total: total, Uncertainty: uncertainty, Requests: requests, Seconds: 30}}
	}
	usual := allocating(1e9, 0, 1000)

	for name, c := range map[string]struct {
		before, after result.Work
		outcome       compare.Outcome
		reason        string
	}{
		"equal":             {usual, usual, compare.Same, "not clearly worse, per request: allocated bytes"},
		"twice as much":     {usual, allocating(2e9, 0, 1000), compare.Worse, "Allocated bytes per request: +100.0 %"},
		"ended threads":     {allocating(5e8, 5e8, 1000), usual, compare.Same, "could have gone unseen: Allocated bytes"},
		"fewer requests":    {usual, allocating(1e9, 0, 500), compare.Same, "could have gone unseen: Allocated bytes"},
		"an earlier result": {nil, usual, compare.Same, "not compared: allocated bytes: known for only one"},
		"no jcmd":           {usual, result.Work{result.AllocatedBytes: {Unknown: "no jcmd"}}, compare.Same, "not compared: allocated bytes: no jcmd"},
	} {
		g := NewWithT(t)
		test := func(work result.Work) *result.Run {
			run := withWorkers(1000, 2)
			run.Target.Own = true
			run.Work = work
			return run
		}

		found := compare.Results(test(c.before), test(c.after))

		g.Expect(found.Outcome()).To(Equal(c.outcome), name)
		g.Expect(found.Reasons()).To(ContainElement(HavePrefix(c.reason)), name)
	}
}

// The first figures are of large-pushes on two equal servers of Nacos 3.2.2.
func TestTheBuffersOfThreadsMakeNoServerWorse(t *testing.T) {
	allocating := func(perRequest, sent float64) []*result.Run {
		turns := turnsDoing(result.SentBytes, steady(sent))
		turns[len(turns)-1].Work[result.AllocatedBytes] = result.Amount{Total: 240 * perRequest, Requests: 240, Seconds: 25}
		return turns
	}

	for _, c := range []struct {
		allocated, sent float64
		outcome         compare.Outcome
	}{{2_777_890, 832_542, compare.Same}, {2_777_890, 1000, compare.Worse}, {3_500_000, 832_542, compare.Worse}} {
		found := inSet(allocating(2_085_280, c.sent), allocating(c.allocated, c.sent))

		NewWithT(t).Expect(found.Outcome()).To(Equal(c.outcome), "%+v: %q", c, found.Reasons())
	}
}

func TestAnEarlierResultWithoutPushes(t *testing.T) {
	before := withWorkers(1000, 2)
	before.Total.OK = 30_000
	before.Load.Duration = 30
	after := *before
	after.Work = result.Work{result.Pushes: {Total: 5000, Requests: 30_000, Seconds: 30}}

	NewWithT(t).Expect(compare.Results(before, &after).Reasons()).To(ContainElement("Pushes per request: from 0 to 0.167"))
}

func TestAClearChangeWithinTheToleranceIsNamed(t *testing.T) {
	const name = "reads: CPU time of the server per request in µs"
	for cpu, c := range map[float64]struct{ row, reason string }{
		108.3: {"higher, within the tolerance", "higher, within the allowed 10 %: " + name + ": +8.3 %"},
		103.3: {"higher, within the tolerance", "higher, within the allowed 10 %: " + name + ": +3.3 %; equal builds can differ by 5 %"},
		92:    {"lower, within the tolerance", "lower, within the allowed 10 %: " + name + ": -8.0 %"},
		100.5: {"same", "a regression above 10 % is ruled out in each of 1 scenarios, for: CPU time"},
	} {
		g := NewWithT(t)
		second := turnsWith(1, 1)
		for _, turn := range second {
			turn.Server.CPU = cpu
		}

		found := inSet(turnsWith(1, 1), second)

		row := rowNamed(t, found.MainRows(), name)
		g.Expect(found.Outcome()).To(Equal(compare.Same))
		g.Expect(row.Verdict).To(Equal(compare.Same))
		g.Expect(row.Outcome()).To(Equal(c.row))
		g.Expect(found.Reasons()).To(ContainElement(c.reason))
	}
}

func TestWorkWithinItsNoiseIsNamed(t *testing.T) {
	g := NewWithT(t)
	doing := func(factor float64) []*result.Run {
		turns := turnsDoing(result.Pushes, steady(100*factor))
		for _, turn := range turns {
			turn.Work[result.FileBytes] = result.Amount{Total: 1e8 * factor, Requests: 50, Seconds: 0.5}
		}
		return turns
	}

	set := compare.Set{Scenarios: 3}
	set.Add("reads", set.Compare(doing(1), doing(1)))
	set.Add("writes", set.Compare(doing(1), doing(1.15)))
	set.Add("push", set.Compare(doing(1), doing(1.18)))

	for _, name := range []string{"Pushes per request", "Bytes written to all files per request"} {
		g.Expect(set.Comparison().Reasons()).To(ContainElement(
			"could have gone unseen: push: " + name + ": up to +18.0 %; higher, within its noise: writes +15.0 %, push +18.0 %"))
		g.Expect(compare.InTurns(doing(1), doing(1.18)).Comparison.Reasons()).To(ContainElement("could have gone unseen: " + name + ": up to +18.0 %"))
	}
}

func TestABufferedLogHidesNoOtherLog(t *testing.T) {
	logging := func(lines, access workOfTurn) []*result.Run {
		turns := turnsDoing(result.LogBytes, plus(lines, access))
		for i, turn := range turns {
			amount := turn.Work[result.LogBytes]
			amount.Files = map[string]float64{"nacos.log": lines(i), "access.log": access(i)}
			turn.Work[result.LogBytes] = amount
		}
		return turns
	}
	g := NewWithT(t)
	old := logging(steady(500), inBursts(500, 5, 0))

	g.Expect(inSet(old, logging(steady(500), inBursts(500, 5, 2))).Outcome()).To(Equal(compare.Same))
	g.Expect(inSet(old, logging(steady(750), inBursts(500, 5, 2))).Reasons()).To(
		ContainElement("reads: Bytes written to logs per request: +25.0 %, mostly in nacos.log"))
	g.Expect(inSet(old, logging(steady(500), inBursts(5000, 2, 1))).Reasons()).To(ContainElement(HaveSuffix("mostly in access.log")))
}

func TestLogsThatAnEarlierReleaseDidNotCountAreNotCompared(t *testing.T) {
	for version, outcome := range map[string]compare.Outcome{"": compare.Worse, "0.9.0": compare.Same} {
		second := turnsDoing(result.LogBytes, steady(1000))
		for _, turn := range second {
			amount := turn.Work[result.LogBytes]
			amount.NotAppended = amount.Total
			turn.Work[result.LogBytes] = amount
			turn.Tool.Version = version
		}

		found := compare.InTurns(turnsDoing(result.LogBytes, steady(0)), second).Comparison

		NewWithT(t).Expect(found.Outcome()).To(Equal(outcome), "%q", found.Reasons())
	}
}

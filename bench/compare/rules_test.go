package compare_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/decision"
)

func accepting(limit float64, figures ...string) []decision.Regression {
	return []decision.Regression{{Figures: figures, Limit: limit, Reason: "an audit"}}
}

func TestARegressionIsAcceptedUpToItsLimit(t *testing.T) {
	failing := turnsWith(1, 1)
	for _, turn := range failing {
		turn.Total.Failed = 20
	}

	for name, c := range map[string]struct {
		second   []*result.Run
		accepted []decision.Regression
		outcome  compare.Outcome
		says     string
	}{
		"not accepted":         {turnsWith(1.5, 1), nil, compare.Worse, "CPU time"},
		"within the limit":     {turnsWith(1.5, 1), accepting(0.7, "*CPU time*"), compare.Same, "^accepted up to 70 %: .*CPU time.*: an audit$"},
		"above the limit":      {turnsWith(2, 1), accepting(0.7, "*CPU time*"), compare.Worse, "above the accepted 70 %"},
		"at the limit":         {turnsWith(1.69, 1), accepting(0.7, "*CPU time*"), compare.Unresolved, "CPU time"},
		"another figure":       {turnsWith(1.5, 1.5), accepting(0.7, "*CPU time*"), compare.Worse, "p50 latency"},
		"a name of 0.9.0":      {turnsWith(1, 1.5), accepting(0.7, "*Latency of half*"), compare.Same, "^accepted up to 70 %: .*latency"},
		"a part of the name":   {turnsWith(1.5, 1), accepting(0.7, "CPU time"), compare.Worse, "not used"},
		"another scenario":     {turnsWith(1.5, 1), accepting(0.7, "writes: *"), compare.Worse, "not used"},
		"no longer needed":     {turnsWith(1, 1), accepting(0.7, "*CPU time*"), compare.Same, "not used"},
		"failures":             {failing, accepting(1e9, "*Failed*"), compare.Worse, "Failed"},
		"a doubt of its peers": {turnsWith(1.5, 1.12), accepting(0.7, "*CPU time*"), compare.Unresolved, "p50 latency"},
	} {
		g := NewWithT(t)
		set := compare.Set{Scenarios: 16, Accepted: c.accepted}
		set.Add("reads", set.Of("reads").Compare(turnsWith(1, 1), c.second))
		single := compare.Rules{Max: 0.12, Accepted: c.accepted}.InTurns(turnsWith(1, 1), c.second).Comparison

		for _, found := range []compare.Comparison{set.Comparison(), single} {
			found = found.WithUnused(c.accepted)
			g.Expect(found.Outcome()).To(Equal(c.outcome), "%s: %q", name, found.Reasons())
			g.Expect(found.Reasons()).To(ContainElement(MatchRegexp(c.says)), name)
		}
	}
}

func TestAnAcceptanceInASetNamesItsScenario(t *testing.T) {
	set := compare.Set{Scenarios: 2, Accepted: accepting(0.7, "reads: CPU time of the server per request in µs")}

	for scenario, outcome := range map[string]compare.Outcome{"reads": compare.Same, "writes": compare.Worse} {
		NewWithT(t).Expect(set.Of(scenario).Compare(turnsWith(1, 1), turnsWith(1.5, 1)).Outcome()).To(Equal(outcome), scenario)
	}
}

func TestTheLevelOfTheLiveHeap(t *testing.T) {
	passed := compare.InTurns(turnsWith(1, 1), turnsWith(1, 1)).Comparison
	for name, c := range map[string]struct {
		rules         compare.Rules
		before, after float64
		outcome       compare.Outcome
	}{
		"a table of 32 MiB":    {compare.Rules{}, 58, 94, compare.Worse},
		"a small heap":         {compare.Rules{}, 2, 17, compare.Same},
		"a large heap":         {compare.Rules{}, 1000, 1200, compare.Same},
		"less":                 {compare.Rules{}, 94, 58, compare.Same},
		"a larger tolerance":   {compare.Rules{Max: 1}, 58, 94, compare.Same},
		"accepted":             {compare.Rules{Accepted: accepting(0.7, "Live heap*")}, 58, 94, compare.Same},
		"more than is granted": {compare.Rules{Accepted: accepting(0.5, "Live heap*")}, 58, 94, compare.Worse},
	} {
		found := passed.WithLevel(c.rules.LiveHeap(c.before, c.after))

		NewWithT(t).Expect(found.Outcome()).To(Equal(c.outcome), name)
	}
}

func TestALevelNeitherClearsNorNeedsDoubts(t *testing.T) {
	g := NewWithT(t)
	doubtful := compare.InTurns(turnsWith(1, 1), turnsWith(1, 1)).Comparison.WithDoubts("noise")

	g.Expect(doubtful.WithLevel(compare.Rules{}.LiveHeap(50, 50)).Outcome()).To(Equal(compare.Unresolved))
	g.Expect(doubtful.WithLevel(compare.Rules{}.LiveHeap(50, 500)).Outcome()).To(Equal(compare.Worse))
	g.Expect(compare.Comparison{}.WithLevel(compare.Rules{}.LiveHeap(50, 50)).Outcome()).To(Equal(compare.Unresolved))
}

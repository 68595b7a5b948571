package compare

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// minPairedChange is the smallest difference between two servers that counts, as a fraction. Smaller ones can come from the
// layout of their memory.
const minPairedChange = 0.02

// Pairs compares two servers that were tested in turns.
type Pairs struct {
	// Doubts are reasons why the figures cannot be compared.
	Doubts []string
	// Ratios begin with the one that decides.
	Ratios []Ratio
	Turns  int
	// Comparison has the verdict. Doubts and Ratios are taken from it.
	Comparison Comparison
	// Thresholds are those of the scenario for the second server. Only bench.Pair sets them.
	Thresholds []result.Threshold
}

// Ratio is a figure of the second server divided by that of the first one. Smaller is better.
type Ratio struct {
	Name string
	// Median is the typical ratio of all turns. Low and High are its 95 % confidence interval.
	Median, Low, High float64
	Control           bool

	// outcome is empty for a Ratio that another package has made.
	outcome Outcome
}

// Outcome is the result of comparing the second server with the first one.
func (r Ratio) Outcome() Outcome {
	switch {
	case r.outcome != "":
		return r.outcome
	case r.Low > 1 && r.Median > 1+minPairedChange:
		return Worse
	case r.High < 1 && r.Median < 1-minPairedChange:
		return Better
	default:
		return Same
	}
}

// InTurns compares the results of two servers, with one pair of results for each turn.
func InTurns(first, second []*result.Run) Pairs { return InTurnsWithin(first, second, 0) }

// InTurnsWithin is InTurns for a second server that may be worse by maxRegression, a fraction of the first one's values. With 0,
// it is worse from 2 %, and DefaultMax must be ruled out.
func InTurnsWithin(first, second []*result.Run, maxRegression float64) Pairs {
	return Rules{Max: maxRegression}.InTurns(first, second)
}

// InTurns is InTurnsWithin with accepted regressions.
func (r Rules) InTurns(first, second []*result.Run) Pairs {
	t := trial{minChange: cmp.Or(r.Max, minPairedChange), maxRegression: cmp.Or(r.Max, DefaultMax), accepted: r.Accepted}
	comparison := t.inTurns(first, second)

	pairs := Pairs{Turns: min(len(first), len(second)), Doubts: comparison.Doubts, Comparison: comparison}
	for _, f := range comparison.Figures {
		outcome := f.Outcome(t.minChange)
		if outcome == Worse && f.accepted != nil && f.Verdict != Worse {
			outcome = Same
		}

		pairs.Ratios = append(pairs.Ratios, Ratio{
			Name:    f.Name,
			Median:  1 + f.Change(),
			Low:     1 + f.Low,
			High:    1 + f.High,
			Control: f.Control,
			outcome: outcome,
		})
	}
	return pairs
}

// inTurns compares turns with the limits of the trial.
func (t trial) inTurns(first, second []*result.Run) Comparison {
	turns := min(len(first), len(second))
	doubts := doubtsAboutTurns("first", first)
	warmUpTurns, warmedUp := countWarmUpTurns(first[:turns])
	if !warmedUp {
		doubts = append(doubts, crowdedDoubt)
	}

	t.design = paired
	t.before = first[warmUpTurns:turns]
	t.after = second[warmUpTurns:turns]
	t.disturbed = len(doubts) > 0
	t.warmUpLeftOut = warmUpTurns > 0

	// These doubts do not count as a disturbance, because the failures of the second server must not excuse it.
	doubts = append(doubts, doubtsAboutTurns("second", second)...)
	doubts = append(doubts, doubtsAboutReadBack(second...)...)
	comparison := t.compare(doubts)
	comparison.warmUpTurns = warmUpTurns
	return comparison
}

// Each look at a running test gives chance another try. So the looks are rare, and ending early needs a clearer result than the
// final verdict does.
const (
	minTurns          = 40
	turnsBetweenLooks = 20
	// earlySignificanceLevel is for ending with Worse.
	earlySignificanceLevel = significanceLevel / 10
	// earlyFractionOfAllowedChange is for ending with Same: the confidence interval must lie within this fraction.
	earlyFractionOfAllowedChange = 0.7
)

// Enough reports whether a test without a fixed length can end after these turns.
func Enough(first, second []*result.Run) bool { return EnoughWithin(first, second, 0) }

// EnoughWithin is Enough for InTurnsWithin.
func EnoughWithin(first, second []*result.Run, maxRegression float64) bool {
	return Rules{Max: maxRegression}.Enough(first, second)
}

// Enough is EnoughWithin with accepted regressions.
func (r Rules) Enough(first, second []*result.Run) bool {
	if len(first)%turnsBetweenLooks != 0 {
		return false
	}
	warmUpTurns, warmedUp := countWarmUpTurns(first)
	if !warmedUp || len(first)-warmUpTurns < minTurns {
		return false
	}
	comparison := r.InTurns(first, second).Comparison
	if comparison.Outcome() == Worse {
		return slices.ContainsFunc(comparison.Figures, Figure.isWorseWithMargin)
	}
	return !slices.ContainsFunc(comparison.Figures, Figure.needsMoreTurns)
}

func (f Figure) isWorseWithMargin() bool { return f.Verdict == Worse && f.P < earlySignificanceLevel }

func (f Figure) needsMoreTurns() bool {
	if f.preventsPass() || f.stillGrowing {
		return true
	}
	if f.main && f.Verdict == Same {
		// The lower end counts too, so that the test does not end just before it would show an improvement.
		largestPossibleChange := max(f.High, -f.Low)
		return largestPossibleChange > earlyFractionOfAllowedChange*f.allowedChange
	}
	return false
}

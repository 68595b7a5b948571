package compare

import (
	"fmt"
	"math"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/decision"
)

// Figure is one measured quantity of the old and the new server. Smaller is better, except for a capacity.
type Figure struct {
	Name string
	// Old and New are trimmed means over slices of the tests. For failures, stalls and memory, they are values of the whole tests.
	Old, New float64
	// OldRange and NewRange are their 95 % confidence intervals, as benchstat writes them: "3%" for ± 3 %.
	OldRange, NewRange string
	// P is the probability of a difference like this between equal servers, corrected for the number of figures.
	P float64
	// Control is true for a figure of the load generator, which tells how fast the machine was.
	Control bool
	// Low and High are the 95 % confidence interval of Change. High is infinite if there is none.
	Low, High float64
	// Verdict is the outcome within the comparison, empty for a figure that is only shown.
	Verdict Outcome

	kind kind
	// work is only set for the kind work.
	work result.WorkKind
	// file is the log or the holder that has made the figure worse, if it is known.
	file string
	// accepted is the entry that has raised the tolerance, or nil. needsAcceptance is true if the figure would not pass without it.
	accepted        *decision.Regression
	needsAcceptance bool
	// scenario begins the name of a figure of a Set.
	scenario string
	// tolerated is true for a clear change within the allowed regression.
	tolerated bool
	// position is the place of the figure in a table.
	position int
	// ofOneOperation is false for a figure of all requests together.
	ofOneOperation bool
	// main is true if the figure must be resolved for a server to pass.
	main bool
	// inSet is true for a figure of a Set. leadsScenario is true for the one that stands for its scenario in the table.
	inSet, leadsScenario bool
	// probablyWorse is true if the evidence is too weak for the verdict Worse, but too strong to let the server pass.
	probablyWorse bool
	// hasLargeTotal is true if only the totals show more work. New is then the value of the totals.
	hasLargeTotal bool
	// stillGrowing is true if a longer test may show that the figure is worse.
	stillGrowing bool
	// allowedChange is the largest change with which the figure is the same, as a fraction of Old.
	allowedChange float64
	// noiseFactor is the factor by which equal servers can differ. Only a figure with a confidence interval has it.
	noiseFactor float64
	// detectionLimit is the largest value of New that could have passed unnoticed. Only a figure without a confidence interval has it.
	detectionLimit float64
	// logChangeOnEqualMachine is nil if the effect of the machine is not known.
	logChangeOnEqualMachine *estimate
}

// figureWithoutInterval returns an unresolved figure of which each server has only one value.
func figureWithoutInterval(before, after float64) Figure {
	return Figure{Old: before, New: after, P: 1, Low: -1, High: math.Inf(1), Verdict: Unresolved}
}

// markWorse gives the verdict of a rule that has fixed limits in place of a statistical test.
func (f *Figure) markWorse() {
	f.P = 0
	f.Verdict = Worse
}

// Change returns the change as a fraction of the old value: 0.1 for 10 % more.
func (f Figure) Change() float64 { return f.New/f.Old - 1 }

// Outcome returns whether the figure has changed by more than minChange, a fraction of the old value, and not by chance. Unlike
// Verdict, it is Same for a figure that is unresolved.
func (f Figure) Outcome(minChange float64) Outcome {
	mayBeChance := f.P >= significanceLevel
	tooSmall := math.Abs(f.Change()) <= minChange
	switch {
	case mayBeChance || tooSmall:
		return Same
	case f.Change() > 0:
		return Worse
	default:
		return Better
	}
}

func (f Figure) hasInterval() bool { return !math.IsInf(f.High, 0) }

// withLogChange returns the figure with the new value and the confidence interval that follow from an estimate of log(New/Old).
func (f Figure) withLogChange(logChange estimate) Figure {
	margin := logChange.marginOfError()
	f.New = f.Old * math.Exp(logChange.mean)
	f.Low = math.Expm1(logChange.mean - margin)
	f.High = math.Expm1(logChange.mean + margin)
	return f
}

// onEqualMachine returns the figure as it would be on an equally fast machine. If that is not known, it returns the measured one.
func (f Figure) onEqualMachine() Figure {
	if f.logChangeOnEqualMachine == nil {
		return f
	}
	return f.withLogChange(*f.logChangeOnEqualMachine)
}

// Difference describes the change, with its confidence interval if it has one.
func (f Figure) Difference() string {
	switch {
	case !f.hasInterval() || f.Old == 0:
		return fmt.Sprintf("from %s to %s", formatValue(f.Old), formatValue(f.New))
	case formatChange(f.Low) == formatChange(f.High):
		return formatChange(f.Change())
	default:
		return fmt.Sprintf("%s (%s to %s)", formatChange(f.Change()), formatChange(f.Low), formatChange(f.High))
	}
}

// differenceOnBothMachines is Difference, followed by the difference on an equally fast machine if that is known.
func (f Figure) differenceOnBothMachines() string {
	if f.logChangeOnEqualMachine == nil {
		return f.inUsualUnit().Difference()
	}
	return fmt.Sprintf("%s as measured, %s on an equally fast machine", formatChange(f.Change()), f.onEqualMachine().Difference())
}

// formatChange writes the fraction 0.1 as "+10.0 %".
func formatChange(fraction float64) string {
	percent := math.Round(1000*fraction) / 10
	if percent == 0 { // rounding can give a negative zero, which would be written as -0.0
		return "+0.0 %"
	}
	return fmt.Sprintf("%+.1f %%", percent)
}

// formatValue writes at least three digits, and no exponent for large values.
func formatValue(value float64) string {
	if value < 100 {
		return fmt.Sprintf("%.3g", value)
	}
	return fmt.Sprintf("%.0f", value)
}

package compare

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Row is a figure as people read it. Unlike a Figure, it has a throughput in requests per second, of which more is better.
type Row struct {
	Name     string
	Old, New float64
	// Change has the 95 % confidence interval, if there is one.
	Change  string
	Verdict Outcome
	// Reason says why the figure is unresolved.
	Reason string
	// Tolerated is "higher" or "lower" for a clear change within the allowed regression.
	Tolerated string
	// Scenario begins the name of a figure of a Set.
	Scenario string
	// Low and High are as in Figure. Noise is the fraction by which equal servers can differ, 0 if the rule has no such limit.
	Low, High, Noise float64
	// Accepted is the reason why the figure may be worse, if it passes only for that reason.
	Accepted string
	// MoreIsBetter is true for a throughput and a capacity.
	MoreIsBetter bool

	main bool
}

// IsMain reports whether MainRows has the row.
func (r Row) IsMain() bool { return r.main }

// Outcome returns the verdict with its reason, or the direction of a tolerated change.
func (r Row) Outcome() string {
	if r.Accepted != "" {
		return "accepted"
	}
	if r.Tolerated != "" {
		return r.Tolerated + ", within the tolerance"
	}
	if r.Reason == "" {
		return string(r.Verdict)
	}
	return string(r.Verdict) + ": " + r.Reason
}

// Rows returns the figures of all requests together, then those of each operation, then those that are only shown.
func (c Comparison) Rows() []Row {
	figures := slices.Clone(c.Figures)
	slices.SortStableFunc(figures, func(a, b Figure) int { return cmp.Compare(a.position, b.position) })
	var rows []Row
	for _, f := range figures {
		shown := f.inUsualUnit()
		rows = append(rows, Row{
			Name: shown.Name, Old: shown.Old, New: shown.New, Change: shown.Difference(),
			Verdict: f.Verdict, Reason: f.whyUnresolved(), Tolerated: f.toleratedDirection(), main: f.isMainRow(),
			Scenario: f.scenario, Low: shown.Low, High: shown.High, Noise: max(0, f.noiseFactor-1), Accepted: f.whyAccepted(),
			MoreIsBetter: f.kind == throughput || f.kind == capacity,
		})
	}
	return rows
}

// MainRows returns the rows that decided the verdict or have clearly changed, and the throughput, latency, CPU time and memory of
// all requests together.
func (c Comparison) MainRows() []Row {
	return slices.DeleteFunc(c.Rows(), func(r Row) bool { return !r.main })
}

func (f Figure) isMainRow() bool {
	if f.tolerated || f.needsAcceptance || f.kind == level || (f.kind == work && f.Verdict == Better) {
		return true
	}
	if f.inSet {
		return f.leadsScenario || f.Verdict == Worse || (f.Verdict == Better && f.kind == median) || f.preventsPass()
	}
	if f.main || f.Verdict == Worse || f.preventsPass() {
		return true
	}
	return !f.ofOneOperation && slices.Contains([]kind{tail, cpu, memory}, f.kind)
}

// timeBetweenAnswers ends the name of a throughput. The rules use that time, so that smaller is better for every figure.
const timeBetweenAnswers = ", as ms between answers"

// inUsualUnit returns a throughput in requests per second, and any other figure as it is.
func (f Figure) inUsualUnit() Figure {
	if f.kind != throughput {
		return f
	}
	f.Name = strings.TrimSuffix(f.Name, timeBetweenAnswers) + " in requests/s"
	f.Old = 1000 / f.Old
	f.New = 1000 / f.New
	if f.hasInterval() {
		f.Low, f.High = 1/(1+f.High)-1, 1/(1+f.Low)-1
	}
	return f
}

// whyUnresolved returns "" for a figure with another verdict.
func (f Figure) whyUnresolved() string {
	if f.Verdict != Unresolved {
		return ""
	}
	adjusted := f.onEqualMachine()
	switch {
	case f.kind == failures || (f.kind == work && f.Old == 0):
		return "too few events"
	case !f.hasInterval() || f.noiseFactor == 0:
		return "one value of each server"
	case adjusted.Low <= f.allowedChange:
		return fmt.Sprintf("may be within the allowed %.0f %%", 100*f.allowedChange)
	case 1+adjusted.Low <= f.noiseFactor:
		return fmt.Sprintf("equal servers can differ by %.0f %%", math.Ceil(100*(f.noiseFactor-1)))
	default:
		// The interval is that of this figure alone. A verdict needs more, because each further figure is a chance of a false alarm.
		return "may be chance, among so many figures"
	}
}

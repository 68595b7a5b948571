package compare

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/decision"
)

// design is how two servers were tested.
type design int

const (
	separate design = iota // one test of each
	paired                 // turns of both at the same time
	repeated               // several tests of each
)

// trial has the tests of an old and a new server, and the limits for their comparison.
type trial struct {
	design design
	// before and after have one result each in the separate design, and otherwise one for each turn or test.
	before, after []*result.Run
	// minChange is the change above which a figure can be worse or better, as a fraction of the old value.
	minChange float64
	// maxRegression is the change that must be ruled out for a figure to be the same, as a fraction of the old value.
	maxRegression float64
	// disturbed is true if something other than the new server may have changed the figures. Only large changes count then.
	disturbed bool
	// warmUpLeftOut is true if turns were left out in which the old server warmed up.
	warmUpLeftOut bool
	// testedFigures is the number of figures with a p-value. compare sets it.
	testedFigures int
	// scenarios is the size of the set that the trial belongs to, 0 without a set.
	scenarios int
	// scenario begins the names of the figures in a set, for the accepted regressions.
	scenario string
	accepted []decision.Regression
}

// compare is the comparison behind all commands. The given doubts keep a server from passing, but not from being worse.
func (t trial) compare(doubts []string) Comparison {
	c := Comparison{maxRegression: t.maxRegression, latencyResolutionMs: t.tolerance().latencyResolutionMs}
	if len(t.before) > 0 && len(t.after) > 0 {
		if doubt := t.doubtAboutMachine(); doubt != "" {
			doubts = append(doubts, doubt)
			// Only separate tests can each have had a machine of another speed from start to end.
			if t.design == separate {
				t.disturbed = true
			}
		}
		definitions := t.definitions()
		t.testedFigures = countTested(definitions)
		c.Figures = t.compareFigures(definitions)
		c.notes = t.notesAboutWork()
	}
	sortDecidingFirst(c.Figures)
	if c.Outcome() == Worse {
		// The doubts have already widened the noise factors. They do not excuse a figure that is worse even so.
		return c
	}

	aboutFigures, lacksTime := t.doubtsAboutFigures(c.Figures)
	c.Doubts = slices.Concat(doubts, aboutFigures, t.doubtsAboutLogs())
	c.lacksTime = lacksTime
	return c
}

// definitions returns the figures of the new server's tests.
func (t trial) definitions() []definition {
	// A single turn may have read no write back, so the kinds of writes are collected from all turns.
	example := *t.after[0]
	for _, run := range t.after[1:] {
		example.ReadBack = result.AddReadBack(example.ReadBack, run.ReadBack...)
	}
	all := definitionsFor(&example)
	if !t.hasOneGenerator() {
		// A cheaper load generator would make the same server look worse.
		all = slices.DeleteFunc(all, func(d definition) bool { return d.kind == relativeCPU })
	}
	return all
}

// countTested returns the number of figures for Bonferroni's correction. The stalls of single operations do not count, because
// they have no p-value. The figures of work have their own correction.
func countTested(definitions []definition) int {
	count := 0
	for _, d := range definitions {
		if d.kind != operationStalls && d.kind != work {
			count++
		}
	}
	return count
}

// corrected applies Bonferroni's correction to a p-value: each further figure is one more chance of a false alarm.
func (t trial) corrected(p float64) float64 {
	return min(1, p*float64(t.testedFigures*max(1, t.scenarios)))
}

// compareFigures returns the figures that both servers have, and marks the main ones.
func (t trial) compareFigures(definitions []definition) []Figure {
	var figures []Figure
	for _, d := range definitions {
		f, known := t.compareAfter(figures, d)
		if !known {
			continue
		}

		if lenient, accepted := t.withAcceptance(d); accepted != nil {
			wouldFail := f.Verdict == Worse || f.preventsPass()
			f, _ = lenient.compareAfter(figures, d)
			f.accepted = accepted
			f.needsAcceptance = wouldFail
		}

		f.tolerated = t.isToleratedChange(f) && !f.needsAcceptance
		figures = append(figures, f)
	}
	return figures
}

// compareAfter is compareFigure for the figure that follows earlier figures.
func (t trial) compareAfter(earlier []Figure, d definition) (f Figure, known bool) {
	f, known = t.compareFigure(d)
	f.position = len(earlier)

	switch d.kind {
	case relativeCPU, cpu:
		// The definitions begin with these two. The absolute CPU time is a main figure only if the relative one is not known.
		f.main = len(earlier) == 0
	case median, throughput:
		// A single operation can have too few requests to rule a regression out.
		f.main = !f.ofOneOperation && !t.mayStayUnresolved(f, earlier)
	}
	return f, known
}

// mayStayUnresolved reports whether a latency lets a set pass without being resolved. Among so many latencies, one is nearly always too
// uncertain. So it is enough that its estimate is within the allowed change, if the CPU time among the earlier figures decides.
func (t trial) mayStayUnresolved(f Figure, earlier []Figure) bool {
	hasCPUTime := len(earlier) > 0 && earlier[0].kind == cpu
	return t.scenarios > 0 && hasCPUTime && f.Verdict == Unresolved && f.Change() <= f.allowedChange
}

// compareFigure compares one figure, and reports whether both servers have it.
func (t trial) compareFigure(d definition) (f Figure, known bool) {
	f, known = t.applyRule(d)
	f.Name = d.name
	f.kind = d.kind
	f.work = d.work
	f.ofOneOperation = d.operation != allOperations
	f.Control = d.kind == control
	if d.kind == control || d.kind == traffic {
		// These help the reader to explain a change, but do not say whether the server is good.
		f.Verdict = ""
		f.probablyWorse = false
	}
	return f, known
}

// applyRule chooses the rule for a figure.
func (t trial) applyRule(d definition) (f Figure, known bool) {
	// Repeated tests give several values of the longest stall and of the memory, so their means can be compared.
	hasOneValue := t.design != repeated
	switch {
	case d.kind == failures:
		return t.compareFailures(d)
	case d.kind == work:
		return t.compareWork(d)
	case d.kind == operationStalls:
		return t.compareOperationStalls(d)
	case d.kind == stalls && hasOneValue:
		return t.compareStalls(d)
	case d.kind == memory && hasOneValue:
		return t.compareMemory(d)
	default:
		return t.compareMeans(d)
	}
}

// impliedOutcome returns what the figure says about the whole comparison. Any figure can make a server worse, but only a main
// figure can make it better. An unresolved figure acts through the doubts.
func (f Figure) impliedOutcome() Outcome {
	switch {
	case f.Verdict == Worse:
		return Worse
	case f.Verdict == Better && f.main:
		return Better
	default:
		return Same
	}
}

// sortDecidingFirst moves the figures that decide the outcome to the front.
func sortDecidingFirst(figures []Figure) {
	precedence := map[Outcome]int{Worse: 0, Better: 1, Same: 2}
	slices.SortStableFunc(figures, func(a, b Figure) int {
		return cmp.Compare(precedence[a.impliedOutcome()], precedence[b.impliedOutcome()])
	})
}

// preventsPass reports whether the figure keeps a server from passing, although it is not clearly worse.
func (f Figure) preventsPass() bool {
	if f.Verdict != Unresolved {
		return false
	}
	return f.main || f.probablyWorse
}

// doubtsAboutFigures returns the reasons why figures of which none is worse do not let the server pass. lacksTime is as in Comparison.
func (t trial) doubtsAboutFigures(figures []Figure) (doubts, lacksTime []string) {
	hasMainFigure := slices.ContainsFunc(figures, func(f Figure) bool { return f.main })
	if !hasMainFigure {
		doubts = append(doubts, "too few requests succeeded: raise --rate or --duration")
	}
	for _, f := range figures {
		if !f.preventsPass() {
			continue
		}

		advice, setLacksTime := t.advice(f.onEqualMachine())
		doubt := fmt.Sprintf("%s: %s: %s", f.inUsualUnit().Name, f.differenceOnBothMachines(), advice)
		doubts = append(doubts, doubt)
		if setLacksTime {
			lacksTime = append(lacksTime, doubt)
		}
	}
	return doubts, lacksTime
}

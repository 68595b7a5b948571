package compare

import (
	"fmt"
	"slices"
	"strings"
)

// Reasons explain the outcome: the doubts, or the figures that are worse, or what is ruled out and what is not. Clear changes
// within the allowed regression follow.
func (c Comparison) Reasons() []string {
	return slices.Concat(c.reasonsOfOutcome(), c.describeAccepted(), c.describeToleratedChanges(), c.notes)
}

// WithNotes returns the comparison with further sentences at the end of its reasons, each of them once.
func (c Comparison) WithNotes(notes ...string) Comparison {
	c.notes = slices.Clone(c.notes)
	for _, note := range notes {
		if !slices.Contains(c.notes, note) {
			c.notes = append(c.notes, note)
		}
	}
	return c
}

func (c Comparison) reasonsOfOutcome() []string {
	switch c.Outcome() {
	case Unresolved:
		return c.Doubts
	case Worse:
		return slices.Concat(c.leaks, c.losses, c.describeFigures(Worse))
	case Better:
		return append(c.describeFigures(Better), c.describePass()...)
	default:
		return c.describePass()
	}
}

// describeFigures returns a line for each figure with the verdict.
func (c Comparison) describeFigures(verdict Outcome) []string {
	var lines []string
	for _, f := range c.Figures {
		// Figures of single operations cannot make a server better, so they would only repeat the table.
		// The sentences of leaks are in c.leaks.
		if f.impliedOutcome() == verdict && f.kind != leaked {
			shown := f.inUsualUnit()
			line := shown.Name + ": " + shown.Difference()
			if f.file != "" {
				line += ", mostly in " + f.file
			}
			if f.accepted != nil && verdict == Worse {
				line += fmt.Sprintf(", above the accepted %.4g %%", 100*f.accepted.Limit)
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// describePass says what the comparison of a server that passes has shown, and what it has not.
func (c Comparison) describePass() []string {
	if c.Figures[0].kind == capacity {
		return c.describeCapacityPass()
	}
	if c.scenarios > 0 {
		return c.describeSetPass()
	}

	lines := []string{c.describeRuledOut() + c.exceptAccepted()}
	for _, f := range c.Figures {
		if f.main && f.logChangeOnEqualMachine != nil {
			lines = append(lines, fmt.Sprintf("%s: %s", f.kind, f.differenceOnBothMachines()))
		}
	}
	lines = append(lines, c.describeComparedWork()...)
	for _, f := range c.leastCertainFigures() {
		lines = append(lines, fmt.Sprintf("could have gone unseen: %s: %s", f.inUsualUnit().Name, describeUpperBound(f)))
	}
	hasLatenciesOfOperations := slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.ofOneOperation && f.kind == median })
	if !hasLatenciesOfOperations {
		lines = append(lines, "not compared: latencies of single operations, which a result does not have")
	}
	if c.warmUpTurns > 0 {
		lines = append(lines, fmt.Sprintf("not compared: the first %d turns, in which the servers were warming up", c.warmUpTurns))
	}
	return lines
}

// describeRuledOut names the main figures.
func (c Comparison) describeRuledOut() string {
	var names []string
	for _, f := range c.Figures {
		if !f.main {
			continue
		}
		name := string(f.kind)
		if f.onEqualMachine().High > c.maxRegression && f.accepted == nil {
			// This is a short latency, which has passed because its change is below the resolution.
			name += fmt.Sprintf(" (only above %g ms)", c.latencyResolutionMs)
		}
		names = append(names, name)
	}
	return fmt.Sprintf("a regression above %.4g %% is ruled out, over all requests, for: %s", 100*c.maxRegression, strings.Join(names, ", "))
}

// leastCertainFigures returns, for each kind of figure and of work, the unresolved one that could hide the largest regression.
func (c Comparison) leastCertainFigures() []Figure {
	var chosen []Figure
	for _, measured := range c.Figures {
		if measured.main || measured.Verdict != Unresolved {
			continue
		}
		f := measured.onEqualMachine()
		index := slices.IndexFunc(chosen, func(other Figure) bool { return other.kind == f.kind && other.work == f.work })
		if index < 0 {
			chosen = append(chosen, f)
		} else if f.isLessCertainThan(chosen[index]) {
			chosen[index] = f
		}
	}
	return chosen
}

// isLessCertainThan compares two figures of one kind, which have either confidence intervals or detection limits.
func (f Figure) isLessCertainThan(other Figure) bool {
	return f.High > other.High || f.detectionLimit > other.detectionLimit
}

// describeUpperBound says how bad an unresolved figure could be.
func describeUpperBound(f Figure) string {
	switch {
	case f.detectionLimit > 0:
		return "up to " + formatValue(f.detectionLimit)
	case f.hasInterval() && f.kind == throughput:
		return "down to " + formatChange(f.inUsualUnit().Low)
	case f.hasInterval():
		return "up to " + formatChange(f.High)
	default:
		return "any change, with so few requests"
	}
}

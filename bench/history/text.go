package history

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// WriteText writes the trends of all series for people.
func WriteText(w io.Writer, all []*Series) error {
	var b strings.Builder
	for _, s := range all {
		s.write(&b)
	}
	if len(all) == 0 {
		b.WriteString("The history has results, but none is valid.\n")
	}
	_, err := io.WriteString(w, plaintext.Escape(b.String()))
	return err
}

func (s *Series) write(b *strings.Builder) {
	first, last := s.Runs[0], s.Runs[len(s.Runs)-1]
	e := last.Environment
	fmt.Fprintf(b, "%s: %s\n", last.Scenario.Name, last.Load)
	fmt.Fprintf(b, "Server:  Nacos %s\n", last.Target.Version)
	fmt.Fprintf(b, "Machine: %d × %s, %s/%s\n", e.CPUs, e.CPU, e.OS, e.Arch)
	fmt.Fprintf(b, "Results: %d, from %s to %s", len(s.Runs), first.Start.Format(time.DateOnly), last.Start.Format(time.DateOnly))
	if s.Doubtful > 0 {
		fmt.Fprintf(b, "; %d others are left out, because they are not valid", s.Doubtful)
	}
	b.WriteString("\n\n")
	trends := s.Trends()
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "first\tnow\tchange\ttrend\t")
	for _, t := range trends {
		old, now := median(t.Values), median(t.Values)
		if n := len(t.Changes); n > 0 {
			old, now = t.Changes[0].Old, t.Changes[n-1].New
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", result.Milliseconds(old), result.Milliseconds(now), difference(old, now),
			curve(t.Values), t.Name)
	}
	table.Flush()
	fmt.Fprintf(b, "\n%s\n", s.verdict(trends))
}

func difference(old, now float64) string {
	if old == now {
		return "+0.0 %"
	}
	return compare.Figure{Old: old, New: now}.Difference()
}

// verdict names the changes that a comparison confirms, and then the others.
func (s *Series) verdict(trends []Trend) string {
	var b, others strings.Builder
	explained := map[*result.Run]bool{}
	for _, t := range trends {
		for _, c := range t.Changes {
			what := fmt.Sprintf("since %s: %s: %s", name(c.After), t.Name, difference(c.Old, c.New))
			if c.Outcome != compare.Worse && c.Outcome != compare.Better {
				fmt.Fprintf(&others, "Also changed %s\n", what)
				continue
			}
			fmt.Fprintf(&b, "Verdict: %s %s\n", c.Outcome, what)
			if !explained[c.After] {
				explained[c.After] = true
				c.writeCauses(&b)
			}
		}
	}
	switch {
	case len(s.failing) > 0:
		outcome, first := "unknown", s.failing[0]
		if compare.Series(s.Runs[max(0, len(s.Runs)-longest):], s.failing).Outcome() == compare.Worse {
			outcome = "worse"
		}
		fmt.Fprintf(&b, "Verdict: %s since %s: no result is valid any more: %s\n",
			outcome, name(first), strings.Join(first.Verdict.Reasons, "; "))
	case !slices.ContainsFunc(trends, func(t Trend) bool { return !t.Control }):
		return "Verdict: unknown: the results have no figures of the server.\n"
	case len(s.Runs) < Enough:
		return fmt.Sprintf("Verdict: unknown: %d results are needed to tell a change from chance.\n", Enough)
	case b.Len() == 0:
		b.WriteString("Verdict: no change that is clearly better or worse.\n")
	}
	return b.String() + others.String()
}

func (c Change) writeCauses(b *strings.Builder) {
	if c.Before.Commit != "" && c.After.Commit != "" && c.Before.Commit != c.After.Commit {
		fmt.Fprintf(b, "  The cause is probably one of these commits: git log %s..%s\n", c.Before.Commit, c.After.Commit)
	}
	for _, doubt := range c.Doubts {
		fmt.Fprintf(b, "  Doubt: %s\n", doubt)
	}
}

// name names a result by the commit, or the version of the server, and the day.
func name(r *result.Run) string {
	return fmt.Sprintf("%s (%s)", cmp.Or(r.Commit, "Nacos "+r.Target.Version), r.Start.Format(time.DateOnly))
}

// curve draws the last values with a character for each.
func curve(values []float64) string {
	const most = 40
	levels := []rune("▁▂▃▄▅▆▇█")
	values = values[max(0, len(values)-most):]
	low, high := slices.Min(values), slices.Max(values)
	var b strings.Builder
	for _, v := range values {
		level := 0
		if high > low {
			level = int((v - low) / (high - low) * float64(len(levels)-1))
		}
		b.WriteRune(levels[level])
	}
	return b.String()
}

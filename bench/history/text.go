package history

import (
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
	var summaries []Summary
	for _, s := range all {
		summaries = append(summaries, s.Summary(time.Time{}))
	}
	return WriteSummaries(w, summaries)
}

// WriteSummaries is WriteText for series that are evaluated already.
func WriteSummaries(w io.Writer, all []Summary) error {
	var b strings.Builder
	for _, s := range all {
		s.write(&b)
	}
	if len(all) == 0 {
		b.WriteString("The result history has results, but none is valid.\n")
	}
	_, err := io.WriteString(w, plaintext.Escape(b.String()))
	return err
}

func (s Summary) write(b *strings.Builder) {
	first := s.Results[0]
	last := s.Results[len(s.Results)-1]
	e := s.Environment
	fmt.Fprintf(b, "%s: %s\n", s.Scenario, s.Test())
	fmt.Fprintf(b, "Server:  Nacos %s\n", s.Target.Version)
	fmt.Fprintf(b, "Machine: %d × %s, %s/%s\n", e.CPUs, e.CPU, e.OS, e.Arch)
	fmt.Fprintf(b, "Results: %d, from %s to %s", len(s.Results), first.Start.Format(time.DateOnly), last.Start.Format(time.DateOnly))
	if s.LeftOut > 0 {
		fmt.Fprintf(b, "; %d others are left out, because they are not valid", s.LeftOut)
	}
	b.WriteString("\n\n")
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "first\tnow\tchange\ttrend\t")
	for _, f := range s.Figures {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n",
			result.Milliseconds(f.First), result.Milliseconds(f.Now), f.Difference(), curve(f.Known()), f.Name)
	}
	table.Flush()
	fmt.Fprintf(b, "\n%s\n\n", strings.Join(s.Lines(), "\n"))
}

func difference(old, now float64) string {
	if old == now {
		return "+0.0 %"
	}
	return compare.Figure{Old: old, New: now}.Difference()
}

// Lines returns the verdict for people. Causes and doubts follow their finding, indented.
func (s Summary) Lines() (lines []string) {
	var others []string
	explained := map[time.Time]bool{}
	for _, f := range s.Findings {
		if f.Outcome == Changed {
			others = append(others, "Also changed "+f.String())
			continue
		}
		lines = append(lines, fmt.Sprintf("Verdict: %s %s", f.Word(), f))
		if !explained[f.Since.Start] {
			explained[f.Since.Start] = true
			for _, cause := range f.Causes() {
				lines = append(lines, "  "+cause)
			}
		}
	}
	if len(lines) == 0 {
		if s.Doubt != "" {
			return []string{"Verdict: unknown: " + s.Doubt + "."}
		}
		lines = []string{"Verdict: no change that is clearly better or worse."}
	}
	return append(lines, others...)
}

// curve draws the last values with a character for each.
func curve(values []float64) string {
	const maxCharacters = 40
	levels := []rune("▁▂▃▄▅▆▇█")
	values = values[max(0, len(values)-maxCharacters):]
	low := slices.Min(values)
	high := slices.Max(values)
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

package result

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Headline returns the result in one or two sentences.
func (c *Capacity) Headline() string {
	text := "No fleet was shown to hold."
	if c.Applications > 0 {
		text = "Holds "
		if c.BrokenAt == 0 {
			text += "at least "
		}
		text += fmt.Sprintf("%s applications with %s instances", withCommas(c.Applications), withCommas(c.Instances))
		if c.Shape.Deployment > 0 {
			tenths := 10 * c.Applications / c.Shape.Deployment // rounded down, so that too small a server never has 1.0
			text += fmt.Sprintf(", %.1f times your deployment", float64(tenths)/10)
		}
		text += "."
	}

	if c.BrokenAt > 0 {
		text += fmt.Sprintf(" At %s, %s.", withCommas(c.BrokenAt), breaches(c.Causes))
	}
	return text
}

// Range describes the sizes between which the capacity lies, or returns "" if one of them is not known.
func (c *Capacity) Range() string {
	if c.Applications == 0 || c.BrokenAt == 0 {
		return ""
	}

	width := float64(c.BrokenAt-c.Applications) / float64(c.BrokenAt+c.Applications)
	return fmt.Sprintf("%s–%s applications (± %.0f %%)", withCommas(c.Applications), withCommas(c.BrokenAt), 100*width)
}

func withCommas(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}

func breaches(broken []Promise) string {
	var clauses []string
	for _, p := range broken {
		clauses = append(clauses, promises[p].breach)
	}
	return strings.Join(clauses, ", and ")
}

// Outcome says in a few words how the step ended.
func (s FleetStep) Outcome() string {
	switch {
	case s.Held() && s.Short:
		return "held in a short step"
	case s.Held():
		return "held"
	case s.Disturbance != "":
		return "disturbed: " + breaches(s.Broken())
	}
	return breaches(s.Broken())
}

// Table returns a row of headings, and a row for each step.
func (c *Capacity) Table() [][]string {
	checked := slices.DeleteFunc(Promises(), func(p Promise) bool {
		return !slices.ContainsFunc(c.Steps, func(s FleetStep) bool { return s.Promises[p].Total > 0 })
	})

	headings := []string{"applications"}
	for _, p := range checked {
		headings = append(headings, string(p))
	}
	rows := [][]string{append(headings, "server", "load generator", "outcome")}

	for _, s := range c.Steps {
		row := []string{withCommas(s.Applications)}
		for _, p := range checked {
			row = append(row, p.cell(s.Promises[p]))
		}
		rows = append(rows, append(row, s.Server.String(), s.Generator.String(), s.Outcome()))
	}
	return rows
}

// Legend explains the table.
func (*Capacity) Legend() string {
	return "Steps, with the share of failed checks or the longest wait for each promise"
}

func (p Promise) cell(c Checks) string {
	if c.Total == 0 {
		return "-"
	}
	value, unit := p.Figure(c)
	if c.Violated > 0 && value < 0.1 {
		return "< 0.1 " + unit
	}
	return fmt.Sprintf("%.1f %s", value, unit)
}

func (r Resources) String() string {
	if r == (Resources{}) {
		return "-"
	}
	return fmt.Sprintf("%.2f cores, %d MiB", r.Cores, r.Memory>>20)
}

// Remarks returns what a reader of a capacity must know beside its headline and its steps.
func (r *Run) Remarks() []string {
	var lines []string
	if r.Capacity != nil && r.Capacity.Range() != "" {
		lines = append(lines, "Range: "+r.Capacity.Range()+", from the largest fleet that always held to the smallest that always broke")
	}

	lines = append(lines, r.Verdict.Reasons...)
	if r.Stop != nil {
		lines = append(lines, "Partial: "+r.Stop.Message)
	}
	for _, t := range r.Thresholds {
		lines = append(lines, "Threshold "+t.String())
	}
	for _, failure := range r.Cleanup.Failures() {
		lines = append(lines, "FAILED: "+failure)
	}
	for _, problem := range slices.Concat(r.Problems, r.Cleanup.Notes()) {
		lines = append(lines, "Note: "+problem)
	}
	return lines
}

// WriteCapacitySummary is WriteText for a search for the capacity, without the table of its steps.
func (r *Run) WriteCapacitySummary(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", r.Capacity.Headline())
	fmt.Fprintf(&b, "Server:  %s (Nacos %s)\n", r.Target.Name, r.Target.Version)
	fmt.Fprintf(&b, "Fleet:   %s; version %d\n", r.Load, r.Capacity.Version())
	fmt.Fprintf(&b, "Verdict: %s\n", r.Verdict.Value)
	for _, line := range r.Remarks() {
		fmt.Fprintf(&b, "         %s\n", plaintext.Line(line))
	}

	_, err := io.WriteString(w, plaintext.Escape(b.String()))
	return err
}

func (r *Run) writeCapacity(w io.Writer) error {
	if err := r.WriteCapacitySummary(w); err != nil {
		return err
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\n%s:\n", r.Capacity.Legend())
	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range r.Capacity.Table() {
		fmt.Fprintln(table, strings.Join(row, "\t"))
	}
	table.Flush()

	_, err := io.WriteString(w, plaintext.Escape(b.String()))
	return err
}

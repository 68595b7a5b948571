package result

import (
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Meaning explains an outcome in one sentence.
func (v Value) Meaning() string { return meanings[v] }

var meanings = map[Value]string{
	Valid:          "the server kept up with the plan, and these figures describe it",
	GeneratorLimit: "the load generator was the limit, or was disturbed: the server may be faster than these figures",
	TargetLimit:    "the server was slower than the plan: its rate here is the most that it can do",
	Unstable:       "the server changed during the run: run longer",
	NotExercised:   "too many requests failed or had no effect: these figures do not describe the server",
}

// Values returns all outcomes, the best one first.
func Values() []Value {
	return []Value{Valid, TargetLimit, GeneratorLimit, Unstable, NotExercised}
}

// WriteText writes the result for people.
func (r *Run) WriteText(w io.Writer) error {
	if r.Capacity != nil {
		return r.writeCapacity(w)
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\n%s: %s\n", r.Scenario.Name, r.Scenario.Description)
	fmt.Fprintf(&b, "Server:  %s (Nacos %s)\n", r.Target.Name, r.Target.Version)
	fmt.Fprintf(&b, "Load:    %s\n", r.Load)
	if tool := r.Tool.Title(); tool != "" {
		fmt.Fprintf(&b, "Tool:    %s\n", tool)
	}
	if r.Stop != nil {
		fmt.Fprintf(&b, "Partial: %s after %g s of %g s\n", r.Stop.Message, math.Round(10*r.length())/10, r.Load.Duration)
	}
	fmt.Fprintf(&b, "Verdict: %s: %s\n", r.Verdict.Value, r.Verdict.Value.Meaning())
	for _, reason := range r.Verdict.Reasons {
		fmt.Fprintf(&b, "         %s\n", reason)
	}
	for _, t := range r.Thresholds {
		fmt.Fprintf(&b, "Threshold %s\n", t)
	}
	r.writeSteps(&b)
	r.writeTable(&b)
	r.writeErrors(&b)
	const nextLine = "\n                "
	fmt.Fprintf(&b, "\nLoad generator: %s\n", strings.Join(r.GeneratorCost(), nextLine))
	if cost := r.ServerCost(); len(cost) > 0 {
		fmt.Fprintf(&b, "Server:         %s\n", strings.Join(cost, nextLine))
	}
	for _, line := range r.Observations() {
		fmt.Fprintln(&b, line)
	}
	for _, figure := range r.Scenario.Published {
		fmt.Fprintf(&b, "Published: %s\n", figure)
	}
	for _, failure := range r.Cleanup.Failures() {
		fmt.Fprintf(&b, "FAILED: %s\n", failure)
	}
	for _, problem := range slices.Concat(r.Problems, r.Cleanup.Notes()) {
		fmt.Fprintf(&b, "Note: %s\n", problem)
	}
	_, err := io.WriteString(w, plaintext.Escape(b.String()))
	return err
}

func (l Load) String() string {
	if l.Fleet != "" {
		return l.Fleet
	}

	text := fmt.Sprintf("%d workers, each with one request after the other,", l.Workers)
	switch {
	case l.Rate == 0 && l.Workers == 1:
		text = "one request after the other"
	case l.RampTo > 0:
		text = fmt.Sprintf("from %.0f to %.0f requests/s", l.Rate, l.RampTo)
	case l.Rate > 0:
		text = fmt.Sprintf("%.0f requests/s", l.Rate)
	}
	switch {
	case l.OneNode:
		text += fmt.Sprintf(" on one of %d nodes", l.Nodes)
	case l.Nodes > 1:
		text += fmt.Sprintf(" on %d nodes", l.Nodes)
	}
	if l.API != "" {
		text += " with HTTP " + l.API
	}
	if l.PerClient && l.Instances == 0 {
		return fmt.Sprintf("%s for %g s, %d clients and %d configurations", text, l.Duration, l.Connections, l.Services)
	}
	if l.PerClient {
		return fmt.Sprintf("%s for %g s, %d clients with %d instances each in %d services",
			text, l.Duration, l.Connections, l.Instances, l.Services)
	}
	return fmt.Sprintf("%s for %g s, %d services with %d instances each", text, l.Duration, l.Services, l.Instances)
}

func (r *Run) length() float64 {
	if len(r.Seconds) == 0 {
		return 0
	}
	return r.Seconds[len(r.Seconds)-1].End
}

// writeTable writes the figures of each operation. Latencies are those that a client sees: from the planned time.
func (r *Run) writeTable(b *strings.Builder) {
	rows := []Operation{r.Total}
	if len(r.Operations) > 1 {
		rows = append(slices.Clone(r.Operations), r.Total)
	}
	b.WriteString("\nLatency in ms, from the time when a request was due:\n")
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "requests\tfailed\tdropped\tper second\tmean\tp50\tp99\tp99.9\tlongest\t  operation\t")
	for _, o := range rows {
		fmt.Fprintf(table, "%d\t%d\t%d\t%.0f\t%s\t%s\t%s\t%s\t%s\t  %s\t\n",
			o.Planned, o.Failed, o.Dropped, o.Rate, Milliseconds(o.Response.Mean),
			Milliseconds(o.Response.P50), Milliseconds(o.Response.P99), Milliseconds(o.Response.P999), Milliseconds(o.Response.Max), o.Name)
	}
	table.Flush()
	fmt.Fprintf(b, "From the time when it was sent: p50 %s, p99 %s, longest %s ms.\n",
		Milliseconds(r.Total.Service.P50), Milliseconds(r.Total.Service.P99), Milliseconds(r.Total.Service.Max))
}

// writeSteps writes how the highest rate was found.
func (r *Run) writeSteps(b *strings.Builder) {
	if len(r.Steps) == 0 {
		return
	}
	b.WriteString("\nRates that were tried before, with latencies in ms:\n")
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "planned/s\tdone/s\tp50\tp99\t  verdict\t")
	for _, s := range r.Steps {
		fmt.Fprintf(table, "%.0f\t%.0f\t%s\t%s\t  %s\t\n",
			s.Rate, s.Achieved, Milliseconds(s.Response.P50), Milliseconds(s.Response.P99), s.Verdict)
	}
	table.Flush()
}

// Milliseconds writes milliseconds with three digits, "-" for a percentile that is not known.
func Milliseconds(ms float64) string {
	switch {
	case ms == 0:
		return "-"
	case ms < 100:
		return fmt.Sprintf("%.3g", ms)
	}
	return fmt.Sprintf("%.0f", ms)
}

// writeErrors lists the most frequent errors.
func (r *Run) writeErrors(b *strings.Builder) {
	const most = 5
	texts := slices.SortedFunc(maps.Keys(r.Total.Errors), func(x, y string) int {
		if r.Total.Errors[x] != r.Total.Errors[y] {
			return int(r.Total.Errors[y] - r.Total.Errors[x])
		}
		return strings.Compare(x, y)
	})
	if len(texts) == 0 {
		return
	}
	b.WriteString("\nErrors:\n")
	for _, text := range texts[:min(most, len(texts))] {
		fmt.Fprintf(b, "%8d  %s\n", r.Total.Errors[text], plaintext.Line(text))
	}
	if more := len(texts) - most; more > 0 {
		fmt.Fprintf(b, "          and %d others\n", more)
	}
}

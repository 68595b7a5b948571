package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// WriteMarkdown writes a summary for a pull request, about one result, or about an old and a new one.
func WriteMarkdown(w io.Writer, results ...*Result) error {
	return Summary{Comparison: comparison(results), Results: results}.WriteMarkdown(w)
}

// WriteMarkdown writes the summary for a pull request or a CI job.
func (s Summary) WriteMarkdown(w io.Writer) error {
	var b strings.Builder
	if s.Comparison != nil {
		markdownComparison(&b, *s.Comparison, s.judgedThresholds())
	}
	for _, t := range s.Thresholds {
		fmt.Fprintf(&b, "- Threshold %s\n", plaintext.Code(t.String()))
	}
	for _, failure := range s.CleanupFailures {
		fmt.Fprintf(&b, "- Failed: %s\n", plaintext.Code(failure))
	}
	for _, r := range s.Results {
		if r.Capacity != nil {
			markdownCapacity(&b, r)
			continue
		}
		fmt.Fprintf(&b, "### %s %s: %s\n\n", r.Label("Load test"), plaintext.Code(r.Scenario.Name), conclusion(r))
		fmt.Fprintf(&b, "The verdict is **%s**: %s.\n", r.Verdict.Value, r.Verdict.Value.Meaning())
		for _, reason := range r.Verdict.Reasons {
			fmt.Fprintf(&b, "- %s\n", plaintext.Code(reason))
		}
		for _, t := range r.Thresholds {
			fmt.Fprintf(&b, "- Threshold %s\n", plaintext.Code(t.String()))
		}
		if r.Stop != nil {
			fmt.Fprintf(&b, "- The result is partial: %s.\n", plaintext.Code(r.Stop.Message))
		}
		for _, problem := range slices.Concat(r.Cleanup.Failures(), r.Observations(), r.Problems, r.Cleanup.Notes()) {
			fmt.Fprintf(&b, "- Note: %s\n", plaintext.Code(problem))
		}
		b.WriteString("\nLatency in ms, from the time when a request was due:\n\n")
		b.WriteString("| operation | requests | failed | dropped | per second | mean | 50 % | 99 % | longest |\n")
		b.WriteString("|---|--:|--:|--:|--:|--:|--:|--:|--:|\n")
		for _, o := range r.Rows() {
			fmt.Fprintf(&b, "| %s | %d | %d | %d | %s | %s | %s | %s | %s |\n", cell(o.Name), o.Planned, o.Failed, o.Dropped, number(o.Rate),
				latency(o.Response.Mean), latency(o.Response.P50), latency(o.Response.P99), latency(o.Response.Max))
		}
		markdownFacts(&b, r)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func markdownFacts(b *strings.Builder, r *Result) {
	b.WriteString("\n<details><summary>Test and environment</summary>\n\n")
	for _, fact := range r.Facts() {
		for _, value := range fact.Values {
			fmt.Fprintf(b, "- %s: %s\n", fact.Label, plaintext.Code(value))
		}
	}
	b.WriteString("\n</details>\n\n")
}

func markdownComparison(b *strings.Builder, c compare.Comparison, thresholds []result.Threshold) {
	fmt.Fprintf(b, "### %s%s\n\n", headline(c), thresholdRemark(thresholds))
	for _, reason := range c.Reasons() {
		fmt.Fprintf(b, "- %s\n", plaintext.Code(reason))
	}
	b.WriteString("\n")
	if len(c.Figures) == 0 {
		return
	}
	markdownRows(b, c.MainRows())
	b.WriteString("<details><summary>All figures</summary>\n\n")
	markdownRows(b, c.Rows())
	b.WriteString("</details>\n\n")
}

func markdownRows(b *strings.Builder, rows []compare.Row) {
	b.WriteString("| figure | old | new | change | outcome |\n|---|--:|--:|--:|---|\n")
	for _, row := range rows {
		fmt.Fprintf(b, "| %s | %s | %s | %s | %s |\n", cell(row.Name), number(row.Old), number(row.New), row.Change, row.Outcome())
	}
	b.WriteString("\n")
}

// cell returns a text of a server or a user for a table.
func cell(text string) string { return strings.ReplaceAll(plaintext.Code(text), "|", `\|`) }

func headline(c compare.Comparison) string {
	if len(c.Figures) == 0 && c.Outcome() == compare.Unresolved {
		return "The results cannot be compared"
	}
	isTolerated := func(r compare.Row) bool { return r.Tolerated != "" }
	if c.Outcome() == compare.Same && slices.ContainsFunc(c.Rows(), isTolerated) {
		return "The server has changed, but within the tolerance"
	}
	return map[compare.Outcome]string{
		compare.Better:     "The server is better than before",
		compare.Worse:      "The server is worse than before",
		compare.Same:       "The server is as fast as before",
		compare.Unresolved: "A regression is neither shown nor ruled out",
	}[c.Outcome()]
}

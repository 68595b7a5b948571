package reports

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// row has a fact about each server, in their order.
type row struct {
	Name  string
	Cells []share
}

// share is how many of the checks that ran passed. Text replaces the numbers.
type share struct {
	Passed, Ran int
	Text        string
}

func (s share) String() string {
	switch {
	case s.Text != "":
		return s.Text
	case s.Ran == 0:
		return "–"
	}
	return fmt.Sprintf("%d of %d", s.Passed, s.Ran)
}

// Hue is the colour of the share, from 0 for red to 120 for green. Only a server that passes all is green: one failure among many
// checks must be seen.
func (s share) Hue() int {
	const green, yellow = 120, 55
	if s.Passed == s.Ran {
		return green
	}
	return yellow * s.Passed / s.Ran
}

// kind returns that of the first run, which chooses the words of the comparison.
func (c *Comparison) kind() RunKind {
	if len(c.Servers) == 0 {
		return ConformanceRun
	}
	return c.Servers[0].Kind
}

// facts returns the release line, the date and the verdict of the servers.
func (c *Comparison) facts() []row {
	lines := row{Name: "release line"}
	dates := row{Name: "date"}
	verdicts := row{Name: "verdict"}
	for _, s := range c.Servers {
		lines.Cells = append(lines.Cells, share{Text: s.Line})
		dates.Cells = append(dates.Cells, share{Text: s.Start.UTC().Format(time.DateOnly)})
		verdicts.Cells = append(verdicts.Cells, share{Text: s.Conclusion()})
	}
	return []row{lines, dates, verdicts}
}

func (c *Comparison) total() []row { return c.shares(func(CheckResult) string { return "all areas" }) }

// byArea returns the areas in which a check has run.
func (c *Comparison) byArea() []row {
	return slices.DeleteFunc(c.shares(func(c CheckResult) string { return c.Area }), func(r row) bool { return !hasRun(r.Cells) })
}

func hasRun(cells []share) bool {
	return slices.ContainsFunc(cells, func(s share) bool { return s.Ran > 0 })
}

// shares groups the checks by a property, in the order of the first server that has it.
func (c *Comparison) shares(property func(CheckResult) string) []row {
	index := map[string]int{}
	var rows []row
	for i, s := range c.Servers {
		for _, check := range s.Checks {
			name := property(check)
			at, known := index[name]
			if !known {
				at = len(rows)
				index[name] = at
				rows = append(rows, row{name, make([]share, len(c.Servers))})
			}
			cell := &rows[at].Cells[i]
			if ran(check.Verdict) {
				cell.Ran++
			}
			if check.Verdict == Pass {
				cell.Passed++
			}
		}
	}
	return rows
}

// WriteMarkdown writes who passes what and what has changed, for the page of a CI job or a README.
func (c *Comparison) WriteMarkdown(w io.Writer) error {
	var b strings.Builder
	c.writeTable(&b, "checks passed", slices.Concat(c.facts(), c.total(), c.byArea()), mostMarkdown/4)
	for _, s := range c.Servers {
		if s.Before == nil {
			continue
		}
		fmt.Fprintf(&b, "\n#### %s since %s: %s\n\n", plaintext.Code(s.Name), s.Before.Start.UTC().Format(time.DateOnly), Number(len(s.Changes), "change"))
		for i, change := range s.Changes {
			if b.Len() > mostMarkdown/2 {
				fmt.Fprintf(&b, "- and %d more\n", len(s.Changes)-i)
				break
			}
			fmt.Fprintf(&b, "- %s: %s\n", plaintext.Code(change.Check), plaintext.Code(change.String()))
		}
	}
	unmet := slices.DeleteFunc(c.shares(func(c CheckResult) string { return c.Requirement }), func(r row) bool {
		return !slices.ContainsFunc(r.Cells, func(s share) bool { return s.Passed < s.Ran })
	})
	if len(unmet) > 0 {
		fmt.Fprintf(&b, "\n<details><summary>%s that a %s does not meet</summary>\n\n", Number(len(unmet), "requirement"), c.kind().subject())
		c.writeTable(&b, "requirement", unmet, mostMarkdown)
		b.WriteString("\n</details>\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeTable writes rows until the text has the given size.
func (c *Comparison) writeTable(b *strings.Builder, title string, rows []row, most int) {
	fmt.Fprintf(b, "| %s |", title)
	for _, s := range c.Servers {
		fmt.Fprintf(b, " %s |", cell(s.Name))
	}
	b.WriteString("\n|---|" + strings.Repeat("--:|", len(c.Servers)) + "\n")
	for i, r := range rows {
		if b.Len() > most {
			fmt.Fprintf(b, "\n%d more are in %s.\n", len(rows)-i, HTMLFile)
			return
		}
		fmt.Fprintf(b, "| %s |", cell(r.Name))
		for _, s := range r.Cells {
			if s.Text != "" {
				s.Text = cell(s.Text)
			}
			fmt.Fprintf(b, " %s |", s)
		}
		b.WriteString("\n")
	}
}

// String describes the change: "fail, was pass".
func (c Change) String() string {
	if c.Before == "" {
		return string(c.After) + ", new"
	}
	return fmt.Sprintf("%s, was %s", c.After, c.Before)
}

// Save writes the comparison to a directory.
func (c *Comparison) Save(dir string) error {
	var problems []error
	for file, write := range map[string]func(io.Writer) error{HTMLFile: c.WriteHTML, MarkdownFile: c.WriteMarkdown} {
		problems = append(problems, atomicfile.Write(filepath.Join(dir, file), 0o644, write))
	}
	return errors.Join(problems...)
}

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
	"github.com/nacos-tck/nacos-tck/internal/page"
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

// comparedArea has the results of all servers for the requirements of an area.
type comparedArea struct {
	Name         string
	Requirements []*comparedRequirement
}

type comparedRequirement struct {
	ID, Sentence string
	Level        Level
	Cells        []share
	Checks       []*comparedCheck
}

// comparedCheck has the results of the servers that do not pass.
type comparedCheck struct {
	ID, Name string
	// Verdict is pass, or fail if a server does not pass.
	Verdict  Verdict
	Failures []comparedFailure
}

type comparedFailure struct {
	Server  string
	Verdict Verdict
	Reason  string
}

// areas groups the requirements by area, without the checks that have run on no server.
func (c *Comparison) areas() []comparedArea {
	requirements := map[string]*comparedRequirement{}
	checks := map[string]*comparedCheck{}
	for _, r := range c.shares(func(c CheckResult) string { return c.Requirement }) {
		requirements[r.Name] = &comparedRequirement{ID: r.Name, Cells: r.Cells}
	}
	index := map[string]int{}
	var areas []comparedArea
	for _, s := range c.Servers {
		for _, result := range s.Checks {
			if !ran(result.Verdict) {
				continue
			}
			at, known := index[result.Area]
			if !known {
				at = len(areas)
				index[result.Area] = at
				areas = append(areas, comparedArea{Name: result.Area})
			}
			r := requirements[result.Requirement]
			if len(r.Checks) == 0 {
				r.Sentence = result.Sentence
				r.Level = result.Level
				areas[at].Requirements = append(areas[at].Requirements, r)
			}
			check := checks[result.ID]
			if check == nil {
				check = &comparedCheck{ID: result.ID, Name: strings.TrimPrefix(result.ID, result.Requirement+"."), Verdict: Pass}
				checks[result.ID] = check
				r.Checks = append(r.Checks, check)
			}
			if result.Verdict != Pass {
				check.Verdict = Fail
				check.Failures = append(check.Failures, comparedFailure{s.Name, result.Verdict, result.Reason})
			}
		}
	}
	return areas
}

// WriteHTML writes the comparison as a page that needs no other files.
func (c *Comparison) WriteHTML(w io.Writer) error {
	return page.Page{
		Title:   "Conformance of " + Number(len(c.Servers), c.kind().subject()),
		Content: reportContent.Lookup("comparison"), Script: reportScript,
		Data: struct {
			Kind        RunKind
			Servers     []Server
			Rows, Total []row
			Areas       []comparedArea
			Occurring   []Verdict
		}{Kind: c.kind(), Servers: c.Servers, Rows: c.byArea(), Total: c.total(), Areas: c.areas(), Occurring: []Verdict{Pass, Fail}},
	}.Write(w)
}

// Save writes the comparison to a directory.
func (c *Comparison) Save(dir string) error {
	var problems []error
	for file, write := range map[string]func(io.Writer) error{HTMLFile: c.WriteHTML, MarkdownFile: c.WriteMarkdown} {
		problems = append(problems, atomicfile.Write(filepath.Join(dir, file), 0o644, write))
	}
	return errors.Join(problems...)
}

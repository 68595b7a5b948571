//go:build linux

package main

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"text/template"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

//go:embed page.md.tmpl
var pageText string

var pageTemplate = template.Must(template.New("page").Funcs(template.FuncMap{"join": strings.Join}).Parse(pageText))

// page is the data of one part of pageTemplate.
type page struct {
	Rules []plan.Rule
	Rows  []row
	// Ran counts the cells with a result. Right counts those whose latest result is right.
	Ran, Right int
	// Harmless counts the cells in whose latest result all proofs hold.
	Harmless int
}

// row is a cell in the table.
type row struct {
	plan.Cell
	Latest string
	// Reasons has a line for each step of the latest result that is not simply right.
	Reasons []string
}

// writingHeading begins the second part of the page.
const writingHeading = "## The further commands that write\n"

// WritePage writes the page with all cells of a matrix, also those that were not run. The page has a part for each group of cells. If
// the store has no result for a group, that part of an existing page stays.
func (s Store) WritePage(file string, m plan.Matrix) error {
	existing, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	oldEveryday, oldWriting, _ := strings.Cut(string(existing), "\n"+writingHeading)

	everyday, err := s.part("everyday", m.Cells(), m.Rules, oldEveryday)
	if err != nil {
		return err
	}
	writing, err := s.part("writing", m.WritingCells(), m.Rules, oldWriting)
	if err != nil {
		return err
	}

	return atomicfile.Write(file, 0o644, func(w io.Writer) error {
		_, err := io.WriteString(w, everyday+"\n"+writingHeading+writing)
		return err
	})
}

// part returns the text of a template for some cells, or the old text if none of them has a result.
func (s Store) part(name string, cells []plan.Cell, rules []plan.Rule, old string) (string, error) {
	p := page{Rules: rules}
	for _, cell := range cells {
		history, err := s.History(cell)
		if err != nil {
			return "", err
		}
		p.add(cell, history)
	}
	if p.Ran == 0 && old != "" {
		return old, nil
	}

	var text strings.Builder
	err := pageTemplate.ExecuteTemplate(&text, name, p)
	return text.String(), err
}

func (p *page) add(cell plan.Cell, history History) {
	if len(history) == 0 {
		p.Rows = append(p.Rows, row{Cell: cell, Latest: "not run"})
		return
	}
	p.Ran++
	if history.IsRight() {
		p.Right++
	}
	if history.latest().isHarmless() {
		p.Harmless++
	}
	p.Rows = append(p.Rows, row{Cell: cell, Latest: summary(history.latest()), Reasons: reasons(history.latest())})
}

// summary names the steps of each grade other than right: "**wrong**: doctor; explained: snapshot, upgrade (2026-12-26)".
func summary(a Attempt) string {
	var parts []string
	switch {
	case a.Error != "":
		parts = append(parts, "**not started**")
	case len(a.Problems()) == 0:
		parts = append(parts, "right")
	}
	for _, grade := range []matrix.Grade{matrix.Harm, matrix.Wrong, matrix.Inconclusive} {
		if names := stepsWith(a, grade); names != "" {
			parts = append(parts, fmt.Sprintf("**%s**: %s", grade, names))
		}
	}
	if names := stepsWith(a, matrix.Explained); names != "" {
		parts = append(parts, "explained: "+names)
	}
	return fmt.Sprintf("%s (%s)", strings.Join(parts, "; "), a.Start.Format(time.DateOnly))
}

func stepsWith(a Attempt, grade matrix.Grade) string {
	var names []string
	for _, step := range a.Steps() {
		if step.Grade == grade {
			names = append(names, step.Name)
		}
	}
	return strings.Join(names, ", ")
}

func reasons(a Attempt) (lines []string) {
	texts := a.Problems()
	for _, step := range a.Steps() {
		if step.Grade == matrix.Explained {
			texts = append(texts, step.Name+": "+step.String())
		}
	}
	for _, text := range texts {
		lines = append(lines, strings.Join(strings.Fields(text), " "))
	}
	return lines
}

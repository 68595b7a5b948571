package report

import (
	"encoding/json"
	"errors"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/page"
	"github.com/nacos-tck/nacos-tck/reports"
)

// FiguresFile has the comparison of a pair as JSON.
const FiguresFile = "comparison.json"

// Pair describes a test of two servers in turns.
type Pair struct {
	// Summary must have a comparison.
	Summary  Summary
	Tool     reports.Tool
	Scenario string
	Old, New Server
	// Environment is the machine of the load generator.
	Environment result.Environment
	// Start is when the test began.
	Start time.Time
}

// Server names one server of a pair.
type Server struct {
	Name    string `json:"name"`
	Version string `json:"version"`
}

// Save writes the page, the figures and the files for CI to a directory.
func (p Pair) Save(directory string) error {
	return errors.Join(
		p.Summary.Save(directory),
		atomicfile.Write(filepath.Join(directory, PageFile), 0o644, p.writeHTML),
		atomicfile.Write(filepath.Join(directory, FiguresFile), 0o644, p.writeJSON),
	)
}

// rowGroup has the figures of one scenario.
type rowGroup struct {
	Name    string
	IsWorse bool
	Rows    []compare.Row
}

func (p Pair) groups() (all []*rowGroup) {
	for _, row := range p.Summary.Comparison.Rows() {
		name, figure := p.splitName(row)
		if len(all) == 0 || all[len(all)-1].Name != name {
			all = append(all, &rowGroup{Name: name})
		}

		row.Name = figure
		group := all[len(all)-1]
		group.Rows = append(group.Rows, row)
		group.IsWorse = group.IsWorse || row.Verdict == compare.Worse
	}
	return all
}

// splitName returns the scenario of a row, and the name of the figure within it.
func (p Pair) splitName(row compare.Row) (scenario, figure string) {
	if row.Scenario == "" {
		return p.Scenario, row.Name
	}
	return row.Scenario, strings.TrimPrefix(row.Name, row.Scenario+": ")
}

func (p Pair) writeHTML(w io.Writer) error {
	s := p.Summary
	title := "Old and new server under load (" + p.Scenario + "): " + string(s.Comparison.Outcome()) + thresholdRemark(s.Thresholds)
	if len(s.CleanupFailures) > 0 {
		title += ", and the clean-up failed"
	}

	content := struct {
		Pair
		Groups    []*rowGroup
		HasFailed bool
	}{p, p.groups(), len(s.CleanupFailures) > 0 || slices.ContainsFunc(s.Thresholds, result.Threshold.Failed)}
	return page.Page{Title: title, Content: pageTemplate.Lookup("pair"), Data: content}.Write(w)
}

// pairFile is an interface for other programs: properties are added, and keep their names and meaning.
type pairFile struct {
	Schema          int                `json:"schema"`
	Tool            reports.Tool       `json:"tool"`
	Scenario        string             `json:"scenario"`
	Start           time.Time          `json:"start,omitzero"`
	Old             Server             `json:"old"`
	New             Server             `json:"new"`
	Environment     result.Environment `json:"environment"`
	Outcome         compare.Outcome    `json:"outcome"`
	Reasons         []string           `json:"reasons"`
	Losses          []string           `json:"losses,omitempty"`
	Thresholds      []result.Threshold `json:"thresholds,omitempty"`
	CleanupFailures []string           `json:"cleanupFailures,omitempty"`
	Figures         []pairFigure       `json:"figures"`
}

// pairFigure is a compare.Row without its infinite numbers, which JSON does not have.
type pairFigure struct {
	Scenario  string          `json:"scenario"`
	Name      string          `json:"name"`
	Old       *float64        `json:"old,omitempty"`
	New       *float64        `json:"new,omitempty"`
	Change    *float64        `json:"change,omitempty"`
	Low       *float64        `json:"low,omitempty"`
	High      *float64        `json:"high,omitempty"`
	Noise     float64         `json:"noise,omitempty"`
	Outcome   compare.Outcome `json:"outcome,omitempty"`
	Reason    string          `json:"reason,omitempty"`
	Tolerated string          `json:"tolerated,omitempty"`
	Accepted  string          `json:"accepted,omitempty"`
	Main      bool            `json:"main,omitempty"`
}

func (p Pair) writeJSON(w io.Writer) error {
	s := p.Summary
	file := pairFile{
		Schema: result.Schema, Tool: p.Tool, Scenario: p.Scenario, Start: p.Start, Old: p.Old, New: p.New, Environment: p.Environment,
		Outcome: s.Comparison.Outcome(), Reasons: s.Comparison.Reasons(), Thresholds: s.Thresholds, CleanupFailures: s.CleanupFailures,
		Losses: s.Comparison.Losses(), Figures: []pairFigure{},
	}

	for _, row := range s.Comparison.Rows() {
		f := pairFigure{
			Old: finite(row.Old), New: finite(row.New), Change: finite(row.New/row.Old - 1), High: finite(row.High), Noise: row.Noise,
			Outcome: row.Verdict, Reason: row.Reason, Tolerated: row.Tolerated, Accepted: row.Accepted, Main: row.IsMain(),
		}
		f.Scenario, f.Name = p.splitName(row)
		if f.High != nil {
			f.Low = finite(row.Low)
		}
		file.Figures = append(file.Figures, f)
	}

	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(file)
}

func finite(value float64) *float64 {
	if math.IsInf(value, 0) || math.IsNaN(value) {
		return nil
	}
	return &value
}

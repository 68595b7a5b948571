package report

import (
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"math"
	"path/filepath"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/lists"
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
	// Latencies are the measurements in their order. Only the page shows them.
	Latencies []bench.Latencies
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

// title names the server for people.
func (s Server) title() string {
	if strings.Contains(s.Name, s.Version) {
		return s.Name
	}
	return s.Name + " (version " + s.Version + ")"
}

func (p Pair) writeHTML(w io.Writer) error {
	data := pageData{ChartsNote: "The curves have all successful requests of all turns, from the send to the response."}
	data.Charts, data.FoldedCharts = p.latencyCharts()

	report := p.Summary.report("Old and new server under load: "+p.Scenario, data)
	report.Builds = []page.Fact{{Label: "Old server", Text: p.Old.title()}, {Label: "New server", Text: p.New.title()}}

	for _, t := range p.Summary.Thresholds {
		report.Facts = append(report.Facts, page.Fact{Label: "Threshold", Text: t.String()})
	}
	report.Facts = append(report.Facts,
		page.Fact{Label: "Start", Text: p.Start.UTC().Format(time.DateTime) + " UTC"},
		page.Fact{Label: "Machine", Text: machine(p.Environment)},
		page.Fact{Label: "Load generator", Text: p.Tool.Title()})
	return report.Write(w)
}

// latencyCharts returns a chart with both servers for each scenario. Of several scenarios, only those that are worse are unfolded.
func (p Pair) latencyCharts() (unfolded, folded []chart) {
	isWorse := map[string]bool{}
	for _, row := range p.Summary.Comparison.Rows() {
		if row.Verdict == compare.Worse {
			isWorse[row.Scenario] = true
		}
	}

	scenarios := lists.GroupBy(p.Latencies, func(l bench.Latencies) string { return l.Scenario })
	for _, measurements := range scenarios {
		last := measurements[len(measurements)-1] // it has decided
		c, known := percentiles(last.Scenario, []curve{{"old", "line1", last.First}, {"new", "line0", last.Second}})
		switch {
		case !known:
		case len(scenarios) == 1 || isWorse[last.Scenario]:
			unfolded = append(unfolded, c)
		default:
			folded = append(folded, c)
		}
	}
	return unfolded, folded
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
		f.Scenario = cmp.Or(row.Scenario, p.Scenario)
		f.Name = nameInScenario(row)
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

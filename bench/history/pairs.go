package history

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// pairExtension differs from the extensions of single results, so that releases up to 0.8.0 can still read a history.
const pairExtension = ".pairs"

// Pair is what a history keeps of the file comparison.json.
type Pair struct {
	Schema   int       `json:"schema"`
	Scenario string    `json:"scenario"`
	Commit   string    `json:"commit,omitempty"`
	Start    time.Time `json:"start"`
	New      struct {
		Name    string `json:"name"`
		Version string `json:"version"`
	} `json:"new"`
	Environment result.Environment `json:"environment"`
	Outcome     compare.Outcome    `json:"outcome"`
	Reasons     []string           `json:"reasons"`
	Losses      []string           `json:"losses,omitempty"`
	Figures     []PairFigure       `json:"figures"`
}

// PairFigure is a figure of both servers.
type PairFigure struct {
	Scenario string          `json:"scenario"`
	Name     string          `json:"name"`
	Old      float64         `json:"old"`
	New      float64         `json:"new"`
	Outcome  compare.Outcome `json:"outcome,omitempty"`
	// Main is true for a figure that the table of the verdict has shown.
	Main bool `json:"main,omitempty"`
}

// ParsePair reads the JSON of a pair. The path is part of its errors.
func ParsePair(path string, b []byte) (*Pair, error) {
	p := &Pair{}
	if err := inputfile.DecodeJSON(b, p); err != nil {
		return nil, fmt.Errorf("%s: expected the result of a pair, found something else: %w", path, err)
	}

	outcomes := []compare.Outcome{compare.Better, compare.Worse, compare.Same, compare.Unresolved}
	if p.Schema == 0 || !slices.Contains(outcomes, p.Outcome) {
		return nil, fmt.Errorf("%s: expected the result of a pair, found no schema or no outcome", path)
	}
	if p.Schema > result.Schema {
		return nil, fmt.Errorf("%s: expected format %d or older, found %d: use a newer nacos-tck", path, result.Schema, p.Schema)
	}
	return p, nil
}

// AddPair is Add for a pair.
func AddPair(directory string, p *Pair, commit string) (string, error) {
	added := *p
	added.Commit = commit
	return write(directory, p.Start, p.Scenario+pairExtension, added)
}

// ReadPairs reads all pairs in a directory and below it, the oldest pair first.
func ReadPairs(directory string) (all []*Pair, err error) {
	err = filepath.WalkDir(directory, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != pairExtension {
			return err
		}

		found, err := readPairs(path)
		all = append(all, found...)
		return err
	})

	slices.SortStableFunc(all, func(a, b *Pair) int { return a.Start.Compare(b.Start) })
	return all, err
}

func readPairs(path string) (all []*Pair, err error) {
	content, err := inputfile.ReadText(path, maxFile)
	if err != nil {
		return nil, err
	}

	lines := json.NewDecoder(bytes.NewReader(content))
	for {
		var line json.RawMessage
		if err := lines.Decode(&line); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, fmt.Errorf("%s: cannot read the result of a pair: %w", path, err)
		}

		p, err := ParsePair(path, line)
		if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
}

// SummarizePairs returns a summary for each scenario. Each pair has compared two servers on one machine, so its verdict is a finding,
// however few the pairs are. Findings until a time are accepted.
func SummarizePairs(pairs []*Pair, acceptedUntil time.Time) (all []Summary) {
	byScenario := map[string]pairSeries{}
	for _, p := range pairs {
		byScenario[p.Scenario] = append(byScenario[p.Scenario], p)
	}

	for _, series := range byScenario {
		all = append(all, series.summary(acceptedUntil))
	}
	slices.SortFunc(all, func(a, b Summary) int { return cmp.Compare(a.Scenario, b.Scenario) })
	return all
}

// pairSeries has the pairs of one scenario.
type pairSeries []*Pair

func (p *Pair) point() Point { return Point{Commit: p.Commit, Version: p.New.Version, Start: p.Start} }

func (p *Pair) nameOf(f PairFigure) string {
	name := compare.CurrentName(f.Name)
	if f.Scenario == p.Scenario {
		return name
	}
	return f.Scenario + ": " + name
}

func (p *Pair) find(name string) (f PairFigure, isKnown bool) {
	at := slices.IndexFunc(p.Figures, func(f PairFigure) bool { return p.nameOf(f) == name })
	if at < 0 {
		return PairFigure{}, false
	}
	return p.Figures[at], true
}

func (s pairSeries) summary(acceptedUntil time.Time) Summary {
	last := s[len(s)-1]
	sum := Summary{
		Scenario: last.Scenario, OfPairs: true, Target: result.Target{Name: last.New.Name, Version: last.New.Version},
		Environment: last.Environment, Outcome: compare.Same, Figures: s.figures(), Findings: []Finding{},
	}

	for i, p := range s {
		sum.Results = append(sum.Results, p.point())
		for _, f := range s.findingsOf(i) {
			f.Accepted = !acceptedUntil.IsZero() && !p.Start.After(acceptedUntil)
			sum.Findings = append(sum.Findings, f)
		}
	}

	// A regression counts even if there are doubts.
	if slices.ContainsFunc(sum.Findings, Finding.isOpenRegression) {
		sum.Outcome = compare.Worse
	} else if last.Outcome == compare.Unresolved {
		sum.Outcome = compare.Unresolved
		sum.Doubt = "the latest pair is unresolved"
	}
	return sum
}

// figures returns the values of the new server for each figure that any verdict has shown.
func (s pairSeries) figures() []Figure {
	var names []string
	for _, p := range s {
		for _, f := range p.Figures {
			if (f.Main || f.Outcome == compare.Worse) && !slices.Contains(names, p.nameOf(f)) {
				names = append(names, p.nameOf(f))
			}
		}
	}

	all := []Figure{}
	for _, name := range names {
		figure := Figure{Name: name}
		for i, p := range s {
			f, isKnown := p.find(name)
			figure.Values = append(figure.Values, f.New)
			if !isKnown {
				figure.Missing = append(figure.Missing, i)
				continue
			}

			if len(figure.Missing) == i {
				figure.First = f.Old
			}
			figure.Now = f.New
		}
		all = append(all, figure)
	}
	return all
}

// findingsOf returns what has made a pair worse.
func (s pairSeries) findingsOf(index int) (all []Finding) {
	p := s[index]
	if p.Outcome != compare.Worse {
		return nil
	}

	// The old server of a pair need not be the commit of the pair before it, so Before stays empty.
	ofVerdict := Finding{Figure: "the verdict", Outcome: compare.Worse, Since: p.point(), Index: index}
	for _, loss := range p.Losses {
		finding := ofVerdict
		finding.Reason = loss
		all = append(all, finding)
	}

	for _, f := range p.Figures {
		if f.Outcome != compare.Worse {
			continue
		}

		finding := ofVerdict
		finding.Figure = p.nameOf(f)
		finding.Old = f.Old
		finding.New = f.New
		finding.Undone = s.hasRecovered(index, f)
		all = append(all, finding)
	}

	if len(all) > 0 {
		return all
	}

	if len(p.Reasons) > 0 { // results up to 0.8.0 have their losses only there
		ofVerdict.Reason = p.Reasons[0]
	}
	return []Finding{ofVerdict}
}

// hasRecovered reports whether the latest pair has a figure at its old value again, on an equal machine. That the latest pair passes
// is not enough, because its old server may have the regression too.
func (s pairSeries) hasRecovered(index int, worse PairFigure) bool {
	then := s[index]
	last := s[len(s)-1]
	now, isKnown := last.find(then.nameOf(worse))
	isEqualMachine := then.Environment.CPU == last.Environment.CPU && then.Environment.CPUs == last.Environment.CPUs
	if !isKnown || !isEqualMachine || now.Outcome == compare.Worse {
		return false
	}

	if worse.New < worse.Old { // a throughput
		return now.New >= worse.Old*(1-compare.DefaultChange)
	}
	return now.New <= worse.Old*(1+compare.DefaultChange)
}

// Package report shows results of load tests to people: as an HTML page that needs no network, and as Markdown for pull requests.
package report

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/internal/histogramlog"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Files that Save writes.
const (
	PageFile    = "report.html"
	CompareFile = "comparison.html"
)

// Result is a load test with its latencies.
type Result struct {
	*result.Run
	// Name tells two results of a page apart. It is empty for a single one.
	Name string
	// Histograms are those of record.ReadHistograms.
	Histograms map[string]*hdrhistogram.Histogram
}

// Read reads the directories of one result, or of an old and a new one. Without the file of latencies, a result has no histograms.
func Read(directories ...string) ([]*Result, error) {
	var results []*Result
	for i, directory := range directories {
		r, err := read(directory)
		if err != nil {
			return nil, err
		}
		if len(directories) > 1 {
			r.Name = []string{"old", "new"}[i]
		}
		results = append(results, r)
	}
	return results, nil
}

func read(directory string) (*Result, error) {
	run, err := result.Read(filepath.Join(directory, bench.ResultFile))
	if err != nil {
		return nil, err
	}
	record.AddPercentiles(run, filepath.Join(directory, bench.HistogramsFile))
	r := &Result{Run: run}
	file, err := inputfile.Open(filepath.Join(directory, bench.HistogramsFile), histogramlog.MaxSize)
	if err == nil {
		defer file.Close()
		r.Histograms, err = record.ReadHistograms(file)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.Problems = append(r.Problems, fmt.Sprintf("%s cannot be read: %v", bench.HistogramsFile, err))
	}
	return r, nil
}

// Save writes the page to a directory and returns its path.
func Save(directory string, results ...*Result) (string, error) {
	path := filepath.Join(directory, PageFile)
	if len(results) > 1 {
		path = filepath.Join(directory, CompareFile)
	}
	return path, atomicfile.Write(path, 0o644, func(w io.Writer) error { return WriteHTML(w, results...) })
}

// Label adds the name of the result to a text.
func (r *Result) Label(text string) string {
	if r.Name == "" {
		return text
	}
	return r.Name + ": " + text
}

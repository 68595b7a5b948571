// Package history finds out since when a server is slower, from results of load tests that are kept in a git repository.
//
// Results are JSON lines. Each new one gets its own file, so that branches merge without conflicts; files may be concatenated.
package history

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// maxFile is the limit of a file with JSON lines.
const maxFile = 512 * inputfile.MiB

// ErrNoResults is the error of Read for a directory that has at most pairs.
var ErrNoResults = errors.New("no results of load tests")

// Add writes a result to the directory of a history and returns its path. The commit is that of the tested server, "" if it is not
// known. Figures of single seconds are left out.
func Add(directory string, run *result.Run, commit string) (string, error) {
	short := *run
	short.Seconds = nil
	short.Commit = commit
	return write(directory, run.Start, run.Scenario.Name+".jsonl", short)
}

// write writes one line of JSON to a new file, whose name begins with a time.
func write(directory string, start time.Time, ending string, content any) (string, error) {
	name := strings.Map(func(c rune) rune {
		if strings.ContainsRune(`/\:`, c) {
			return '-'
		}
		return c
	}, start.UTC().Format("20060102T150405.000")+"-"+ending)
	path := filepath.Join(directory, name)
	if err := os.MkdirAll(directory, 0o755); err != nil {
		return "", err
	}
	return path, atomicfile.Write(path, 0o644, func(w io.Writer) error { return json.NewEncoder(w).Encode(content) })
}

// Read reads all results in a directory and those below it, the oldest one first.
func Read(directory string) ([]*result.Run, error) {
	var runs []*result.Run
	err := filepath.WalkDir(directory, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		found, err := readFile(path)
		runs = append(runs, found...)
		return err
	})
	if err == nil && len(runs) == 0 {
		err = fmt.Errorf("%s has %w", directory, ErrNoResults)
	}
	if err != nil {
		return nil, err
	}
	slices.SortFunc(runs, func(a, b *result.Run) int { return a.Start.Compare(b.Start) })
	return runs, nil
}

// readFile reads JSON lines, or a single result as a load test writes it. It ignores other files.
func readFile(path string) (runs []*result.Run, err error) {
	switch filepath.Ext(path) {
	case ".json":
		run, err := result.Read(path)
		return []*result.Run{run}, err
	case ".jsonl":
		return readLines(path)
	}
	return nil, nil
}

func readLines(path string) (runs []*result.Run, err error) {
	file, err := inputfile.Open(path, maxFile)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	lines := inputfile.NewTextReader(file)
	atEnd := false
	for number := 1; !atEnd; number++ {
		line, err := inputfile.ReadLine(lines, maxFile)
		atEnd = errors.Is(err, io.EOF) // the last line may lack its line break
		if err != nil && !atEnd {
			return nil, fmt.Errorf("%s:%d: cannot read the result of a load test: %w", path, number, err)
		}
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		run, err := result.Parse(fmt.Sprintf("%s:%d", path, number), line)
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
	}
	return runs, nil
}

// Series has the results of equal tests on equal machines, the only ones whose figures are comparable.
type Series struct {
	Runs []*result.Run
	// Doubtful is the number of results that were left out, because their verdict is not valid or they are partial.
	Doubtful int

	// otherFleet says why earlier results of the same test are in another series, or is empty.
	otherFleet string

	last    *result.Run   // the newest result
	failing []*result.Run // those since the last valid one in which the server failed or fell behind
}

// key says which results belong together, if their scenarios are equal.
type key struct {
	load        result.Load
	line        string
	kind        string
	environment result.Environment
	fleet       int // its version, 0 for a load test
}

func keyOf(r *result.Run) key {
	k := key{load: r.Load, kind: r.Target.Kind(), line: r.Target.Line, environment: r.Environment}
	if r.Capacity != nil {
		k.fleet = r.Capacity.Version()
	}
	k.load.Seed = 0
	k.load.Duration = 0
	// Updates are named where they may explain a change. With a new series for each, no history would be long enough.
	k.environment.Kernel = ""
	k.environment.Go = ""
	return k
}

// otherFleet returns why a result cannot be compared with an earlier series of its test, or "".
func otherFleet(all []*Series, r *result.Run) string {
	for _, s := range all {
		if doubt := compare.FleetDifference(s.last, r); doubt != "" && keyOf(s.last).load == keyOf(r).load {
			return doubt
		}
	}
	return ""
}

// Group sorts results into series, in the order of their scenarios.
func Group(runs []*result.Run) []*Series {
	var all []*Series
	for _, r := range runs {
		at := slices.IndexFunc(all, func(s *Series) bool { return keyOf(s.last) == keyOf(r) && identity.Difference(s.last, r) == "" })
		if at < 0 {
			at = len(all)
			all = append(all, &Series{otherFleet: otherFleet(all, r)})
		}
		s := all[at]
		s.last = r
		if r.Verdict.Value == result.NotExercised || r.Verdict.Value == result.TargetLimit {
			s.failing = append(s.failing, r)
		}
		if r.Verdict.Value != result.Valid || r.Stop != nil {
			s.Doubtful++
			continue
		}
		s.Runs = append(s.Runs, r)
		s.failing = nil
	}
	all = slices.DeleteFunc(all, func(s *Series) bool { return len(s.Runs) == 0 })
	slices.SortStableFunc(all, func(a, b *Series) int { return cmp.Compare(a.Runs[0].Scenario.Name, b.Runs[0].Scenario.Name) })
	return all
}

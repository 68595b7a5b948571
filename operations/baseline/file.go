package baseline

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/routes"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// FileName is the name of a baseline in the directory of its run.
const FileName = "baseline.json.gz"

// format is the version of the file. A change of the masks needs only a new edition of the Rules.
const format = 1

const (
	largestFile    = 64 << 20
	largestContent = 512 << 20
)

// File has all that a later run needs of its baseline. Its methods are safe for concurrent use.
type File struct {
	Format int            `json:"format"`
	Tool   reports.Tool   `json:"tool"`
	Target reports.Target `json:"target"`
	// Rules say how the answers were read. Files up to release 0.7.0 lack them.
	Rules Rules `json:"rules"`
	// Ways say how the requests were made. Files up to release 0.8.0 lack them.
	Ways api.Ways `json:"ways,omitzero"`
	// Line is the release line that the server was tested against.
	Line      string            `json:"line"`
	Start     time.Time         `json:"start"`
	Selection reports.Selection `json:"selection"`
	// Verdicts are by check. They lack the checks that have not run or did not apply, apart from checks that have only kept answers.
	Verdicts map[string]reports.Verdict `json:"verdicts"`
	// Symptoms are by failed check. Files of release 0.6.0 lack them.
	Symptoms map[string][]reports.Symptom `json:"symptoms,omitempty"`
	// Errors has the errors of the server that Cases does not show. It is nil only in files of release 0.6.0.
	Errors []Error `json:"errors"`
	// Cases are by their ids.
	Cases map[string]Case `json:"cases"`
	// Unordered has the lists that the server has shown in several orders, and Sampled the lists that it has shown often enough to tell.
	Unordered set `json:"unordered"`
	Sampled   set `json:"sampled"`
	// Routes is nil unless the server was a distribution, and in files up to release 0.7.0.
	Routes *routes.List `json:"routes,omitempty"`
	// HasOtherPaths is true if the further servers had other context paths. Errors repeat the path, so a later run must do the same.
	HasOtherPaths bool `json:"otherPaths,omitempty"`

	mu    *sync.Mutex
	clock *clock
	// marked has the properties that the user has marked as varying.
	marked []Varying
	// accepted has the cases for which the user has accepted a change.
	accepted map[string]bool
	// completed has the checks for which Completed has got all answers.
	completed []string
	// varying has the properties that the two attempts at any case disagree on.
	varying func() set
}

// Case has the answers to a case.
type Case struct {
	// Steps is a checksum of its requests. A later release of nacos-tck can send other requests under the same id.
	Steps string `json:"steps"`
	// Attempts has one attempt, or two if they disagree.
	Attempts []Attempt `json:"attempts"`
	// Timelines has a timeline for each attempt at a case about old data. Attempts then has their last answers.
	Timelines []Timeline `json:"timelines,omitempty"`
}

// New returns a baseline without answers.
func New() *File {
	f := &File{Format: format, Verdicts: map[string]reports.Verdict{}, Cases: map[string]Case{}, Unordered: set{}, Sampled: set{}}
	f.Rules = Rules{Edition: currentEdition}
	f.mu = &sync.Mutex{}
	f.clock = &clock{}
	f.varying = sync.OnceValue(f.findVarying)
	return f
}

// Add keeps the answers to a case.
func (f *File) Add(id string, c Case) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.Cases[id] = c
}

// InheritOrders adds the lists without an order of an earlier baseline. A run keeps the earlier answers of each case that has not changed,
// and their order may be due to chance.
func (f *File) InheritOrders(earlier *File) {
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.Copy(f.Unordered, earlier.Unordered)
}

func (f *File) findVarying() set {
	varying := set{}
	for _, c := range f.Cases {
		for _, change := range f.between(c.Attempts[0], c.Attempts[len(c.Attempts)-1]) {
			varying.add(change.After, change.Path)
		}
	}
	return varying
}

// Write writes the baseline to a directory, completely or not at all.
func (f *File) Write(dir string) error {
	path := filepath.Join(dir, FileName)
	err := atomicfile.Write(path, 0o644, func(w io.Writer) error {
		zipped := gzip.NewWriter(w)
		e := json.NewEncoder(zipped)
		e.SetEscapeHTML(false)
		return errors.Join(e.Encode(f), zipped.Close())
	})
	if err != nil {
		return fmt.Errorf("cannot write the baseline %s: %w; free space there or name another directory", path, err)
	}
	return nil
}

// Locate returns the file for a path, which can also be the directory of a run.
func Locate(path string) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return filepath.Join(path, FileName)
	}
	return path
}

const remedy = "test the last good build with --out DIRECTORY, and name that directory"

// Read reads a baseline, or the baseline in the directory of a run.
func Read(path string) (*File, error) {
	name := Locate(path)
	file, err := inputfile.Open(name, largestFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, missing(path)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, remedy)
	}
	defer file.Close()

	f := New()
	f.Format = 0
	f.Rules = Rules{}
	unzipped, err := unzip(file, name)
	if err == nil {
		err = decode(unzipped, f)
	}

	switch {
	case f.Format > format:
		return nil, fmt.Errorf("expected a baseline of format %d, found format %d in %s: use nacos-tck %s or later, or %s",
			format, f.Format, name, f.Tool.Version, remedy)
	case f.Rules.Edition > currentEdition:
		return nil, fmt.Errorf("expected a baseline with rules up to edition %d, found edition %d in %s: use nacos-tck %s or later, or %s",
			currentEdition, f.Rules.Edition, name, f.Tool.Version, remedy)
	case err != nil && isArchive(name):
		return nil, fmt.Errorf("expected the directory of an earlier run, found the archive %s: unpack it, and name the directory with %s", name, FileName)
	case err != nil:
		return nil, fmt.Errorf("expected the %s of a run, found another or a damaged file in %s (%w): %s", FileName, name, err, remedy)
	}

	f.inferRules()
	return f, nil
}

// unzip returns the content of a file, after a first pass that keeps nothing and tests the size and the checksum. The decoder of JSON
// holds all that it has read, and would need three times the limit to find that a file is above it.
func unzip(file io.Reader, name string) (io.Reader, error) {
	var packed bytes.Buffer
	firstPass, err := gzip.NewReader(io.TeeReader(file, &packed))
	if err != nil {
		return nil, err
	}
	if _, err := io.Copy(io.Discard, inputfile.Limit(firstPass, name, largestContent)); err != nil {
		return nil, err
	}
	return gzip.NewReader(&packed)
}

func decode(from io.Reader, f *File) error {
	if err := json.NewDecoder(from).Decode(f); err != nil {
		return err
	}

	if f.Format < 1 || f.Rules.Edition < 0 || f.Line == "" || len(f.Verdicts)+len(f.Cases) == 0 {
		return errors.New("it has no results")
	}
	for id, c := range f.Cases {
		if len(c.Attempts) == 0 {
			return fmt.Errorf("the case %q has no answer", id)
		}
	}
	return nil
}

// missing explains why a path has no baseline.
func missing(path string) error {
	const mostNamed = 3
	if found := below(path, FileName); len(found) > 0 {
		return fmt.Errorf("expected %s directly in %s, found it further down: name %s", FileName, path, plaintext.List(found, " or ", mostNamed))
	}

	if _, err := os.Stat(filepath.Join(path, reports.LogFile)); err == nil {
		return fmt.Errorf("expected %s in %s, found a run without such answers, which was not complete, was no conformance run, "+
			"or is older than release 0.6.0: %s", FileName, path, remedy)
	}

	entries, _ := os.ReadDir(path) // the last error is also right for a path that cannot be read
	for _, entry := range entries {
		if name := filepath.Join(path, entry.Name()); isArchive(name) {
			return fmt.Errorf("expected %s in %s, found the archive %s: unpack it if it has the earlier run, or else %s", FileName, path, name, remedy)
		}
	}
	return fmt.Errorf("expected the directory of an earlier run, found no %s at %s: %s", FileName, path, remedy)
}

// below returns the nearest files with a name in the subdirectories of a directory.
func below(dir, name string) (found []string) {
	const deepest = 3
	for depth := 1; depth <= deepest && len(found) == 0; depth++ {
		found, _ = fs.Glob(os.DirFS(dir), strings.Repeat("*/", depth)+name) // the pattern is valid
	}

	for i := range found {
		found[i] = filepath.Join(dir, found[i])
	}
	return found
}

// isArchive reports whether a regular file is a zip or tar archive. CI systems often give their downloads no extension.
func isArchive(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	if strings.HasSuffix(name, ".tgz") || strings.Contains(filepath.Base(name)+".", ".tar.") {
		return true
	}

	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()

	const zipSignature = "PK\x03\x04"
	start, _ := io.ReadAll(io.LimitReader(file, int64(len(zipSignature))))
	return string(start) == zipSignature
}

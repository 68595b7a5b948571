//go:build linux

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

const resultFile = "result.json"

// Attempt is one complete run of a cell.
type Attempt struct {
	Cell plan.Cell `json:"cell"`
	// Commit is the one that nacos-tck was built from.
	Commit  string    `json:"commit"`
	Start   time.Time `json:"start"`
	Seconds int       `json:"seconds"`
	matrix.Result
}

// Steps returns the commands and proofs of the attempt.
func (a Attempt) Steps() []matrix.Step { return a.Result.Steps(a.Cell) }

// Problems returns a line for all that is not right.
func (a Attempt) Problems() []string { return a.Result.Problems(a.Cell) }

// isHarmless reports whether all proofs were made, and hold.
func (a Attempt) isHarmless() bool {
	return !slices.ContainsFunc(matrix.Proofs(a.Cell), func(p matrix.Proof) bool { return !a.Proofs[p].IsRight() })
}

// Save writes the attempt into its folder.
func (a Attempt) Save(dir string) error {
	return atomicfile.Write(filepath.Join(dir, resultFile), 0o644, func(w io.Writer) error {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		return encoder.Encode(a)
	})
}

func readAttempt(file string) (a Attempt, err error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return a, err
	}
	if err := json.Unmarshal(content, &a); err != nil {
		return a, fmt.Errorf("%s: %w", file, err)
	}
	return a, nil
}

// History has the attempts of a cell, oldest first.
type History []Attempt

// IsRight reports whether there is an attempt, and the latest one is right.
func (h History) IsRight() bool { return len(h) > 0 && len(h.latest().Problems()) == 0 }

func (h History) latest() Attempt { return h[len(h)-1] }

// Store has a folder for each cell, and in it the folders 1, 2, 3 and so on for the attempts.
type Store struct{ dir string }

// OpenStore makes the folder if it is missing.
func OpenStore(dir string) (Store, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Store{}, err
	}
	return Store{dir}, os.MkdirAll(dir, 0o755)
}

func (s Store) attemptDir(cell plan.Cell, number int) string {
	return filepath.Join(s.dir, cell.Name(), strconv.Itoa(number))
}

// History returns the attempts that have a result.
func (s Store) History(cell plan.Cell) (history History, err error) {
	for {
		attempt, err := readAttempt(filepath.Join(s.attemptDir(cell, len(history)+1), resultFile))
		if errors.Is(err, fs.ErrNotExist) {
			return history, nil
		}
		if err != nil {
			return nil, err
		}
		history = append(history, attempt)
	}
}

// NewAttempt returns the empty folder of the next attempt. It replaces that of an interrupted one.
func (s Store) NewAttempt(cell plan.Cell) (string, error) {
	history, err := s.History(cell)
	if err != nil {
		return "", err
	}
	dir := s.attemptDir(cell, len(history)+1)
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	return dir, os.MkdirAll(dir, 0o755)
}

// Releases returns the release of each cell that has a result.
func (s Store) Releases() (releases []string, err error) {
	files, _ := fs.Glob(os.DirFS(s.dir), "*/1/"+resultFile) // the pattern is valid
	for _, file := range files {
		attempt, err := readAttempt(filepath.Join(s.dir, file))
		if err != nil {
			return nil, err
		}
		releases = append(releases, attempt.Cell.Release)
	}
	return releases, nil
}

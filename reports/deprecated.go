package reports

import (
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
)

// ExitCode returns the exit code of the run.
//
// Deprecated: use the field Exit.
func (r *Run) ExitCode() int { return r.Exit }

// Finish is the former name of Complete.
//
// Deprecated: use Complete.
func Finish(log *Log, lasted time.Duration) End { return Complete(log, lasted) }

// Nearest returns up to n of the names that are most similar to a mistyped one, nearest first.
//
// Deprecated: use a library for edit distances.
func Nearest(typed string, names []string, n int) []string { return suggest.Nearest(typed, names, n) }

// Area has the numbers of checks of an area.
//
// Deprecated: no function returns it.
type Area struct {
	Name     string
	Checks   int
	Verdicts map[Verdict]int
}

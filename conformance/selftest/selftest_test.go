// Package selftest proves that checks can fail: against mutants, stub servers and damaged histories.
package selftest

import (
	"maps"
	"runtime/debug"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestMain reduces garbage collection, because the runs allocate much.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400)
	m.Run()
}

// someOf is testenv.Some for a table whose rows have names.
func someOf[T any](t *testing.T, rows map[string]T, size int) map[string]T {
	some := map[string]T{}
	for _, name := range testenv.Some(t, slices.Sorted(maps.Keys(rows)), size) {
		some[name] = rows[name]
	}
	return some
}

// record runs the suites in the synctest bubble of the caller.
func record(t *testing.T, o conformance.Options) *reports.Log {
	t.Helper()
	log, err := conformance.Run(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return log
}

// Package selftest proves that checks can fail: against mutants, stub servers and damaged histories.
package selftest

import (
	"runtime/debug"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestMain reduces garbage collection, because the runs allocate much.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400)
	m.Run()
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

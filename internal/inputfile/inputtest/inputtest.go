// Package inputtest tests readers with files that users name by mistake.
package inputtest

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// RefusesJunk expects a short error and little use of memory for files with this name: for junk, and for a file above all limits.
// It must not run in parallel.
func RefusesJunk(t *testing.T, name string, read func(path string) error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	sizes := []int64{3 * inputfile.MiB}
	if runtime.GOOS != "windows" { // there, the empty part of a file takes space on the disk
		sizes = append(sizes, 65*inputfile.GiB)
	}
	for _, part := range []string{"\x00", "12:00:00 INFO: started\n", `{"items":[`} {
		for _, size := range sizes {
			start := []byte(strings.Repeat(part, inputfile.MiB/len(part)))
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, start, 0o644), os.Truncate(path, size)); err != nil {
				t.Fatal(err)
			}
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			err := read(path)
			runtime.ReadMemStats(&after)
			if used := after.TotalAlloc - before.TotalAlloc; err == nil || len(err.Error()) > 64*inputfile.KiB || used > 200*inputfile.MiB {
				t.Errorf("%s of %q: expected a short error within 200 MiB, found %.200v after %d bytes", inputfile.Size(size), part, err, used)
			}
		}
	}
}

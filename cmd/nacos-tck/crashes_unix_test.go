//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// crashingBuild returns the command of a reference server that counts the runs which ask for a history. In the runs whose numbers
// match a pattern of the shell, the server ends after that request, because its output is closed.
func crashingBuild(t *testing.T, pattern string) string {
	const script = `'%[1]s' serve --port {port} --data {data} --access-log - | ` +
		`(grep -q /cs/history && echo >> '%[2]s' && case $(grep -c '' '%[2]s') in %[3]s) exit;; esac; cat > /dev/null)`

	return fmt.Sprintf(script, os.Args[0], filepath.Join(t.TempDir(), "runs"), pattern)
}

func TestACrashCountsUnlessTheOldBuildCrashesToo(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	testenv.Program(t, "sh")
	t.Parallel()

	// The first run of the old build makes the baseline.
	for name, test := range map[string]struct {
		oldCrashes, newCrashes string
		exit                   int
		says                   string
		keptLogs               int
	}{
		"only the new build, once":   {"never", "1", reports.ExitTarget, "has not crashed under the same load (runs: 6)", 0},
		"both builds, once":          {"3", "1", reports.ExitExpected, "1 of the old build, and 1 of the tested build", 1},
		"the new build, always":      {"1", "*", reports.ExitTarget, "has not crashed under the same load (runs: 6)", 1},
		"both builds, nearly always": {"[!2]", "*", reports.ExitTarget, "3 of the old build, and 3 of the tested build", 3},
		"the old build, always":      {"*", "never", reports.ExitTarget, "--base: the server stopped responding", 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			old := crashingBuild(t, test.oldCrashes)
			tested := crashingBuild(t, test.newCrashes)
			out := t.TempDir()

			r := run(t, "conformance", "--select", "config.sweep.list-history.v1", "--process", tested, "--base", old, "--out", out)

			g.Expect(r.code).To(Equal(test.exit), r.stdout+r.stderr)
			g.Expect(strings.Join(strings.Fields(r.stdout+r.stderr), " ")).To(ContainSubstring(test.says))
			g.Expect(filepath.Glob(filepath.Join(out, "crash-*.ndjson"))).To(HaveLen(test.keptLogs))
			if test.keptLogs > 0 {
				g.Expect(os.ReadFile(filepath.Join(out, "annotations.txt"))).To(ContainSubstring("::warning title=A server has crashed"))
			}
		})
	}
}

func TestWithoutBaseARunGoesOnAfterACrash(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	testenv.Program(t, "sh")
	t.Parallel()

	// The server ends at the first request for a history, or at each.
	for name, test := range map[string]struct{ crashes, says string }{
		"once":   {"1", "Scenarios without another recording: 0."},
		"always": {"*", "it happened again with only one scenario running: sweep.config"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			out := t.TempDir()
			known := filepath.Join(out, "known.yaml")
			command := crashingBuild(t, test.crashes) + "; echo 'panic: no history'; seq 10; exit 2"

			r := run(t, "conformance", "--select", "config.sweep.list-history.v1,naming.sweep.list-services.v1-client", "--process", command,
				"--out", out, "--write-expectations", known)

			g.Expect(r.code).To(Equal(reports.ExitTarget), r.stdout+r.stderr)
			g.Expect(strings.Join(strings.Fields(r.stdout), " ")).To(And(ContainSubstring("panic: no history"), ContainSubstring(test.says)))
			g.Expect(known).NotTo(BeAnExistingFile())
			g.Expect(filepath.Join(out, conformance.BaselineFile)).NotTo(BeAnExistingFile())
		})
	}
}

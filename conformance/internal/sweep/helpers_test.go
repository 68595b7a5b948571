package sweep

import (
	"runtime/debug"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// TestMain reduces garbage collection, because the runs allocate much.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400)
	m.Run()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// fullSweep returns a sweep that leaves no case out.
func fullSweep(line string) *Sweep {
	hasAll := func(string) fixtures.Support { return fixtures.Answered }
	return New(Options{Subject: subjectOf(line), HasConsole: true, MayLeaveData: true, Feature: hasAll})
}

// allCases returns the cases of a line, whether or not they were recorded.
func (l *line) allCases() (all []*testCase) {
	for _, r := range description.Load().Routes {
		if l.serves(r) {
			all = append(all, l.cases(r)...)
			all = append(all, l.callerCases(r)...)
		}
	}
	return all
}

// observe makes one attempt at each case.
func observe(t *testing.T, s *Sweep, target *fixtures.Target, cases []*testCase, waitsLong bool) map[*testCase]*attempt {
	r := s.newRun(target)
	defer r.closeClients()

	attempts := map[*testCase]*attempt{}
	r.round(t.Context(), cases, waitsLong, func(c *testCase, a *attempt) { attempts[c] = a })
	return attempts
}

func recordedLines() (lines []string) {
	for _, r := range recordedReleases() {
		lines = append(lines, r.Line)
	}
	return lines
}

// standardOf returns the standard of a version, or of the release that was recorded for a line.
func standardOf(name string) *standard { return standardFor(subjectOf(name)) }

func subjectOf(name string) Subject {
	r, _ := release.Find(name)
	return Subject{Release: r.LastRecorded().Version}
}

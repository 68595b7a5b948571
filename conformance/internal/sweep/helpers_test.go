package sweep

import (
	"runtime/debug"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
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

// observe makes one attempt at each case.
func observe(t *testing.T, s *Sweep, target *fixtures.Target, cases []*testcase.Case, pace send.Pace) map[*testcase.Case]*send.Attempt {
	r := s.newRun(target)
	defer r.CloseClients()

	attempts := map[*testcase.Case]*send.Attempt{}
	r.Round(t.Context(), cases, pace, func(c *testcase.Case, a *send.Attempt) { attempts[c] = a })
	return attempts
}

func recordedLines() (lines []string) {
	for _, r := range judge.RecordedReleases() {
		lines = append(lines, r.Line)
	}
	return lines
}

// standardOf returns the standard of a version, or of the release that was recorded for a line.
func standardOf(name string) *judge.Standard { return judge.StandardFor(subjectOf(name)) }

func subjectOf(name string) judge.Subject {
	r, _ := release.Find(name)
	return judge.Subject{Release: r.LastRecorded().Version}
}

//go:build realservers

package sweep

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

var (
	serverFlag  = flag.String("server", "", "the URL of a single server with authentication, whose user nacos has the password nacos")
	consoleFlag = flag.String("console", "", "host:port of its console, since Nacos 3")
	mysqlFlag   = flag.Bool("mysql", false, "the server has MySQL: record where it differs from the recording with embedded storage")
	casesFlag   = flag.String("cases", "", "a regular expression for the ids of the cases to record")
)

func connect(t *testing.T) *fixtures.Target {
	target := must(fixtures.Connect(t.Context(), fixtures.Address{URL: *serverFlag, User: "nacos", Password: "nacos"})).Target()
	target.Console = *consoleFlag
	target.Undo = nil
	return target
}

// TestRecord adds cases to the recording of a release, or records them again. It leaves data on the server.
func TestRecord(t *testing.T) {
	chosen := regexp.MustCompile(cmp.Or(*casesFlag, "^$"))
	record(t, connect(t), func(c *testcase.Case) bool { return chosen.MatchString(c.ID()) })
}

func record(t *testing.T, target *fixtures.Target, isChosen func(*testcase.Case) bool) {
	l := testcase.NewLine(target.Line)
	l.Release = l.LastRecorded()
	if release.Name(target.Version) != l.Version {
		t.Fatalf("expected Nacos %s, found %s", l.Version, target.Version)
	}

	if *mysqlFlag {
		recordMySQL(t, l, target, isChosen)
		return
	}

	old, renewed := judge.ReadRecording(l.Version), judge.Recording{}
	var pending []*testcase.Case
	for _, c := range l.AllCases() {
		if isChosen(c) && c.Risk != testcase.SpoilsServer {
			pending = append(pending, c)
		} else if observed, exists := old[c.ID()]; exists {
			renewed[c.ID()] = observed
		}
	}

	maps.Copy(renewed, recordCases(t, l, target, pending))
	writeRecording(t, l.Version, renewed)
}

func recordMySQL(t *testing.T, l *testcase.Line, target *fixtures.Target, isChosen func(*testcase.Case) bool) {
	embedded := judge.ReadRecording(l.Version)
	cases := slices.DeleteFunc(l.AllCases(), func(c *testcase.Case) bool {
		return !c.Route.Area.InDatabase || c.Class == testcase.ByCaller || embedded[c.ID()] == nil || !isChosen(c)
	})
	if len(cases) == 0 {
		t.Fatal("expected cases to record: name them with -cases, such as -cases . for all")
	}

	recorded := judge.ReadRecording(l.Version + judge.OnMySQL)
	maps.Copy(recorded, recordCases(t, l, target, cases))
	maps.DeleteFunc(recorded, func(id string, observed []view.Observation) bool {
		return embedded[id] == nil || slices.EqualFunc(observed, embedded[id], isSame)
	})
	writeRecording(t, l.Version+judge.OnMySQL, recorded)
}

// isSame ignores a wording that no check compares.
func isSame(a, b view.Observation) bool {
	if !a.Wording.IsDeliberate() && !b.Wording.IsDeliberate() {
		a.Wording = b.Wording
	}
	return bytes.Equal(must(json.Marshal(a)), must(json.Marshal(b)))
}

// recordCases returns nil for a case without a steady answer.
func recordCases(t *testing.T, l *testcase.Line, target *fixtures.Target, cases []*testcase.Case) judge.Recording {
	var pending []*testcase.Case
	for _, c := range cases {
		c.Origin = testcase.Known // as in later runs, where it decides which namespace the data of the case is in
		if c.Class == testcase.Racing {
			own := testcase.Step{Route: c.Route, With: c.ForRequestAndReads}
			pending = append(pending, ordered(c, own, c.Rival), ordered(c, c.Rival, own))
		} else {
			pending = append(pending, c)
		}
	}

	renewed := judge.Recording{}
	var unsteady []string
	// Without features, the cases of callers are sent without the reads of their effect, which a recording lacks.
	hasNone := func(string) fixtures.Support { return fixtures.Unanswered }
	steady := observeSteadily(t, newSweep(Options{Feature: hasNone}, &judge.Standard{Line: l}), target, pending)
	for _, c := range pending {
		observed, isSteady := steady[c]
		observed.Before = nil
		if c.Class == testcase.ByCaller { // only their outcome counts
			observed = view.Observation{Blocked: observed.Blocked, Answer: observed.Answer}
		}

		switch {
		case !isSteady:
			t.Errorf("%s has another result each time", c.ID())
			unsteady = append(unsteady, c.ID())
		case observed.Blocked != "" || observed.Answer.Outcome == compare.Unanswered:
			t.Logf("%s is left out: %+v", c.ID(), observed)
			unsteady = append(unsteady, c.ID())
		default:
			renewed[c.ID()] = append(renewed[c.ID()], observed)
		}
	}

	for _, id := range unsteady {
		renewed[id] = nil
	}
	return renewed
}

func writeRecording(t *testing.T, name string, recorded judge.Recording) {
	// With a line for each case, git can show what a new recording changes.
	var lines []string
	for _, id := range slices.Sorted(maps.Keys(recorded)) {
		lines = append(lines, fmt.Sprintf("%s:%s", must(json.Marshal(id)), must(json.Marshal(recorded[id]))))
	}

	var file bytes.Buffer
	zipped := must(gzip.NewWriterLevel(&file, gzip.BestCompression))
	fmt.Fprintf(zipped, "{\n%s\n}\n", strings.Join(lines, ",\n"))
	zipped.Close()
	if err := os.WriteFile("judge/"+judge.RecordingFile(name), file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// ordered returns a race whose requests are sent one after the other.
func ordered(c *testcase.Case, first, second testcase.Step) *testcase.Case {
	ordered := *c
	ordered.InOrder = []testcase.Step{first, second}
	return &ordered
}

// observeSteadily repeats each case until its result is that of the attempt before. The first attempt is on the reference server.
func observeSteadily(t *testing.T, s *Sweep, target *fixtures.Target, cases []*testcase.Case) map[*testcase.Case]view.Observation {
	const mostRounds = 4
	var before map[*testcase.Case]*send.Attempt
	synctest.Test(t, func(t *testing.T) { before = observe(t, s, protected.Start(t, target.Line), cases, send.BriefWaits) })

	steady := map[*testcase.Case]view.Observation{}
	for round := range mostRounds {
		t.Logf("round %d has %d cases", round, len(cases))
		waits := send.BriefWaits
		if round > 1 {
			waits = send.LongWaits
		}

		attempts := observe(t, s, target, cases, waits)
		cases = slices.DeleteFunc(slices.Clone(cases), func(c *testcase.Case) bool {
			isSteady := isSame(attempts[c].Observed, before[c].Observed)
			if isSteady {
				steady[c] = attempts[c].Observed
			}
			return isSteady
		})
		for c, a := range attempts {
			if a.Discarded == send.Usable { // otherwise its instances may have expired
				before[c] = a
			}
		}
	}
	return steady
}

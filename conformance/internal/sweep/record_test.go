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

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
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
	record(t, connect(t), func(c *testCase) bool { return chosen.MatchString(c.id()) })
}

func record(t *testing.T, target *fixtures.Target, isChosen func(*testCase) bool) {
	l := newLine(target.Line)
	l.Release = l.LastRecorded()
	if release.Name(target.Version) != l.Version {
		t.Fatalf("expected Nacos %s, found %s", l.Version, target.Version)
	}

	if *mysqlFlag {
		recordMySQL(t, l, target, isChosen)
		return
	}

	old, renewed := readRecording(l.Version), recording{}
	var pending []*testCase
	for _, c := range l.allCases() {
		if isChosen(c) && !c.isHarmful {
			pending = append(pending, c)
		} else if observed, exists := old[c.id()]; exists {
			renewed[c.id()] = observed
		}
	}

	maps.Copy(renewed, recordCases(t, l, target, pending))
	writeRecording(t, l.Version, renewed)
}

func recordMySQL(t *testing.T, l *line, target *fixtures.Target, isChosen func(*testCase) bool) {
	embedded := readRecording(l.Version)
	cases := slices.DeleteFunc(l.allCases(), func(c *testCase) bool {
		return !c.route.Area.InDatabase || c.class == byCaller || embedded[c.id()] == nil || !isChosen(c)
	})
	if len(cases) == 0 {
		t.Fatal("expected cases to record: name them with -cases, such as -cases . for all")
	}

	recorded := readRecording(l.Version + onMySQL)
	maps.Copy(recorded, recordCases(t, l, target, cases))
	maps.DeleteFunc(recorded, func(id string, observed []observation) bool {
		return embedded[id] == nil || slices.EqualFunc(observed, embedded[id], isSame)
	})
	writeRecording(t, l.Version+onMySQL, recorded)
}

// isSame ignores a wording that no check compares.
func isSame(a, b observation) bool {
	if !a.Wording.isDeliberate() && !b.Wording.isDeliberate() {
		a.Wording = b.Wording
	}
	return bytes.Equal(must(json.Marshal(a)), must(json.Marshal(b)))
}

// recordCases returns nil for a case without a steady answer.
func recordCases(t *testing.T, l *line, target *fixtures.Target, cases []*testCase) recording {
	var pending []*testCase
	for _, c := range cases {
		c.isKnown = true // as in later runs, where it decides which namespace the data of the case is in
		if c.class == racing {
			own := step{route: c.route, with: c.with}
			pending = append(pending, c.ordered(own, c.rival), c.ordered(c.rival, own))
		} else {
			pending = append(pending, c)
		}
	}

	renewed := recording{}
	var unsteady []string
	// Without features, the cases of callers are sent without the reads of their effect, which a recording lacks.
	hasNone := func(string) fixtures.Support { return fixtures.Unanswered }
	steady := observeSteadily(t, &Sweep{Options: Options{Feature: hasNone}, standard: &standard{line: l}}, target, pending)
	for _, c := range pending {
		observed, isSteady := steady[c]
		observed.Before = nil
		if c.class == byCaller { // only their outcome counts
			observed = observation{Blocked: observed.Blocked, Answer: observed.Answer}
		}

		switch {
		case !isSteady:
			t.Errorf("%s has another result each time", c.id())
			unsteady = append(unsteady, c.id())
		case observed.Blocked != "" || observed.Answer.Outcome == unanswered:
			t.Logf("%s is left out: %+v", c.id(), observed)
			unsteady = append(unsteady, c.id())
		default:
			renewed[c.id()] = append(renewed[c.id()], observed)
		}
	}

	for _, id := range unsteady {
		renewed[id] = nil
	}
	return renewed
}

func writeRecording(t *testing.T, name string, recorded recording) {
	// With a line for each case, git can show what a new recording changes.
	var lines []string
	for _, id := range slices.Sorted(maps.Keys(recorded)) {
		lines = append(lines, fmt.Sprintf("%s:%s", must(json.Marshal(id)), must(json.Marshal(recorded[id]))))
	}

	var file bytes.Buffer
	zipped := must(gzip.NewWriterLevel(&file, gzip.BestCompression))
	fmt.Fprintf(zipped, "{\n%s\n}\n", strings.Join(lines, ",\n"))
	zipped.Close()
	if err := os.WriteFile(recordingFile(name), file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// ordered returns a race whose requests are sent one after the other.
func (c *testCase) ordered(first, second step) *testCase {
	ordered := *c
	ordered.inOrder = []step{first, second}
	return &ordered
}

// observeSteadily repeats each case until its result is that of the attempt before. The first attempt is on the reference server.
func observeSteadily(t *testing.T, s *Sweep, target *fixtures.Target, cases []*testCase) map[*testCase]observation {
	const mostRounds = 4
	var before map[*testCase]*attempt
	synctest.Test(t, func(t *testing.T) { before = observe(t, s, protected.Start(t, target.Line), cases, false) })

	steady := map[*testCase]observation{}
	for round := range mostRounds {
		t.Logf("round %d has %d cases", round, len(cases))
		attempts := observe(t, s, target, cases, round > 1)
		cases = slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool {
			isSteady := isSame(attempts[c].observed, before[c].observed)
			if isSteady {
				steady[c] = attempts[c].observed
			}
			return isSteady
		})
		for c, a := range attempts {
			if !a.isSlow { // otherwise its instances may have expired
				before[c] = a
			}
		}
	}
	return steady
}

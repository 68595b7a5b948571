//go:build realservers

package sweep

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"flag"
	"os"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
)

var (
	serverFlag  = flag.String("server", "", "the URL of a single server with authentication, whose user nacos has the password nacos")
	consoleFlag = flag.String("console", "", "host:port of its console, since Nacos 3")
	againFlag   = flag.String("again", "^$", "a regular expression for the ids of recorded cases to record again")
)

func connect(t *testing.T) *fixtures.Target {
	target := must(fixtures.Connect(t.Context(), fixtures.Address{URL: *serverFlag, User: "nacos", Password: "nacos"})).Target()
	target.Console = *consoleFlag
	target.Undo = nil
	return target
}

// TestRecord records the cases that the recording of a release lacks. It leaves data on the server.
func TestRecord(t *testing.T) {
	target := connect(t)
	l := newLine(target.Line)
	if !l.Is(target.Version) {
		t.Fatalf("expected Nacos %s, found %s", l.Version, target.Version)
	}

	old, renewed := readRecording(l.Version), recording{}
	again := regexp.MustCompile(*againFlag)
	var pending []*testCase
	for _, c := range l.allCases() {
		switch {
		case old[c.id()] != nil && !again.MatchString(c.id()):
			renewed[c.id()] = old[c.id()]
		case c.class == racing:
			pending = append(pending, c.delayed(time.Second), c.delayed(-time.Second))
		default:
			pending = append(pending, c)
		}
	}

	steady := observeSteadily(t, &Sweep{confirmed: &confirmed{line: l}}, target, pending)
	for _, c := range pending {
		observed, isSteady := steady[c]
		switch {
		case !isSteady:
			t.Errorf("%s has another result each time", c.id())
			renewed[c.id()] = nil
		case observed.Blocked != "" || observed.Answer.Outcome == unanswered:
			t.Logf("%s is left out: %+v", c.id(), observed)
			renewed[c.id()] = nil
		default:
			renewed[c.id()] = append(renewed[c.id()], observed)
		}
	}

	var file bytes.Buffer
	zipped := must(gzip.NewWriterLevel(&file, gzip.BestCompression))
	must(zipped.Write(must(json.Marshal(renewed))))
	zipped.Close()
	if err := os.WriteFile(recordingFile(l.Version), file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// delayed returns a race whose requests are sent one after the other.
func (c *testCase) delayed(delay time.Duration) *testCase {
	ordered := *c
	ordered.delay = delay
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
			isSteady := bytes.Equal(must(json.Marshal(attempts[c].observed)), must(json.Marshal(before[c].observed)))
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

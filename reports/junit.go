package reports

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// WriteJUnit writes the run for CI servers, with a suite for each area and a case for each check. A case is named by the whole
// id of its check, because some readers keep only one of several cases with the same name.
func WriteJUnit(w io.Writer, run *Run) error {
	suites := junit.Testsuites{Name: run.Tool.Name}
	times := caseTimes(run)
	changes := changesByCheck(run)
	total := 0
	for id, area := range areasOf(run) {
		suite := junit.Testsuite{ID: id, Name: plaintext.Line(area)}
		suite.SetTimestamp(run.Start)
		suite.AddProperty("target", plaintext.Line(strings.TrimSpace(run.Target.Name+" "+run.Target.Version)))
		suite.AddProperty("line", plaintext.Line(run.Line))
		suite.AddProperty("tool", plaintext.Line(run.Tool.Title()))
		var length, notExamined, blocked int
		for i, c := range run.Checks {
			if c.Area == area {
				if c.Code == NotExamined {
					notExamined++
				}
				if c.Blocked {
					blocked++
				}
				tc := testcase(run, c)
				if tc.Failure != nil {
					tc.Failure.Data = changes[c.ID] + tc.Failure.Data
				}
				tc.Time = junitTime(times[i])
				suite.AddTestcase(tc)
				length += times[i]
			}
		}
		suite.AddProperty("notExamined", strconv.Itoa(notExamined))
		suite.AddProperty("blocked", strconv.Itoa(blocked))
		suite.Time = junitTime(length)
		total += length
		suites.AddSuite(suite)
	}
	if run.Cleanup.Failed() {
		suites.AddSuite(failedCleanup(len(suites.Suites), run.Cleanup))
	}
	suites.Time = junitTime(total)
	suites.Skipped = 0 // omitted: the schema of Jenkins allows it only in single suites
	return suites.WriteXML(w)
}

// changesByCheck returns the lines of the failing entries that each check shows.
func changesByCheck(run *Run) map[string]string {
	texts := map[string]string{}
	for _, e := range lists.Filter(run.changes(), entry.Fails) {
		text := fmt.Sprintf("change %d: %s\n", e.Number, plaintext.Line(e.Title))
		for _, sentence := range e.Also(mostAlso) {
			text += "and: " + plaintext.Line(sentence) + "\n"
		}

		for _, id := range e.checkIDs() {
			texts[id] += text
		}
	}
	return texts
}

// areasOf lists the areas in the order of the checks.
func areasOf(run *Run) []string {
	var areas []string
	for _, c := range run.Checks {
		if !slices.Contains(areas, c.Area) {
			areas = append(areas, c.Area)
		}
	}
	return areas
}

// caseTimes divides the length of the run among its checks, in milliseconds, in proportion to the length of their recordings.
// CI servers add up the times of all cases, but recordings run in parallel and several checks share one.
func caseTimes(run *Run) []int {
	length := map[string]float64{}
	for _, t := range run.Timelines {
		length[t.ID] = t.Seconds
	}
	sums := make([]float64, len(run.Checks)+1) // of the lengths before each check
	for i, c := range run.Checks {
		longest := 0.0
		if c.Verdict != NotRun && c.Verdict != Inapplicable {
			for _, t := range c.Timelines {
				longest = max(longest, length[t])
			}
		}
		sums[i+1] = sums[i] + longest
	}
	times := make([]int, len(run.Checks))
	all := sums[len(run.Checks)]
	if all == 0 {
		return times
	}
	until := func(i int) int { return int(math.Round(run.Summary.Seconds * 1000 * sums[i] / all)) }
	for i := range times {
		times[i] = until(i+1) - until(i)
	}
	return times
}

func testcase(run *Run, c CheckResult) junit.Testcase {
	tc := junit.Testcase{Classname: plaintext.Line(c.Requirement), Name: plaintext.Line(c.ID)}
	result := &junit.Result{Message: plaintext.Escape(message(c)), Type: plaintext.Line(c.Code)}
	switch {
	case c.Expectation.Status == Stale:
		result.Type = string(Stale)
		result.Data = details(run, c)
		tc.Failure = result
	case c.Verdict == Pass:
	case c.Verdict == HarnessError, c.Verdict == Inconclusive && !c.isKnownDoubt():
		result.Data = details(run, c)
		tc.Error = result
	case c.Expectation.Status == Unexpected:
		result.Data = details(run, c)
		tc.Failure = result
	default:
		result.Data = result.Message // GitLab shows only this, Jenkins only the message
		tc.Skipped = result
	}
	return tc
}

func message(c CheckResult) string {
	switch {
	case c.Expectation.Status == Stale:
		return actualText(c)
	case c.isExcusedAsNew():
		return fmt.Sprintf("%s: %s (%s)", c.label(), plaintext.Continued(c.Reason), c.Expectation.Reason)
	case c.Expectation.Reason != "":
		return fmt.Sprintf("%s: %s (known: %s)", c.label(), plaintext.Continued(c.Reason), expectationReason(c))
	case c.Blocked:
		return fmt.Sprintf("%s: %s", c.label(), c.title())
	}
	return fmt.Sprintf("%s: %s", c.label(), plaintext.Continued(c.Reason))
}

func details(run *Run, c CheckResult) string {
	const width = 200
	text := c.title() + "\nrequires: " + c.Sentence + "\n"
	if c.Expected != "" {
		text += "expected: " + c.Expected + "\n"
	}
	text += "found: " + actualText(c) + "\n"
	if lines := evidence(c, width); len(lines) > 0 {
		text += "exchanges:\n" + strings.Join(lines, "\n") + "\n"
	}
	if again := runAgain(run, c); again != "" {
		text += "again: " + again + "\n"
	}
	return plaintext.Escape(text)
}

func junitTime(milliseconds int) string { return fmt.Sprintf("%.3f", float64(milliseconds)/1000) }

// failedCleanup returns a suite with one failure, so that CI servers do not show such a run as green.
func failedCleanup(id int, c *Cleanup) junit.Testsuite {
	const name = "clean-up"
	suite := junit.Testsuite{ID: id, Name: name, Time: junitTime(0)}
	failure := &junit.Result{Type: name, Message: plaintext.Escape(strings.Join(c.Failures(), "\n"))}
	suite.AddTestcase(junit.Testcase{Classname: name, Name: name, Time: junitTime(0), Failure: failure})
	return suite
}

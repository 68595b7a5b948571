package conformance

import (
	"fmt"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// logWithErrors has a scenario with a known intermittent failure, and an error in each step that a letter names.
func logWithErrors(verdict reports.Verdict, steps string) *reports.Log {
	log := &reports.Log{
		Plan: reports.Plan{
			Timelines: []reports.PlannedTimeline{{ID: "s", Class: string(engine.Quiet)}},
			Checks:    []reports.PlannedCheck{{ID: "c", Reads: []string{"s"}}},
		},
		Expectations: []reports.Expectation{{Check: "c", MayPass: true}},
		Results:      []reports.Result{{Check: "c", Verdict: verdict}},
		End:          &reports.End{},
	}
	for _, step := range steps {
		log.Append(reports.Event{Timeline: "s", Kind: reports.KindSample, Name: fmt.Sprint(step), Data: []byte(`{"method":"GET","status":500}`)})
	}
	return log
}

func newErrors(t *testing.T, b *Baseline, log *reports.Log) []reports.Difference {
	c := confirmation{options: Options{Baseline: b}, log: log}
	return c.compareErrors(t.Context()).Differences
}

func TestWhichErrorsCountBesideAKnownFailure(t *testing.T) {
	for name, test := range map[string]struct {
		before, now *reports.Log
		differences int
	}{
		"the same errors":            {logWithErrors(reports.Fail, "abc"), logWithErrors(reports.Fail, "abc"), 0},
		"further errors":             {logWithErrors(reports.Fail, "a"), logWithErrors(reports.Fail, "abcd"), 1},
		"the failure does not show":  {logWithErrors(reports.Fail, "abc"), logWithErrors(reports.Pass, "abc"), 0},
		"the failure shows only now": {logWithErrors(reports.Pass, ""), logWithErrors(reports.Fail, "abc"), 0},
	} {
		b := NewBaseline()
		b.complete(test.before, nil)
		if found := newErrors(t, b, test.now); len(found) != test.differences {
			t.Errorf("%s: expected %d differences, found %v", name, test.differences, found)
		}
	}
}

func TestAnErrorThatWasSlowInTheBaselineIsNotNew(t *testing.T) {
	before := logWithErrors(reports.Fail, "abc")
	for i := range before.Events {
		before.Events[i].Received = 4 * time.Second
	}

	b := NewBaseline()
	b.complete(before, nil)
	if found := newErrors(t, b, logWithErrors(reports.Fail, "abc")); len(found) > 0 {
		t.Errorf("expected no difference, found %v", found)
	}
}

func TestOneConflictOfLocksInDerbyIsNoChange(t *testing.T) {
	now := logWithErrors(reports.Fail, "abc")
	for i := range now.Events {
		now.Events[i].Data = []byte(`{"method":"GET","status":500,"body":"caused: A lock could not be obtained within the time requested;"}`)
	}

	b := NewBaseline()
	b.complete(logWithErrors(reports.Fail, ""), nil)
	if found := newErrors(t, b, now); len(found) > 0 {
		t.Errorf("expected no difference, found %v", found)
	}
}

package selftest

import (
	"slices"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// damage changes a recording in one respect.
type damage struct {
	name  string
	apply func(events []reports.Event) []reports.Event
}

// damages returns ways to damage one step of a scenario: it is missing, too early, too late, empty or repeated.
func damages(timeline, step string) []damage {
	is := func(e reports.Event) bool { return e.Timeline == timeline && e.Name == step }
	shift := func(d time.Duration) func([]reports.Event) []reports.Event {
		return func(events []reports.Event) []reports.Event {
			for i, e := range events {
				if is(e) {
					events[i].Sent, events[i].Received = e.Sent+d, e.Received+d
				}
			}
			return events
		}
	}
	return []damage{
		{"dropped", func(events []reports.Event) []reports.Event { return slices.DeleteFunc(events, is) }},
		{"an hour later", shift(time.Hour)},
		{"an hour earlier", shift(-time.Hour)},
		{"emptied", func(events []reports.Event) []reports.Event {
			for i, e := range events {
				if is(e) {
					events[i].Data = []byte(`{}`)
				}
			}
			return events
		}},
		{"twice, the second time at the end", func(events []reports.Event) []reports.Event {
			for i, e := range slices.Backward(events) {
				if is(e) {
					again := events[i]
					again.Seq = len(events)
					again.Sent, again.Received = e.Sent+time.Hour, e.Received+time.Hour
					return append(events, again)
				}
			}
			return events
		}},
	}
}

// TestDamagedHistoriesChangeVerdicts damages a clean recording. Every check must fail for some damage to a scenario that
// it reads, and no damage may cause an internal error.
func TestDamagedHistoriesChangeVerdicts(t *testing.T) {
	testenv.Long(t)
	// The first line proves most checks.
	for _, on := range slices.Concat(provingLines[:1], testenv.Some(t, provingLines[1:], 1)) {
		t.Run(on, func(t *testing.T) {
			t.Parallel()
			clean := recordLine(t, on)
			checks := map[string][]engine.Check{} // by scenario
			proven := slices.DeleteFunc(allChecks(t, on), func(check engine.Check) bool {
				return !check.Rule.Applies || provingLine(check.ID) != on || slices.Contains(check.Labels, suites.LabelSDK)
			})
			for _, check := range testenv.Some(t, proven, 30) {
				for _, scenario := range check.Scenarios {
					checks[scenario] = append(checks[scenario], check)
				}
			}
			noticed := map[string]bool{}
			for scenario, reading := range checks {
				for _, check := range failOnDamage(t, scenario, reading, clean) {
					noticed[check] = true
				}
			}
			for scenario, reading := range checks {
				for _, check := range reading {
					if !noticed[check.ID] {
						t.Errorf("%s passes on every damaged history of %s", check.ID, scenario)
					}
				}
			}
		})
	}
}

// failOnDamage damages each step of a scenario in every way, and returns the checks that notice it. A check that has noticed the
// damage of a step is not evaluated on that of further steps.
func failOnDamage(t *testing.T, scenario string, checks []engine.Check, clean *reports.Log) (noticed []string) {
	read := map[string]bool{}
	for _, check := range checks {
		for _, id := range check.Scenarios {
			read[id] = true
		}
	}
	var events []reports.Event
	steps := map[string]bool{}
	for _, e := range clean.Events {
		if read[e.Timeline] {
			events = append(events, e)
		}
		if e.Timeline == scenario {
			steps[e.Name] = true
		}
	}
	// Every evaluation indexes the plan and the ends of the log. Those of other scenarios would take most of the time.
	damaged := *clean
	damaged.Plan.Checks = nil
	damaged.Ends = slices.DeleteFunc(slices.Clone(clean.Ends), func(e reports.TimelineEnd) bool { return !read[e.Timeline] })
	for step := range steps {
		for _, d := range damages(scenario, step) {
			damaged.Events = d.apply(slices.Clone(events))
			for _, r := range engine.Evaluate(checks, &damaged, conformance.Trust()) {
				switch r.Verdict {
				case reports.Pass:
				case reports.HarnessError:
					t.Errorf("%s breaks when %s of %s is %s: %s", r.Check, step, scenario, d.name, r.Reason)
				default:
					noticed = append(noticed, r.Check)
				}
			}
		}
		checks = slices.DeleteFunc(slices.Clone(checks), func(c engine.Check) bool { return slices.Contains(noticed, c.ID) })
		if len(checks) == 0 {
			break
		}
	}
	return noticed
}

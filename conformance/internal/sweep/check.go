package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/reports"
)

// plannedEvent has the number of cases that a scenario is to send, by check.
const plannedEvent = "planned"

// subjectEvent has the Subject of the run, for a later evaluation. Logs before release 0.6.0 lack it.
const subjectEvent = "subject"

// attemptEvent is an attempt in the log. The event has the name of the check.
type attemptEvent struct {
	Case     string      `json:"case"`
	Observed observation `json:"observed"`
	IsSlow   bool        `json:"slow,omitempty"`
	// IsLost is true if no read has shown an acknowledged write.
	IsLost   bool `json:"lost,omitempty"`
	Requests int  `json:"requests"`
	// HasBaseline is true if a baseline decides about the case, IsCompared if that has answers for it, and HasChanged if those differ.
	HasBaseline bool `json:"baseline,omitempty"`
	IsCompared  bool `json:"compared,omitempty"`
	HasChanged  bool `json:"changed,omitempty"`
}

// RequestsIn returns the number of requests of the attempt in an event, without its clean-up. It is 0 for other events.
func RequestsIn(e reports.Event) int {
	if e.Kind != reports.KindFact || !strings.HasPrefix(e.Timeline, Area+".") {
		return 0
	}
	return decodeEvent[attemptEvent](e).(attemptEvent).Requests
}

// requirement is the same for all APIs of an operation, and for all callers, because the checks of a requirement are one finding.
func (c *testCase) requirement() string {
	if c.class == byCaller {
		return description.AuthArea + "." + Area + ".callers"
	}
	if c.isStrict {
		return c.route.Area.Name + "." + Area + ".wording"
	}
	if c.isHarmful {
		return c.route.Area.Name + "." + Area + "." + harmful
	}
	return c.route.Area.Name + "." + Area + "." + c.route.Name
}

func (c *testCase) check() string {
	if c.ownCheck != "" {
		return c.ownCheck
	}
	if c.class == byCaller || c.isStrict || c.isHarmful {
		return c.requirement() + "." + c.route.Name + "-" + c.route.Variant
	}
	return c.requirement() + "." + c.route.Variant
}

// exchangesEvent returns the name of the events with the requests of a case.
func (c *testCase) exchangesEvent() string {
	if c.isStrict {
		return c.id() + ", for its wording"
	}
	return c.id()
}

// newCheck returns the check that a case belongs to.
func (s *Sweep) newCheck(example *testCase) engine.Check {
	r, id := example.route, example.check()
	check := engine.Check{
		ID: id, Requirement: example.requirement(), Scenarios: []string{scenarioOf(r.Area.Name, example.isHarmful)},
		Labels:     []string{"transport:" + r.API},
		WithFaults: true, // a slow or lost answer concerns only its own case
		Rule: engine.Rule{
			Description: fmt.Sprintf("The server should answer all cases of the operation %s as Nacos does.", r.Name),
			Expected:    "the answers and effects of Nacos " + s.source,
			Level:       reports.Should, Tier: "complete", Sources: s.sources(),
		},
		Verify: func(_ gomega.Gomega, h engine.History) { s.evaluate(example, h).decide(h) },
		Diagnose: func(f engine.Failure) (engine.Diagnosis, bool) {
			return s.evaluate(example, f.History).diagnosis(f.History)
		},
	}

	if example.class == byCaller {
		check.Scenarios = []string{scenarioOf(description.AuthArea, false)}
		check.Rule.Description = "The server must permit each route only to the callers who have its permission."
		check.Rule.Level = reports.Must
	}

	if example.isStrict {
		check.Rule.Description = "The server should refuse and acknowledge requests with the statuses, codes and texts of Nacos."
		check.Rule.Tier = "strict"
	}
	if example.isHarmful {
		check.Rule.Description = "The server should answer the cases that can spoil it as the baseline does."
		check.Rule.Expected = "the answers and effects of the baseline"
	}

	reason, obstacle := s.reasonForNoCases(example)
	if cases := s.casesOf(id); len(cases) > 0 {
		reason = cmp.Or(s.Excluded, s.obstacleTo(cases[0]))
		obstacle = s.ExcludedBy
		if reason == "" && s.NoLogin != "" && NeedsLogin(check.Scenarios[0]) {
			reason = s.NoLogin
			obstacle = reports.ObstacleNoLogin
		}

		if example.class == byCaller || r.Area.InDatabase {
			reason = cmp.Or(reason, s.NoDatabase)
		}

		check.Features = cases[0].features()
		if slices.ContainsFunc(cases[0].requests(), func(s step) bool { return s.route.WritesConfig() }) {
			check.Labels = append(check.Labels, "leaves:history")
		}
	}
	check.Rule.Applies = reason == ""
	check.Rule.NotApplicableReason = reason
	check.Rule.Obstacle = obstacle
	return check
}

// reasonForNoCases is for a check without cases in this run.
func (s *Sweep) reasonForNoCases(example *testCase) (string, reports.Obstacle) {
	switch {
	case !s.serves(example.route):
		return fmt.Sprintf("Nacos %s does not accept this request with its default settings", s.Version), reports.ObstacleRelease
	case s.IsUnselected: // the plan leaves the check out
		return "", ""
	case example.isStrict:
		return fmt.Sprintf("Nacos %s has no fixed wording for this request", s.source), reports.ObstacleRelease
	}
	return notRecorded, ""
}

func (s *Sweep) sources() []reports.Source {
	return []reports.Source{{Text: "measured on " + s.source}}
}

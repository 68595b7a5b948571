package sweep

import (
	"cmp"
	"encoding/json"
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

// attemptEvent is an attempt in the log. The event has the name of the check.
type attemptEvent struct {
	Case     string      `json:"case"`
	Observed observation `json:"observed"`
	IsSlow   bool        `json:"slow,omitempty"`
	Requests int         `json:"requests"`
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
	return c.route.Area.Name + "." + Area + "." + c.route.Name
}

func (c *testCase) check() string {
	if c.class == byCaller || c.isStrict {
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
		ID: id, Requirement: example.requirement(), Scenarios: []string{Area + "." + r.Area.Name}, Labels: []string{"transport:" + r.API},
		WithFaults: true, // a slow or lost answer concerns only its own case
		Rule: engine.Rule{
			Description: fmt.Sprintf("The server should answer all cases of the operation %s as Nacos does.", r.Name),
			Expected:    "the answers and effects of Nacos " + s.Version,
			Level:       reports.Should, Tier: "complete", Sources: s.sources(),
		},
		Verify:   func(_ gomega.Gomega, h engine.History) { s.evaluate(id, h).decide(h) },
		Diagnose: func(f engine.Failure) (engine.Diagnosis, bool) { return s.evaluate(id, f.History).diagnosis(f.History) },
	}

	if example.class == byCaller {
		check.Scenarios = []string{AuthScenario}
		check.Rule.Description = "The server must permit each route only to the callers who have its permission."
		check.Rule.Level = reports.Must
	}

	withoutCases := "does not accept this request with its default settings"
	if example.isStrict {
		check.Rule.Description = "The server should refuse and acknowledge requests with the statuses, codes and texts of Nacos."
		check.Rule.Tier = "strict"
		withoutCases = "has no fixed wording for this request"
	}

	reason := cmp.Or(s.unrecorded(), fmt.Sprintf("Nacos %s %s", s.Version, withoutCases))
	if cases := s.byCheck[id]; len(cases) > 0 {
		reason = cmp.Or(s.Excluded, s.obstacleTo(cases[0]))
		if check.Scenarios[0] == AuthScenario {
			reason = cmp.Or(reason, s.NoLogin)
		}

		if example.class == byCaller || r.Area.InDatabase {
			reason = cmp.Or(reason, s.OtherDatabase)
		}

		check.Features = cases[0].features()
		if slices.ContainsFunc(cases[0].requests(), func(s step) bool { return s.route.WritesConfig() }) {
			check.Labels = append(check.Labels, "leaves:history")
		}
	}
	check.Rule.Applies = reason == ""
	check.Rule.NotApplicableReason = reason
	return check
}

func (s *Sweep) sources() []reports.Source {
	return []reports.Source{{Text: "measured on " + s.Version}}
}

// unrecorded returns why a line has no sweep, "" if it has one.
func (s *Sweep) unrecorded() string {
	if len(s.recorded) > 0 {
		return ""
	}
	return "the sweep was not recorded on Nacos " + s.Version
}

// evaluation is the result of the cases of one check.
type evaluation struct {
	planned, equal, differing int
	// failed is the first case that has differed in all repetitions, nil if there is none. last is the event of its last attempt.
	failed     *testCase
	difference *difference
	last       reports.Event
	requests   int
}

func (s *Sweep) evaluate(check string, h engine.History) (e evaluation) {
	var planned map[string]int
	if event, exists := h.Named(plannedEvent).First(); exists {
		planned, _ = h.Once(event, decodeEvent[map[string]int]).(map[string]int)
	}
	e.planned = planned[check]

	attempts := map[string][]reports.Event{}
	attemptOf := func(event reports.Event) attemptEvent { return h.Once(event, decodeEvent[attemptEvent]).(attemptEvent) }
	for _, event := range h.Named(check).Events() {
		name := attemptOf(event).Case
		attempts[name] = append(attempts[name], event)
	}

	for _, c := range s.byCheck[check] {
		events := attempts[c.name]
		if len(events) == 0 {
			continue
		}

		last := attemptOf(events[len(events)-1])
		d := c.difference(last.Observed, s.recorded[c.id()])
		if d == nil {
			e.equal++
			continue
		}

		e.differing++
		if e.failed == nil && len(events) > repetitions && !last.IsSlow {
			e.failed = c
			e.difference = d
			e.last = events[len(events)-1]
			e.requests = last.Requests
		}
	}
	return e
}

// decodeEvent returns the zero value for a damaged event, which then counts for no case.
func decodeEvent[T any](e reports.Event) any {
	var data T
	_ = json.Unmarshal(e.Data, &data)
	return data
}

func (e evaluation) decide(h engine.History) {
	switch {
	case e.failed != nil:
		h.AddEvidence(e.evidence(h)...)
		h.Decide(reports.Fail, reports.CaseDiffers, fmt.Sprintf("%s (%d of %d cases differ)", e.difference.proof, e.differing, e.planned))
	case e.planned == 0:
		h.Decide(reports.Inapplicable, "setting", "the server does not check logins for this API")
	case e.equal < e.planned:
		h.Decide(reports.Inconclusive, "undecided", fmt.Sprintf("the server was too slow for %d of %d cases", e.planned-e.equal, e.planned))
	}
	h.Decide(reports.Pass, "", fmt.Sprintf("%d cases", e.equal))
}

// evidence returns the exchanges of the last attempt at the failed case, without the repetitions of its reads.
func (e evaluation) evidence(h engine.History) []reports.Event {
	exchanges := h.Named(e.failed.exchangesEvent()).Events()
	exchanges = exchanges[max(0, len(exchanges)-e.requests):]

	switch {
	case len(exchanges) == 0:
		return []reports.Event{e.last}
	case e.difference.cause.Blocks:
		return exchanges[len(exchanges)-1:]
	}
	return exchanges[:min(len(exchanges), len(e.failed.requests()))]
}

func (e evaluation) diagnosis(h engine.History) (_ engine.Diagnosis, found bool) {
	if e.failed == nil {
		return engine.Diagnosis{}, false
	}

	cause := e.difference.cause
	cause.Step = fmt.Sprintf("%s %s %s", e.failed.route.Title(), e.failed.name, e.difference.claim)
	return engine.Diagnosis{Deviation: cause, Event: e.evidence(h)[0].Ref()}, true
}

package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// newCheck returns the check that a case belongs to.
func (s *Sweep) newCheck(example *testcase.Case) engine.Check {
	r, id := example.Route, example.Check()
	check := engine.Check{
		ID: id, Requirement: example.Requirement(), Scenarios: []string{scenarioOf(r.Area.Name, example.Risk)},
		Labels:     []string{"transport:" + r.API},
		WithFaults: true, // a slow or lost answer concerns only its own case
		Rule: engine.Rule{
			Description: fmt.Sprintf("The server should answer all requests for the operation %s as Nacos does.", r.Name),
			Expected:    "the answers and effects of Nacos " + s.standard.Source,
			Level:       reports.Should, Tier: "complete", Sources: s.sources(),
		},
		Verify: func(_ gomega.Gomega, h engine.History) { judge.Verdict(h, s.standard, example) },
		Diagnose: func(f engine.Failure) (engine.Diagnosis, bool) {
			return judge.Diagnose(f.History, s.standard, example)
		},
	}

	if example.Class == testcase.ByCaller {
		check.Scenarios = []string{scenarioOf(operations.AuthArea, testcase.NoRisk)}
		check.Rule.Description = "The server must permit each endpoint only to the callers who have its permission."
		check.Rule.Level = reports.Must
	}

	if example.Expects == testcase.SameWording {
		check.Rule.Description = "The server should refuse and acknowledge requests with the statuses, codes and texts of Nacos."
		check.Rule.Tier = "strict"
	}
	if example.Risk == testcase.SpoilsServer {
		check.Rule.Description = "The server should answer the cases that can spoil it as the baseline does."
		check.Rule.Expected = "the answers and effects of the baseline"
	}

	reason, obstacle := s.reasonForNoCases(example)
	if cases := s.casesOf(id); len(cases) > 0 {
		reason = cmp.Or(s.options.Excluded, s.deployment.ObstacleTo(cases[0]))
		obstacle = s.options.ExcludedBy
		if reason == "" && s.options.NoLogin != "" && NeedsLogin(check.Scenarios[0]) {
			reason = s.options.NoLogin
			obstacle = reports.ObstacleNoLogin
		}

		if example.Class == testcase.ByCaller || r.Area.InDatabase {
			reason = cmp.Or(reason, s.options.NoDatabase)
		}

		check.Features = s.deployment.FeaturesOf(cases[0])
		if slices.ContainsFunc(cases[0].Requests(), func(s testcase.Step) bool { return s.Route.WritesConfig() }) {
			check.Labels = append(check.Labels, "leaves:history")
		}
	}
	check.Rule.Applies = reason == ""
	check.Rule.NotApplicableReason = reason
	check.Rule.Obstacle = obstacle
	return check
}

// UsualFeatures returns the features that a check needs if its set-ups and reads are sent as for the recordings.
func (s *Sweep) UsualFeatures(check string) []string {
	cases := s.casesOf(check)
	if len(cases) == 0 {
		return nil
	}
	return cases[0].Features()
}

// reasonForNoCases is for a check without cases in this run.
func (s *Sweep) reasonForNoCases(example *testcase.Case) (string, reports.Obstacle) {
	switch {
	case !s.line.Serves(example.Route):
		return fmt.Sprintf("Nacos %s does not accept this request with its default settings", s.line.Version), reports.ObstacleRelease
	case s.options.IsUnselected: // the plan leaves the check out
		return "", ""
	case example.Expects == testcase.SameWording:
		return fmt.Sprintf("Nacos %s has no fixed wording for this request", s.standard.Source), reports.ObstacleRelease
	}
	return notRecorded, ""
}

func (s *Sweep) sources() []reports.Source {
	return []reports.Source{{Text: "measured on " + s.standard.Source}}
}

const notRecorded = "the sweep has no recorded answers for them; a run with --out keeps their answers for --baseline"

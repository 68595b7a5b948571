package sweep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

const onlyInGates = "the check needs --out or --baseline"

// hasOtherPaths reports whether the further servers get other context paths. They keep the paths of the baseline, to be comparable.
func (s *Sweep) hasOtherPaths() bool {
	return len(s.options.Jars) > 0 && (s.options.Baseline == nil || s.options.Baseline.HasOtherPaths)
}

func (s *Sweep) settingScenarios() (all []engine.Scenario[*fixtures.Target]) {
	for _, server := range testcase.FurtherServers(s.options.Subject.Release, s.options.HasLogin) {
		server.HasOtherPaths = s.hasOtherPaths()
		all = append(all, engine.Scenario[*fixtures.Target]{
			ID: server.ScenarioID(), Class: engine.Shared, Need: engine.NeedsCPU, Server: send.SpecOf(server),
			Duration: time.Minute, Waiting: s.timeLimit(),
			Cases:       func() int { return s.countAttemptsOn(server) },
			Description: fmt.Sprintf("A further server runs with other %s, and gets the cases that show their effects.", server.Name),
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				s.recordSettings(ctx, target, server, rec)
				return nil
			},
		})
	}
	return all
}

// plannedOn returns the cases of the planned checks.
func (s *Sweep) plannedOn(server *testcase.FurtherServer) testcase.ServerCases {
	isUnplanned := func(c *testcase.Case) bool { return !s.planned[c.Check()] || s.oracle.IsLeftOut(c) }
	onNewServer, withData := s.line.ListCasesOn(server)

	described := s.describedCases()
	others := slices.Concat(s.line.CasesOn(server, s.casesOf), testcase.CallerCasesOn(server, described), s.deployment.StateCasesOn(server, described))

	return testcase.ServerCases{
		OnNewServer: slices.DeleteFunc(onNewServer, isUnplanned),
		WithData:    slices.DeleteFunc(withData, isUnplanned),
		Others:      slices.DeleteFunc(others, isUnplanned),
	}
}

func (s *Sweep) countAttemptsOn(server *testcase.FurtherServer) int {
	planned := s.plannedOn(server)
	return s.newRun(nil).CountAttempts(slices.Concat(planned.OnNewServer, planned.WithData, planned.Others))
}

func (s *Sweep) recordSettings(ctx context.Context, target *fixtures.Target, server *testcase.FurtherServer, rec *engine.Recorder) {
	ctx, cancel := context.WithTimeout(ctx, s.timeLimit())
	defer cancel()

	s.newRun(target).RecordSettings(ctx, server, s.plannedOn(server), rec)
}

func (s *Sweep) settingChecks() (all []engine.Check) {
	servers := testcase.FurtherServers(s.options.Subject.Release, s.options.HasLogin)
	for _, server := range servers {
		check := s.checkOn(server, testcase.SettingCheck("start-with-"+server.Name), "start and accept writes with other "+server.Name)
		check.Rule.Expected = "a server that accepts writes"
		check.Verify = judge.VerifyFirstWrites
		all = append(all, check)
	}

	all = append(all, s.checkOn(servers[0], testcase.ListsCheck, "list the same entries as in the baseline"))
	for _, a := range operations.Load().Areas {
		all = append(all, s.checkOn(servers[0], testcase.RoutesCheck(a), "answer ordinary requests as in the baseline, also with other settings"))
	}

	withLogin := servers[slices.IndexFunc(servers, (*testcase.FurtherServer).HasLogin)]
	all = append(all,
		s.checkOn(withLogin, testcase.NoTokenCheck, "answer requests without a token as in the baseline, also with other settings"),
		s.checkOn(withLogin, testcase.ServerRightsCheck, "let the same users change the whole server as in the baseline"),
		s.checkOn(servers[0], testcase.StateAfterSwitchesCheck, "report the same state after each switch as in the baseline"),
		s.checkOn(servers[0], testcase.StateWhenDownCheck, "report the same state as in the baseline while its status is DOWN"),
		s.checkOn(servers[1], testcase.StateWithLimitsCheck, "report the same state as in the baseline, also with other limits"))

	for _, setting := range operations.LoadSettings().Settings {
		at := slices.IndexFunc(servers, func(server *testcase.FurtherServer) bool { return server.SendsCasesOf(setting) })
		check := s.checkOn(servers[at], testcase.SettingCheck(setting.Name), "obey the setting "+setting.Name+" as in the baseline")
		if !testcase.HasSetting(s.options.Subject.Release, setting) {
			check.Rule.Applies = false
			check.Rule.NotApplicableReason = "the setting is for Nacos " + release.MustRange(setting.Releases).String()
			check.Rule.Obstacle = reports.ObstacleRelease
		}
		all = append(all, check)
	}
	return all
}

// checkOn returns a check that compares the cases of a further server with the baseline.
func (s *Sweep) checkOn(server *testcase.FurtherServer, id, duty string) engine.Check {
	return s.comparingCheck(server.ScenarioID(), id, duty)
}

// comparingCheck returns a check whose cases only a baseline judges.
func (s *Sweep) comparingCheck(scenario, id, duty string) engine.Check {
	reason := s.options.Excluded
	if !s.keepsAnswers() {
		reason = cmp.Or(reason, onlyInGates)
	}

	return engine.Check{
		ID: id, Requirement: id[:strings.LastIndex(id, ".")], Scenarios: []string{scenario}, WithFaults: true,
		Rule: engine.Rule{
			Description: "The server should " + duty + ".", Expected: "the answers and effects of the baseline",
			Level: reports.Should, Tier: "complete", Sources: s.sources(),
			Applies: reason == "", NotApplicableReason: reason, Obstacle: s.options.ExcludedBy,
		},
		Verify: func(_ gomega.Gomega, h engine.History) { judge.Verdict(h, s.standard, &testcase.Case{OwnCheck: id}) },
	}
}

// hadLogin is Options.HasLogin for a recorded run. The plan shows which further server had the login.
func hadLogin(plan reports.Plan) bool {
	limits := &testcase.FurtherServer{Name: operations.LimitsServer}
	return slices.ContainsFunc(plan.Checks, func(c reports.PlannedCheck) bool {
		return c.ID == testcase.SettingCheck("authentication") && slices.Contains(c.Reads, limits.ScenarioID())
	})
}

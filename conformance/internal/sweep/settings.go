package sweep

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	// firstWritesEvent has the step that a further server has not accepted, or an empty text.
	firstWritesEvent = "first writes"
	onlyInGates      = "the check needs --out or --baseline"
)

func (s *Sweep) settingScenarios() (all []engine.Scenario[*fixtures.Target]) {
	for _, server := range s.furtherServers() {
		all = append(all, engine.Scenario[*fixtures.Target]{
			ID: server.scenarioID(), Class: engine.Shared, Need: engine.NeedsCPU, Server: server.spec(),
			Duration: time.Minute, Waiting: s.timeLimit(),
			Cases:       func() int { return s.countAttemptsOn(server) },
			Description: fmt.Sprintf("A further server runs with other %s, and gets the cases that show their effects.", server.name),
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				s.newRun(target).recordSettings(ctx, server, rec)
				return nil
			},
		})
	}
	return all
}

func (s *Sweep) countAttemptsOn(server *furtherServer) int {
	onNewServer, withData := s.listCasesOn(server)
	cases := slices.Concat(onNewServer, withData, s.casesOn(server))
	return s.countAttempts(slices.DeleteFunc(cases, func(c *testCase) bool { return !s.planned[c.check()] }))
}

// recordSettings sends the cases of a further server. The whole lists come first, because the other cases leave data.
func (r *run) recordSettings(ctx context.Context, server *furtherServer, rec *engine.Recorder) {
	defer r.closeClients()
	ctx, cancel := context.WithTimeout(ctx, r.timeLimit())
	defer cancel()

	r.hasOtherSettings = true
	count := func(_ *testCase, a *attempt) { a.writeCount(rec) }
	col := r.newCollector(count, count)

	onNewServer, withData := r.listCasesOn(server)
	onNewServer = r.sendable(onNewServer)
	withData = r.sendable(withData)
	cases := r.sendable(r.casesOn(server))

	writes := description.LoadSettings().FirstWrites
	if server.name == description.FeaturesServer {
		writes = slices.Concat(writes, description.LoadSettings().Lists.Data)
	}

	spec := server.spec()
	setup := fmt.Sprint(spec.Properties, spec.Files, writes)
	script := settingsInScript(spec)
	all := slices.Concat(onNewServer, withData, cases)
	for _, c := range all {
		c.setup = setup
		c.setupScript = script
	}

	col.sendAll(ctx, onNewServer)
	commands, refusal := r.writeFirst(ctx, r.parse(writes))
	rec.Fact(firstWritesEvent, refusal)
	for _, c := range withData {
		c.setupScript = slices.Concat(script, commands)
	}

	if refusal == "" {
		col.sendAll(ctx, withData)
	} else {
		col.decide(withData) // they count as undecided
	}

	// The cases that change the whole server come last.
	col.sendAll(ctx, slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return c.isHarmful }))
	col.sendAll(ctx, slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return !c.isHarmful }))
	col.writeComparisons(all, rec)
}

// sendable returns the cases that are selected, and that the server can get. Cases that run alone come last, so that no case waits
// for them.
func (r *run) sendable(cases []*testCase) []*testCase {
	var beside, alone []*testCase
	for _, c := range cases {
		lacksGRPC := c.opensConnection() && r.Feature(fixtures.GRPC) != fixtures.Answered
		lacksConsole := c.route.API == description.Console && r.target.Console == ""

		switch {
		case !r.planned[c.check()] || lacksGRPC || lacksConsole || r.obstacleTo(c) != "":
		case c.isAlone:
			alone = append(alone, c)
		default:
			beside = append(beside, c)
		}
	}
	return slices.Concat(beside, alone)
}

// writeFirst sends each step until the server accepts it, and leaves the data there. It returns the steps as a script, or the
// refusal at which it has given up.
func (r *run) writeFirst(ctx context.Context, steps []step) (commands []string, refusal string) {
	a := r.newAttempt(false)
	maps.Copy(a.variables, fixedNames)

	for _, s := range steps {
		if r.obstacleTo(&testCase{route: s.route, with: s.with}) != "" {
			continue
		}

		var answer response
		isWritten := false
		poll.Until(ctx, client.LoadTime, time.Second, func() bool {
			answer = a.send(ctx, s.route, s.with)
			isWritten = outcomeOf(s.route, answer.Answer) == accepted
			return isWritten
		})
		if !isWritten {
			return nil, fmt.Sprintf("%s is %s: %.200s", s.route, outcomeOf(s.route, answer.Answer), a.printable(answer.Body))
		}

		line, _ := a.scriptLine(a.sent[len(a.sent)-1])
		commands = append(commands, line+"; sleep 1")
	}

	poll.Sleep(ctx, lateEffect) // the marker of visibility would be an entry of the lists
	return commands, ""
}

func (s *Sweep) settingChecks() (all []engine.Check) {
	servers := s.furtherServers()
	for _, server := range servers {
		check := s.checkOn(server, settingCheck("start-with-"+server.name), "start and accept writes with other "+server.name)
		check.Rule.Expected = "a server that accepts writes"
		check.Verify = verifyFirstWrites
		all = append(all, check)
	}

	all = append(all, s.checkOn(servers[0], listsCheck, "list the same entries as in the baseline"))
	for _, a := range description.Load().Areas {
		all = append(all, s.checkOn(servers[0], routesCheck(a), "answer ordinary requests as in the baseline, also with other settings"))
	}

	for _, setting := range description.LoadSettings().Settings {
		at := slices.IndexFunc(servers, func(server *furtherServer) bool { return server.sendsCasesOf(setting) })
		check := s.checkOn(servers[at], settingCheck(setting.Name), "obey the setting "+setting.Name+" as in the baseline")
		if !s.hasSetting(setting) {
			check.Rule.Applies = false
			check.Rule.NotApplicableReason = "the setting is for Nacos " + release.MustRange(setting.Releases).String()
			check.Rule.Obstacle = reports.ObstacleRelease
		}
		all = append(all, check)
	}
	return all
}

// checkOn returns a check that compares the cases of a further server with the baseline.
func (s *Sweep) checkOn(server *furtherServer, id, duty string) engine.Check {
	reason := s.Excluded
	if !s.keepsAnswers() {
		reason = cmp.Or(reason, onlyInGates)
	}

	return engine.Check{
		ID: id, Requirement: id[:strings.LastIndex(id, ".")], Scenarios: []string{server.scenarioID()}, WithFaults: true,
		Rule: engine.Rule{
			Description: "The server should " + duty + ".", Expected: "the answers and effects of the baseline",
			Level: reports.Should, Tier: "complete", Sources: s.sources(),
			Applies: reason == "", NotApplicableReason: reason, Obstacle: s.ExcludedBy,
		},
		Verify: func(_ gomega.Gomega, h engine.History) { s.evaluate(&testCase{ownCheck: id}, h).decide(h) },
	}
}

// hadLogin is Options.HasLogin for a recorded run. The plan shows which further server had the login.
func hadLogin(plan reports.Plan) bool {
	limits := &furtherServer{name: description.LimitsServer}
	return slices.ContainsFunc(plan.Checks, func(c reports.PlannedCheck) bool {
		return c.ID == settingCheck("authentication") && slices.Contains(c.Reads, limits.scenarioID())
	})
}

func verifyFirstWrites(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(firstWritesEvent).First()
	g.Expect(exists).To(gomega.BeTrue())

	if refusal := decodeEvent[string](event).(string); refusal != "" {
		h.AddEvidence(event)
		h.Decide(reports.Untestable, "prerequisite", "a server that accepts writes is needed, but "+refusal)
	}
}

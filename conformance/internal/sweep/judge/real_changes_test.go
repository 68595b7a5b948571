package judge

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// realChanges has real regressions with their entries, and real false changes, which have none. The rows of Nacos are 3.2.2 with
// the named fix undone. To add a row, name a few cases or failed checks, and copy their answers from the directories of two runs:
//
//	NACOS_TCK_RUNS=/results/base,/results go test -run TestRealChanges/NAME ./conformance/internal/sweep/judge
var realChanges = map[string]struct{ ids, entries []string }{
	"nacos-024af709f": {
		[]string{"get-instance.v3 in its ordinary form", "update.v3 (persistent)"},
		[]string{"Lost or wrong data: GET /v3/admin/ns/instance no longer returns enabled, ephemeral and 3 more"},
	},
	"nacos-0321d8344": {
		[]string{"export-config.console without ids"},
		[]string{"A success is now an error: GET /v3/console/cs/config/export2 answers 500 instead of 200 without ids"},
	},
	"nacos-17bcdcef4": {
		[]string{
			"get-capacity.v3 in its ordinary form", "get-group-capacity.v3 in its ordinary form", "set-capacity.v3 in its ordinary form",
			"get-client-copies.v3-cluster in its ordinary form",
		},
		[]string{
			"Lost or wrong data: GET /v3/admin/cs/capacity has renamed namespaceId to tenant and groupName to group",
			"Lost or wrong data: GET /v3/admin/cs/metrics/cluster no longer returns code, data and message",
		},
	},
	"nacos-4042231c6": {
		[]string{"list-cluster.console with pageNo=-1", "list-cluster.console with pageSize=0"},
		[]string{"Other changes: GET /v3/console/ns/instance/list answers 200 instead of 400 with pageNo=-1"},
	},
	"nacos-863581c47": {
		[]string{"auth.public-namespace.request"},
		[]string{"Access that was allowed is now refused: Requests to GET /v3/admin/cs/history/list are refused"},
	},
	"nacos-90946e11b": {
		[]string{"set-password.v3 in its ordinary form", "set-password.v3 for data that does not exist"},
		[]string{"Access that was allowed is now refused: PUT /v3/auth/user is now forbidden"},
	},
	"nacos-e88b83ae3": {
		[]string{"get-config-details.console without a token, with other limits and a login"},
		[]string{"Access that was refused is now allowed: GET /v3/console/cs/config is now allowed without a token"},
	},
	"nacos-7f0e9310f": {
		[]string{"clone-config.console without namespaceId, from a user with only the right w on tck-sweep_{space}:*:config/*"},
		[]string{"Access that was allowed is now refused: POST /v3/console/cs/config/clone is now forbidden"},
	},
	"nacos-09be6340f": {
		[]string{"set-switch.v3 (overriddenServerStatus=DOWN) with other features and no login"},
		[]string{"Other changes: GET /v3/console/health/readiness answers 200 instead of 500"},
	},
	"nacos-b0aa56047": {
		[]string{"upload-skill.v3 (over a published version)", "get-skill.v3 in its ordinary form"},
		[]string{"Lost or wrong data: GET /v3/admin/ai/skills returns another value of description"},
	},
	"nacos-b4b2d0795": {
		[]string{"force-publish-skill.v3 in the state offline"},
		[]string{"Other changes: POST /v3/admin/ai/skills/force-publish answers 200 instead of 400 in the state offline"},
	},
	// The property is null over HTTP, and absent over gRPC.
	"nacos-3788cabfc9": {
		[]string{"get-mcp-server.v3 in its ordinary form", "get-mcp-server.console in its ordinary form", "get-mcp-server.grpc in its ordinary form"},
		[]string{"Lost or wrong data: GET /v3/admin/ai/mcp returns another value of transportProtocol; also GET /v3/console/ai/mcp"},
	},
	// This build also lacks the fix above, which the reads after the second case show. That gives the entry its heading.
	"nacos-5c30813444": {
		[]string{"get-mcp-server.grpc without mcpName", "register-mcp-endpoint.grpc without address", "create-mcp-server.grpc without serverSpecification"},
		[]string{"Lost or wrong data: QueryMcpServerRequest answers ErrorResponse instead of QueryMcpServerResponse without mcpName"},
	},
	// This row is from 3.3.0-SNAPSHOT. The second case also has another status of the version, another time and another order.
	"nacos-fe2552510": {
		[]string{"submit-skill.v3 in the state online", "submit-skill.v3 in the state revised"},
		[]string{"Lost or wrong data: POST /v3/admin/ai/skills/submit answers 200 instead of 400"},
	},
	"nacos-14748": {
		[]string{"search-configs.v3 with dataId=tck-*{id}", "search-configs.v3 with dataId=tck-*{id} and with pageSize=2"},
		[]string{"Lost or wrong data: GET /v3/admin/cs/config/list lists its entries in another order"},
	},

	"gonacos-ce51c6b-deregistration": {
		[]string{
			"deregister-own.grpc in its ordinary form", "deregister-own.grpc (another connection)", "deregister-own.grpc for the second time",
			"naming.lifecycle.deregistration-visible.grpc", "naming.lifecycle.requests-in-order.grpc", "naming.metadata.restart-keeps-update.grpc",
		},
		[]string{
			"Lost or wrong data: After InstanceRequest (type=deregisterInstance), the data is still there",
			"Other changes: InstanceRequest (type=deregisterInstance) answers resultCode 200 instead of 500 for the second time",
		},
	},
	"gonacos-ce51c6b-properties": {
		[]string{"subscribe.grpc in its ordinary form", "list-instances.grpc in its ordinary form", "naming.connection.request-fields.config-change-grpc"},
		[]string{
			"Lost or wrong data: SubscribeServiceRequest no longer returns lastRefTime; also ServiceQueryRequest",
			"Lost or wrong data: ConfigChangeNotifyRequest no longer has a valid requestId",
		},
	},
	// The repair also lets one connection remove the instance of another, which Nacos does not.
	"gonacos-4069fae-repair": {
		[]string{"deregister-own.grpc in its ordinary form", "deregister-own.grpc without instance.ephemeral", "deregister-own.grpc (another connection)"},
		[]string{
			`Lost or wrong data: After InstanceRequest (type=deregisterInstance) in the case "another connection", some data is missing`,
			"Other changes: After InstanceRequest (type=deregisterInstance), the data is now gone, as on Nacos",
			"Other changes: InstanceRequest (type=deregisterInstance) no longer returns data",
		},
	},

	"unchanged-nacos-order":          {ids: []string{`list-publishers.v3 with port=" "`}},
	"unchanged-nacos-expired-lock":   {ids: []string{"unlock.grpc without lockInstance.lockType"}},
	"unchanged-nacos-timer":          {ids: []string{"naming.lifecycle.instance-metadata-expires.v1"}},
	"unchanged-nacos-token":          {ids: []string{"create-user.v1 with username=tck-u_{id}中"}},
	"unchanged-gonacos-race":         {ids: []string{"config.notified.again-grpc"}},
	"unchanged-gonacos-shared-state": {ids: []string{"set-core-log-level.v3 without body", "create-namespace.v3 (of the default namespace)"}},
	"unchanged-gonacos-timer":        {ids: []string{"naming.heartbeat.unhealthy-after-timeout.v3"}},
	"unchanged-rnacos-timer":         {ids: []string{"naming.heartbeat.removal-checked-every-5s.v1"}},
}

func TestRealChanges(t *testing.T) {
	for name, row := range realChanges {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			kept := readRealAnswers(t, name, row.ids)
			g.Expect(len(row.entries)+len(kept.Suspects)).NotTo(BeZero(), "a false change must have been a suspect")

			var expected []any
			for _, entry := range row.entries {
				expected = append(expected, HavePrefix(entry))
			}
			g.Expect(kept.entries(g)).To(ConsistOf(expected...))
		})
	}
}

func TestOnlyABuiltInRoleIsAboutAccess(t *testing.T) {
	answer := func(status int, outcome compare.Outcome) baseline.Attempt {
		return baseline.Attempt{Answer: baseline.Answer{Route: "delete-role.v3", Status: status, Outcome: outcome, IsWrite: true}}
	}

	kept := realAnswers{Rules: baseline.CurrentRules("3.2.2", true)}
	for _, id := range []string{"delete-role.v3 (of the administrators)", "delete-role.v3 for the second time"} {
		refused := answer(http.StatusInternalServerError, compare.Refused)
		kept.Cases = append(kept.Cases, realCase{ID: id, Old: []baseline.Attempt{refused}, New: answer(http.StatusOK, compare.Accepted)})
	}

	g := NewWithT(t)
	g.Expect(kept.entries(g)).To(ConsistOf(
		`Access that was refused is now allowed: DELETE /v3/auth/role is now allowed in the case "of the administrators"`,
		"Other changes: DELETE /v3/auth/role answers 200 instead of 500 for the second time"))
}

// entries judges the answers by today's rules, and returns the heading and the title of each entry that fails the run.
func (r realAnswers) entries(g Gomega) (all []string) {
	old := &reports.Baseline{Verdicts: map[string]reports.Verdict{}, Symptoms: map[string][]reports.Symptom{}}
	log := &reports.Log{Header: reports.Header{Baseline: old}, End: &reports.End{Confirmation: r.decide()}}

	comparisons := r.compare(g)
	for _, id := range slices.Sorted(maps.Keys(comparisons)) {
		old.Verdicts[id] = reports.Pass
		log.Plan.Checks = append(log.Plan.Checks, reports.PlannedCheck{ID: id})
		log.Results = append(log.Results, reports.Result{Check: id, Verdict: reports.Pass, Baseline: comparisons[id]})
	}

	for _, c := range r.Checks {
		old.Verdicts[c.Planned.ID] = reports.Pass
		if len(c.Old) > 0 {
			old.Verdicts[c.Planned.ID] = reports.Fail
			old.Symptoms[c.Planned.ID] = c.Old
		}
		log.Plan.Checks = append(log.Plan.Checks, c.Planned)
		log.Results = append(log.Results, c.Result)
		log.Events = append(log.Events, c.Evidence...)
	}

	run := decision.Assemble(log)
	var annotations strings.Builder
	g.Expect(reports.WriteAnnotations(&annotations, run)).To(Succeed())
	for i, found := range annotationHeading.FindAllStringSubmatch(annotations.String(), -1) {
		all = append(all, found[1]+": "+run.Findings[i].Title)
	}
	return all
}

var annotationHeading = regexp.MustCompile(`(?m)^::\w+ title=\d+\. ([^(]*) \(`)

func (r realAnswers) decide() *reports.Confirmation {
	c := &reports.Confirmation{}
	for _, s := range r.Suspects {
		s.Decision = decision.Decide(decision.Evidence{New: s.New, Control: s.Old, IsLast: true, Findings: len(r.Suspects)})
		s.Value = "" // today's rules find the value and the new name in the stored answers
		c.Suspects = append(c.Suspects, s)
	}
	return c
}

func (r realAnswers) compare(g Gomega) map[string]*reports.BaselineComparison {
	if len(r.Cases) == 0 {
		return nil
	}

	file := baseline.New()
	file.Rules = baseline.CurrentRules(r.Rules.Release, r.Rules.HasEmbeddedStorage)
	maps.Copy(file.Unordered, r.Unordered)
	maps.Copy(file.Sampled, r.Sampled)

	s := standardOf(r.Rules.Release)
	oracle := &Oracle{Standard: s, Baseline: file}
	res := NewResults(oracle, baseline.New())

	var cases []*testcase.Case
	for _, kept := range r.Cases {
		c := findCase(s, kept.ID)
		g.Expect(c).NotTo(BeNil(), "the sweep no longer sends %s", kept.ID)
		cases = append(cases, c)
		oracle.checksums.Store(c, "")

		var old baseline.Case
		for _, a := range kept.Old {
			old.Attempts = append(old.Attempts, masked(file, a))
		}
		file.Add(kept.ID, old)

		commands := make([]string, 1+len(kept.New.Reads))
		res.Attempts[c] = []AttemptResult{{
			Whole: masked(file, kept.New), Differs: true, DiffersFromNacos: true, Before: kept.Before, After: kept.After, Commands: commands,
		}}
	}
	return res.Comparisons(cases)
}

// findCase returns nil if no gate sends the case.
func findCase(s *Standard, id string) *testcase.Case {
	routeID, _, _ := strings.Cut(id, " ")
	hasOtherRoute := func(c *testcase.Case) bool { return c.Route.ID() != routeID || !c.HasWholeAnswers() }

	described := slices.Concat(slices.AppendSeq(slices.Collect(maps.Values(s.ByCheck)), maps.Values(s.Unjudged()))...)
	described = slices.DeleteFunc(described, hasOtherRoute)
	for _, area := range operations.LoadUnrecorded() {
		for _, r := range area.Routes() {
			if r.ID() == routeID {
				described = s.Line.UnrecordedCases(r)
			}
		}
	}

	all := slices.Concat(described, testcase.RightsCases(described))
	deployment := &testcase.Deployment{Line: s.Line}
	for _, server := range testcase.FurtherServers(s.Line.Version, true) {
		all = slices.Concat(all, testcase.CallerCasesOn(server, described), deployment.StateCasesOn(server, nil))
	}

	if at := slices.IndexFunc(all, func(c *testcase.Case) bool { return c.ID() == id }); at >= 0 {
		return all[at]
	}
	return nil
}

// masked reads the stored bodies again, so that the test notices a later mask that hides their change.
func masked(file *baseline.File, a baseline.Attempt) baseline.Attempt {
	answers := append([]baseline.Answer{a.Answer}, a.Reads...)
	for i, stored := range answers {
		reader := baseline.Reader{
			For: file, Route: stored.Route, Names: strings.NewReplacer(), IsWrite: stored.IsWrite, IsPage: stored.IsPage, HasTagFilter: stored.HasTagFilter,
		}
		again, _ := reader.Read(api.Answer{Status: stored.Status, Type: stored.Type, Body: string(stored.Body)}, stored.Header)
		answers[i].Body = again.Body
	}
	return baseline.Attempt{IsBlocked: a.IsBlocked, Answer: answers[0], Reads: answers[1:]}
}

package sweep

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestRightsAreJustEnough(t *testing.T) {
	s := fullSweep("3.2")
	s.options.Answers = baseline.New()
	cases := slices.DeleteFunc(testcase.RightsCases(s.describedCases()), func(c *testcase.Case) bool {
		return !slices.Contains([]string{"publish.grpc", "get-config.v3-client", "register.v3", "clone-config.console"}, c.Route.ID())
	})

	var admitted []string
	synctest.Test(t, func(t *testing.T) {
		for c, a := range observe(t, s, protected.Start(t, "3.2"), cases, send.BriefWaits) {
			if a.Observed.Answer.Outcome != compare.Forbidden && !strings.HasPrefix(c.Name, "without ") {
				admitted = append(admitted, c.ID())
			}
		}
	})

	NewWithT(t).Expect(cases).To(HaveLen(14))
	NewWithT(t).Expect(admitted).To(ConsistOf(
		"publish.grpc from a user with only the right w on tck-sweep_{space}:tck-g_*:config/tck-c_*",
		"get-config.v3-client from a user with only the right r on tck-sweep_{space}:tck-g_*:config/tck-c_*",
		"register.v3 from a user with only the right w on tck-sweep_{space}:tck-g_*:naming/tck-s_*",
		"clone-config.console from a user with only the right w on tck-sweep_{space}:*:config/*"))

	// The reference server does not take the permission from the target of a clone, so only the request is tested.
	clone := cases[slices.IndexFunc(cases, func(c *testcase.Case) bool { return strings.HasPrefix(c.Name, "without namespaceId") })]
	NewWithT(t).Expect(clone.Route.Request(nil).Fields).To(And(HaveKey("targetNamespaceId"), Not(HaveKey("namespaceId"))))
}

func TestRightsDoNotPassWithoutTheirUsers(t *testing.T) {
	run := func(old *baseline.File, refused string) (result reports.Result, kept *baseline.File) {
		s := fullSweep("3.2")
		s.options.Answers = baseline.New()
		s.oracle.Baseline = old
		s.deployment.HasOwnStorage = true
		s.intercept = func(next send.Transport) send.Transport {
			return func(r operations.Request) send.Response {
				if r.Route.Name == refused {
					r.Path = "/none"
				}
				return next(r)
			}
		}

		// The reference server lacks skills, which must not end the whole check.
		check := s.rightsChecks()[0]
		cases := slices.DeleteFunc(s.casesOf(check.ID), func(c *testcase.Case) bool {
			return c.Route.ID() != "get-config.v3-client" && c.Route.ID() != "get-skill.v3"
		})

		synctest.Test(t, func(t *testing.T) {
			log := &reports.Log{Ends: []reports.TimelineEnd{{Timeline: check.Scenarios[0], Outcome: reports.OutcomeRecorded}}}
			rec := engine.NewRecorder(check.Scenarios[0], time.Now(), func(e reports.Event) { log.Append(e) })
			NewWithT(t).Expect(s.record(t.Context(), protected.Start(t, "3.2"), cases, rec)).To(Succeed())
			result = engine.Evaluate([]engine.Check{check}, log, engine.LatenessPolicy{})[0]
		})
		return result, s.options.Answers
	}

	_, withoutUsers := run(nil, "create-user")
	result, _ := run(withoutUsers, "create-user")
	NewWithT(t).Expect(result.Verdict).To(Equal(reports.Inapplicable))
	NewWithT(t).Expect(result.Reason).To(ContainSubstring("create-user"))

	_, withUsers := run(nil, "")
	result, _ = run(withUsers, "")
	NewWithT(t).Expect(result.Verdict).To(Equal(reports.Pass))

	result, _ = run(withUsers, "create-user")
	NewWithT(t).Expect(result.Baseline.Differences).NotTo(BeEmpty())
}

func TestFurtherServersKeepThePathsOfTheBaseline(t *testing.T) {
	for _, test := range []struct {
		options Options
		path    string
	}{
		{Options{}, ""},
		{Options{Jars: []string{"a.jar"}}, "/ui"},
		{Options{Jars: []string{"a.jar"}, Baseline: &baseline.File{}}, ""},
		{Options{Jars: []string{"a.jar"}, Baseline: &baseline.File{HasOtherPaths: true}}, "/ui"},
	} {
		test.options.Subject = subjectOf("3.2")
		for _, scenario := range New(test.options).settingScenarios() {
			NewWithT(t).Expect(scenario.Server.Properties[fixtures.ConsoleContextPathProperty]).To(Equal(test.path))
		}
	}
}

func TestStateAndRequestsWithoutATokenAreCompared(t *testing.T) {
	for _, test := range []struct{ check, route, old, now, changed string }{
		{testcase.StateWhenDownCheck, "get-readiness.console", `"code":30000`, `"code":0`, "overriddenServerStatus=DOWN"},
		{testcase.StateAfterSwitchesCheck, "get-switches.v3", `"pushEnabled":false`, `"pushEnabled":true`, "(pushEnabled)"},
		{testcase.NoTokenCheck, "publish.console", `"code":`, `"code":1`, "publish.console without a token"},
	} {
		old, _ := keepFurther(t, "3.2", test.check, nil, unchanged)
		_, found := keepFurther(t, "3.2", test.check, old, func(route, body string) string {
			if route != test.route {
				return body
			}
			return strings.Replace(body, test.old, test.now, 1)
		})
		NewWithT(t).Expect(found.Differences).To(HaveEach(HaveField("Case", ContainSubstring(test.changed))), test.check)
	}
}

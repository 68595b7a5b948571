package sweep

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestSettingsStayInsideTheRunAndNameWhatExists(t *testing.T) {
	g := NewWithT(t)
	table := operations.LoadSettings()
	reachesOut := regexp.MustCompile(`(?i)[/\\:$]|(port|dir|path|url|ur[il]s?|address|host)=|ldap|webhook|istio|k8s|registry|export|external`)
	steps := slices.Concat(table.FirstWrites, table.Lists.Data, table.Lists.Reads)

	for _, setting := range table.Settings {
		g.Expect(len(setting.Cases) > 0 || setting.RoutesOf != "").To(BeTrue(), "%s needs a case", setting.Name)
		for name, value := range setting.Properties {
			g.Expect(reachesOut.FindString(name+"="+value)).To(BeEmpty(), name)
		}
		for path := range setting.Files {
			g.Expect(path).To(MatchRegexp(`^data(/\w+)+$`))
		}

		for _, c := range setting.Cases {
			steps = slices.Concat(steps, c.Given, c.Then)
			if table.Routes[c.Send] == nil {
				steps = append(steps, c.Send)
			}
		}
	}

	for _, text := range steps {
		checkStep(t, text)
	}
}

// keepFurther is keep for the further servers, which are reference servers with a login. It sends the checks whose ids have a prefix.
func keepFurther(t *testing.T, line, prefix string, old *baseline.File, change func(route, body string) string) (*baseline.File, reports.BaselineComparison) {
	s := fullSweep(line)
	s.options.Answers = baseline.New()
	s.oracle.Baseline = old
	s.deployment.HasOwnStorage = true
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response {
			answer := next(r)
			if r.Route.Name == "list-skills" { // the server then seems to have the API for skills
				answer.Status = http.StatusOK
				answer.Body = `{"code":0,"data":{}}`
			}

			answer.Body = change(r.Route.ID(), answer.Body)
			return answer
		}
	}

	s.planned = map[string]bool{}
	isNeeded := map[string]bool{} // by scenario
	for _, check := range s.settingChecks() {
		if strings.HasPrefix(check.ID, prefix) {
			s.planned[check.ID] = true
			isNeeded[check.Scenarios[0]] = true
		}
	}

	var sum reports.BaselineComparison
	add := func(e reports.Event) {
		if strings.HasSuffix(e.Name, judge.ComparedEvent("")) {
			c := judge.Decode[reports.BaselineComparison](e)
			sum.Compared += c.Compared
			sum.Undecided += c.Undecided
			sum.NotSent += c.NotSent
			sum.Differences = append(sum.Differences, c.Differences...)
		}
	}

	for _, server := range testcase.FurtherServers(s.options.Subject.Release, s.options.HasLogin) {
		if isNeeded[server.ScenarioID()] {
			synctest.Test(t, func(t *testing.T) {
				s.recordSettings(t.Context(), protected.Start(t, line), server, engine.NewRecorder("", time.Now(), add))
			})
		}
	}
	return s.options.Answers, sum
}

func unchanged(_, body string) string { return body }

func TestFurtherServersEqualTheirBaseline(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	for _, line := range testenv.Some(t, release.Lines(), 1) {
		g := NewWithT(t)
		old, _ := keepFurther(t, line, "", nil, unchanged)
		_, found := keepFurther(t, line, "", old, unchanged)

		g.Expect(slices.Collect(maps.Keys(old.Cases))).To(ContainElement(ContainSubstring("as a whole list of a server")), line)
		g.Expect(found).To(Equal(reports.BaselineComparison{Compared: len(old.Cases) - found.NotSent, NotSent: found.NotSent}), line)
		g.Expect(found.NotSent).To(BeNumerically("<", len(old.Cases)/20), "%s: the reference server refuses only a few set-ups", line)
	}
}

func TestFurtherServersCompareTheRoutesThatHaveOnlyADescription(t *testing.T) {
	testenv.Repetitive(t)
	old, _ := keepFurther(t, "3.2", testcase.NoTokenCheck, nil, unchanged)
	_, found := keepFurther(t, "3.2", testcase.NoTokenCheck, old, unchanged)

	g := NewWithT(t)
	g.Expect(slices.Collect(maps.Keys(old.Cases))).To(ContainElement(HavePrefix("upload-skill.v3 without a token")))
	g.Expect(found.Compared).To(Equal(len(old.Cases)))
}

func TestFurtherServersShowChanges(t *testing.T) {
	for _, test := range []struct{ check, route, old, now, cause string }{
		{testcase.ListsCheck, "list-namespaces.v2", `"data":[`, `"data":[{"namespace":"stray"},`, "list-namespaces lists other entries"},
		{testcase.ListsCheck, "list-users.v1", `"totalCount":`, `"totalCount":1`, "The property totalCount has another value"},
		{testcase.SettingCheck("content-size"), "get-config-details.v1", `"desc":"`, `"desc":"x`, "The property desc has another value"},
		{testcase.SettingCheck("routes-of-namespace"), "get-namespace.v2", `"quota":`, `"quota":1`, "The property quota has another value"},
	} {
		old, _ := keepFurther(t, "2.5", test.check, nil, unchanged)
		_, found := keepFurther(t, "2.5", test.check, old, func(route, body string) string {
			if route != test.route {
				return body
			}
			return strings.Replace(body, test.old, test.now, 1)
		})
		NewWithT(t).Expect(found.Differences).To(HaveEach(HaveField("Cause", test.cause)))
	}
}

func TestListsWithoutTheirDataAreUndecided(t *testing.T) {
	old, _ := keepFurther(t, "2.5", testcase.ListsCheck, nil, unchanged)
	_, found := keepFurther(t, "2.5", testcase.ListsCheck, old, func(route, body string) string {
		if route == "create-namespace.v1" {
			return "false"
		}
		return body
	})

	half := len(old.Cases) / 2
	NewWithT(t).Expect(found).To(Equal(reports.BaselineComparison{Compared: half, Undecided: half}))
}

func TestASecondDefaultNamespaceIsAChange(t *testing.T) {
	const check = "namespace.sweep.list-namespaces.v2"
	listing := func(entry string) func(operations.Request, send.Transport) send.Response {
		return func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			answer.Body = strings.Replace(answer.Body, `"data":[`, `"data":[`+entry, 1)
			return answer
		}
	}

	old, _ := keep(t, nil, listing(`{"namespace":"payroll"},`), check)
	_, differences := keep(t, old, listing(`{"namespace":"public"},`), check)
	NewWithT(t).Expect(differences).To(ConsistOf(HaveField("Detail", ContainSubstring("data[public]"))))
}

func TestScriptOfASequenceHasItsSettingsCallersAndSteps(t *testing.T) {
	differences := func(setting, changed string) []reports.Difference {
		old, _ := keepFurther(t, "2.5", testcase.SettingCheck(setting), nil, unchanged)
		_, found := keepFurther(t, "2.5", testcase.SettingCheck(setting), old, func(route, body string) string {
			if strings.HasPrefix(route, changed) {
				return strings.Replace(body, "{", `{"more":1,`, 1)
			}
			return body
		})
		return found.Differences
	}

	g := NewWithT(t)
	g.Expect(differences("token-cache", "get-config.v2")).To(ContainElement(And(
		HaveField("Setup", ContainElement("#   nacos.core.auth.plugin.nacos.token.cache.enable=true")),
		HaveField("Requests", ConsistOf(HavePrefix("(TOKEN=forged; curl "))))))
	g.Expect(differences("gray-releases", "delete-beta.")).To(ContainElement(HaveField("Requests", HaveLen(3))))
}

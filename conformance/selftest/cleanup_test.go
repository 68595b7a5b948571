package selftest

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Each scenario runs alone, because an instance that it forgets would expire during a longer run.
func TestEveryScenarioRemovesItsData(t *testing.T) {
	testenv.Long(t)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	lines := []string{"1.4", "2.0", "2.5", "3.0", "3.2"}
	if testing.Short() {
		lines = []string{lineWithV3} // it has all APIs
	}
	for _, line := range lines {
		for scenario, check := range testenv.SomeNamed(t, checkOfEachScenario(t, line), 20) {
			onUsersServer(t, line, func(t *testing.T, o conformance.Options) {
				o.Select = []string{check}
				g, cleanup := NewWithT(t), record(t, o).End.Cleanup
				g.Expect(cleanup.Failures()).To(BeEmpty(), "%s on line %s", scenario, line)
				g.Expect(cleanup.Notes()).NotTo(ContainElement(ContainSubstring(string(undo.DeadInstances))), "%s on line %s", scenario, line)
			})
		}
	}
}

// A real cluster that has just started can bring a deregistered instance back.
func TestTheServiceOfTheWarmUpMayExpire(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	notEmpty := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		isOfWarmUp := strings.HasSuffix(r.Operation, "/service") && strings.Contains(r.Query, "tck-warm-up")
		if isOfWarmUp && strings.HasPrefix(r.Operation, http.MethodDelete) {
			return &refserver.Failure{Status: http.StatusBadRequest, Message: "Service is not empty, can't be delete."}
		}
		return nil
	})
	onUsersServer(t, line, func(t *testing.T, o conformance.Options) {
		o.Select = []string{"config.case-sensitive"}
		g, cleanup := NewWithT(t), record(t, o).End.Cleanup
		g.Expect(cleanup.Failures()).To(BeEmpty())
		g.Expect(cleanup.Notes()).To(ContainElement(ContainSubstring(string(undo.DeadInstances))))
	}, notEmpty)
}

func checkOfEachScenario(t *testing.T, line string) map[string]string {
	checks := map[string]string{}
	onUsersServer(t, line, func(t *testing.T, o conformance.Options) {
		plan, err := conformance.Plan(o)
		NewWithT(t).Expect(err).To(Succeed())
		for _, check := range plan.Record().Checks {
			if check.Applies && check.NotRun == "" && len(check.Reads) == 1 {
				checks[check.Reads[0]] = check.ID
			}
		}
	})
	NewWithT(t).Expect(len(checks)).To(BeNumerically(">", 50))
	return checks
}

// onUsersServer calls the test in virtual time, with a reference server that the run does not own.
func onUsersServer(t *testing.T, line string, test func(*testing.T, conformance.Options), options ...refserver.Option) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server, err := embedded.StartInMemory(embedded.Options{Line: line, Options: options})
		g.Expect(err).To(Succeed())
		defer server.Close()
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: server.Target().HTTP}, server.Target().Dial)
		g.Expect(err).To(Succeed())
		source.Target().Undo = undo.NewLog("server")
		source.Target().Listen, source.Target().ListenPacket = server.Target().Listen, server.Target().ListenPacket
		test(t, conformance.Options{Source: source, Options: engine.Options{All: true, Destructive: true}})
	})
}

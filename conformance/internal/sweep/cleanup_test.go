package sweep

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestDestructiveRunLeavesTheServerAsItWas(t *testing.T) {
	testenv.Repetitive(t)
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())

	random := testenv.Sample(t)
	lines := recordedLines()
	if testing.Short() {
		lines = []string{lines[random.IntN(len(lines))]}
	}

	for _, line := range lines {
		t.Run(line, func(t *testing.T) {
			s := fullSweep(line)
			var cases []*testcase.Case
			for _, byCheck := range []map[string][]*testcase.Case{s.standard.ByCheck, s.standard.Unjudged()} {
				for _, check := range slices.Sorted(maps.Keys(byCheck)) {
					cases = append(cases, byCheck[check]...)
				}
			}
			cases = slices.DeleteFunc(cases, func(c *testcase.Case) bool {
				addsNoWrite := c.Expects == testcase.SameWording || (!c.Route.IsWrite() && c.Input == testcase.Variation && c.ForAllSteps == nil)
				return addsNoWrite || (testing.Short() && random.IntN(30) > 0)
			})

			synctest.Test(t, func(t *testing.T) { checkStateAfterCases(t, s, line, cases) })
		})
	}
}

func checkStateAfterCases(t *testing.T, s *Sweep, line string, cases []*testcase.Case) {
	target, server := protected.StartServer(t, line)
	other := s.newRun(target) // a run that goes on, with similar names
	defer other.CloseClients()
	other.NewAttempt(send.BriefWaits).Create(t.Context(), s.line.Parse([]string{
		"publish", "publish namespace=public", "publish namespace= group=DEFAULT_GROUP dataId=tck-c_billing", "create-namespace",
		"create-user username={holder}", "create-role role={heldRole}", "create-permission", "register namespace=public ephemeral=false",
	}))
	before := protected.StoredState(server)

	target.Undo = undo.NewLog(t.Name())
	cleaner := fixtures.NewCleaner(t.Context(), 0, target)
	observe(t, s, target, cases, send.BriefWaits)
	cleanup := cleaner.Finish()
	for _, failure := range cleanup.Failures() {
		t.Error(failure)
	}
	t.Log(len(cases), "cases:", cleanup.Notes())

	time.Sleep(5 * time.Minute) // in virtual time, until empty services have expired
	after := protected.StoredState(server)
	for _, item := range before {
		if !slices.Contains(after, item) {
			t.Errorf("the run has deleted the %s", item)
		}
	}

	listed := 0
	for _, leftover := range cleanup.Expiring {
		if leftover.Description == string(undo.InvalidItems) {
			listed = leftover.Count
		}
	}
	for _, item := range after {
		switch {
		case slices.Contains(before, item):
		case undeletable.MatchString(item) && listed > 0:
			listed--
		default:
			t.Errorf("the run has left the %s", item)
		}
	}
}

func TestAServiceInABlankNamespaceIsListed(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	s := fullSweep("2.5")

	for namespace, expected := range map[string]int{" ": 1, "public": 0} {
		synctest.Test(t, func(t *testing.T) {
			target, _ := protected.StartServer(t, "2.5")
			target.Undo = undo.NewLog(t.Name())

			acknowledged := api.Answer{Status: http.StatusOK, Body: "ok"}
			testcase.CountRemains(target.Undo, s.line.Steps["deregister-persistent"], map[string]string{"namespace": namespace}, acknowledged)

			remains := target.Undo.Close(t.Context(), undo.Options{})
			if found := remains.Expiring[undo.EmptyServices]; found != expected {
				t.Errorf("expected %d empty services in the namespace %q, found %d", expected, namespace, found)
			}
		})
	}
}

// undeletable matches the items that Nacos creates, and that no request deletes.
var undeletable = regexp.MustCompile(`^user " ?"|^gray release .*("tag_[^"]{13,}"|a,b@@\*)`)

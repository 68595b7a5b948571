package sweep

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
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
			var cases []*testCase
			for _, byCheck := range []map[string][]*testCase{s.byCheck, s.unjudged()} {
				for _, check := range slices.Sorted(maps.Keys(byCheck)) {
					cases = append(cases, byCheck[check]...)
				}
			}
			cases = slices.DeleteFunc(cases, func(c *testCase) bool {
				addsNoWrite := c.isStrict || (!c.route.IsWrite() && c.isVariation && c.subject == nil)
				return addsNoWrite || (testing.Short() && random.IntN(30) > 0)
			})

			synctest.Test(t, func(t *testing.T) { checkStateAfterCases(t, s, line, cases) })
		})
	}
}

func checkStateAfterCases(t *testing.T, s *Sweep, line string, cases []*testCase) {
	target, server := protected.StartServer(t, line)
	other := s.newRun(target) // a run that goes on, with similar names
	defer other.closeClients()
	other.newAttempt(false).create(t.Context(), s.parse([]string{
		"publish", "publish namespace=public", "publish namespace= group=DEFAULT_GROUP dataId=tck-c_billing", "create-namespace",
		"create-user username={holder}", "create-role role={heldRole}", "create-permission", "register namespace=public ephemeral=false",
	}))
	before := storedState(server)

	target.Undo = undo.NewLog(t.Name())
	cleaner := fixtures.NewCleaner(t.Context(), 0, target)
	observe(t, s, target, cases, false)
	cleanup := cleaner.Finish()
	for _, failure := range cleanup.Failures() {
		t.Error(failure)
	}
	t.Log(len(cases), "cases:", cleanup.Notes())

	time.Sleep(5 * time.Minute) // in virtual time, until empty services have expired
	after := storedState(server)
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
			run := s.newRun(target)
			defer run.closeClients()

			acknowledged := api.Answer{Status: http.StatusOK, Body: "ok"}
			run.newAttempt(false).countRemains(s.steps["deregister-persistent"], map[string]string{"namespace": namespace}, acknowledged)

			remains := target.Undo.Close(t.Context(), undo.Options{})
			if found := remains.Expiring[undo.EmptyServices]; found != expected {
				t.Errorf("expected %d empty services in the namespace %q, found %d", expected, namespace, found)
			}
		})
	}
}

// undeletable matches the items that Nacos creates, and that no request deletes.
var undeletable = regexp.MustCompile(`^user " ?"|^gray release .*("tag_[^"]{13,}"|a,b@@\*)`)

// storedState returns a line for each item of a server.
func storedState(server *refserver.Server) (items []string) {
	add := func(kind api.Item, name any) { items = append(items, fmt.Sprintf("%s %q", kind, name)) }
	for _, c := range server.Configs() {
		add(api.ConfigItem, c.Key)
	}
	for _, gray := range server.GrayConfigs() {
		add("gray release", []any{gray.Key, gray.Name})
	}
	for _, n := range server.Namespaces() {
		add(api.NamespaceItem, []string{n.ID, n.Name})
	}
	for _, service := range server.Services() {
		add(api.ServiceItem, []any{service.Key, fmt.Sprint(len(server.Instances(service.Key)), " instances")})
	}
	for _, user := range server.Users() {
		add("user", user.Name)
	}
	for _, role := range server.Roles() {
		add("role", role)
	}
	for _, permission := range server.Permissions() {
		add("permission", permission)
	}
	return items
}

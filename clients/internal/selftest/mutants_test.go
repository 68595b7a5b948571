package selftest

import (
	"context"
	"io"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

type defects = refclient.Defects

// mutant is a wrong client, and the check that must detect it.
type mutant struct {
	// check lacks the prefix of all checks for clients.
	check     string
	transport transport
	defects   defects
	// reason is a part of what the check must say.
	reason string
}

// defectNames returns the fields that the mutant sets.
func (m mutant) defectNames() (names []string) {
	for field, value := range reflect.ValueOf(m.defects).Fields() {
		if value.Bool() {
			names = append(names, field.Name)
		}
	}
	return names
}

// verdict returns what the check must say about the mutant.
func (m mutant) verdict() reports.Verdict {
	if m.defects.IgnoresRedirect { // a client may do that
		return reports.Inapplicable
	}
	return reports.Fail
}

func TestEachMutantFailsItsCheckForTheRightReason(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, m := range mutants {
		t.Run(strings.Join(append([]string{m.check, string(m.transport)}, m.defectNames()...), ","), func(t *testing.T) {
			t.Parallel()
			id := requirements.ClientPrefix + m.check
			results := run(t, m.transport.client(m.defects).Serve, "", id)
			at := slices.IndexFunc(results, func(r reports.Result) bool { return r.Check == id })
			if at < 0 {
				t.Fatalf("expected a result of %s, found %v", id, results)
			}
			result := results[at]
			expected := m.verdict()
			if result.Verdict != expected || !strings.Contains(result.Reason, m.reason) {
				t.Errorf("expected %s with %q, found %s: %s", expected, m.reason, result.Verdict, result.Reason)
			}
			if result.Verdict == reports.Fail && len(result.Evidence) == 0 {
				t.Error("the failure has no evidence")
			}
		})
	}
}

func TestEachRequirementHasAMutant(t *testing.T) {
	for _, check := range allChecks(t) {
		detects := func(m mutant) bool {
			return strings.HasPrefix(requirements.ClientPrefix+m.check, check.Requirement+".")
		}
		isGenerated := check.Requirement == "client.connection.optional-arguments" // see TestEachLostCallOrArgumentIsNamed
		if !slices.ContainsFunc(mutants, detects) && !isGenerated {
			t.Errorf("no mutant shows that %s (%s) can fail: add a field to refclient.Defects, and a row to mutants",
				check.Requirement, check.Rule.Level)
		}
	}
}

func TestEachDefectIsInAMutant(t *testing.T) {
	for field := range reflect.TypeFor[defects]().Fields() {
		if !slices.ContainsFunc(mutants, func(m mutant) bool { return slices.Contains(m.defectNames(), field.Name) }) {
			t.Errorf("no mutant has the defect %s", field.Name)
		}
	}
}

func TestHeartbeatsForAnotherClusterFailOnlyWhereServersIgnoreThem(t *testing.T) {
	for _, c := range []struct {
		line     string
		isWrong  bool
		expected reports.Verdict
	}{{"1.4", true, reports.Fail}, {"1.4", false, reports.Pass}, {"2.5", true, reports.Pass}} {
		client := overHTTP.client(defects{BeatsInDefaultCluster: c.isWrong})
		expectVerdict(t, client.Serve, c.line, "client.heartbeat.interval.http", c.expected)
	}
}

func TestUnknownNameIsNotBlamedForOtherDefects(t *testing.T) {
	const check = "client.connection.skips-unknown-name"
	expectVerdict(t, overHTTP.client(defects{StopsBeatsAfterError: true}).Serve, "", check+".cut", reports.Inapplicable)

	withoutNames := func(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
		if env.Network != nil { // the first start only says hello
			env.Network.AddHost("localhost", netip.IPv6Loopback())
		}
		return overHTTP.client(defects{}).Serve(ctx, env, in, out)
	}
	expectVerdict(t, withoutNames, "", check+".naming", reports.Inapplicable)
}

func expectVerdict(t *testing.T, serve serveFunc, line, id string, expected reports.Verdict) {
	t.Helper()
	results := slices.DeleteFunc(run(t, serve, line, id), func(r reports.Result) bool { return r.Check != id })
	if len(results) != 1 || results[0].Verdict != expected {
		t.Errorf("%s on line %q: expected %s, found %+v", id, line, expected, results)
	}
}

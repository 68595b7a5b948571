package selftest

import (
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// recordNode runs some checks against the first node of a cluster of three.
func recordNode(t *testing.T, server embedded.Options, checks []string) (log *reports.Log) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(server)
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		node, release, err := source.LeaseCluster(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer release()
		node.Nodes = nil
		o := conformance.Options{Source: fixtures.NewRemote(node)}
		o.Select = checks
		o.Header.Line = server.Line
		o.Header.Target.Doubt = node.Doubt()
		log = record(t, o)
	})
	return log
}

// The matrix of deployments shows that healthy clusters pass. This test shows that the waits for replication hide no fault.
func TestMutantsFailOnANodeOfACluster(t *testing.T) {
	for _, c := range []struct{ line, mutant string }{
		{"1.4", "health.one-result"},
		{"1.4", "heartbeat.no-health"},
		{"2.5", "health.refusals-count"},
		{"2.5", "lifecycle.unknown-leaves"},
		{"2.5", "metadata.batch-for-all"},
	} {
		t.Run(c.line+"/"+c.mutant, func(t *testing.T) {
			t.Parallel()
			mutant, err := mutants.Find(c.mutant)
			if err != nil {
				t.Fatal(err)
			}
			failed := 0
			for _, r := range recordNode(t, embedded.Options{Line: c.line, Mutant: c.mutant}, mutant.Kills).Results {
				switch {
				case !slices.Contains(mutant.Kills, r.Check) || r.Verdict == reports.Inapplicable:
				case r.Verdict == reports.Fail:
					failed++
				default:
					t.Errorf("%s: expected a failure, found %s: %s", r.Check, r.Verdict, r.Reason)
				}
			}
			if failed == 0 {
				t.Error("expected a failure, but no check of the mutant applies")
			}
		})
	}
}

func TestARecordingOfANodeIsJudgedWithTheValuesOfClusters(t *testing.T) {
	const check = "naming.metadata.batch-changes-named-instances.v1"
	log := recordNode(t, embedded.Options{Line: "2.5"}, []string{check})
	expectedBy := func(all []conformance.Suite, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		for _, suite := range all {
			for _, c := range suite.Checks {
				if c.ID == check {
					return c.Rule.Expected
				}
			}
		}
		return ""
	}
	recorded := log.Plan.Checks[slices.IndexFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.ID == check })].Expected
	if single := expectedBy(conformance.Suites("2.5")); recorded == single {
		t.Errorf("expected another value than that of a single server, found %q", recorded)
	}
	if again := expectedBy(conformance.SuitesOf(log)); again != recorded {
		t.Errorf("expected %q again, found %q", recorded, again)
	}
}

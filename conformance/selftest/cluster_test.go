package selftest

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// runOnNode runs some checks against the first node of a cluster of three.
func runOnNode(t *testing.T, server embedded.Options, selection engine.Options) (log *reports.Log, err error) {
	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		source, startErr := embedded.StartInMemory(server)
		g.Expect(startErr).To(gomega.Succeed())
		defer source.Close()
		node, release, startErr := source.LeaseCluster(t.Context())
		g.Expect(startErr).To(gomega.Succeed())
		defer release()
		node.Nodes = nil
		o := conformance.Options{Source: fixtures.NewRemote(node), Options: selection}
		o.Header.Line = server.Line
		o.Header.Target.Doubt = node.Doubt()
		log, err = conformance.Run(t.Context(), o)
	})
	return log, err
}

func recordNode(t *testing.T, server embedded.Options, checks []string) *reports.Log {
	log, err := runOnNode(t, server, engine.Options{Select: checks})
	if err != nil {
		t.Fatal(err)
	}
	return log
}

func TestASlowClusterIsRefusedIfAnOverloadCanStopItsRaft(t *testing.T) {
	for name, c := range map[string]struct {
		line                   string
		delay                  time.Duration
		destructive, isRefused bool
	}{
		"slow":            {line: "2.0", delay: time.Second, isRefused: true},
		"quick":           {line: "2.0"},
		"--destructive":   {line: "2.0", delay: time.Second, destructive: true},
		"a fixed release": {line: "2.2", delay: time.Second},
	} {
		slowly := refserver.WithRequestFilter(func(refserver.IncomingRequest) *refserver.Failure {
			time.Sleep(c.delay)
			return nil
		})
		server := embedded.Options{Line: c.line, Options: []refserver.Option{slowly}}
		_, err := runOnNode(t, server, engine.Options{Select: []string{"naming.lifecycle.registration-answer.v1"}, Destructive: c.destructive})
		if _, isRefused := errors.AsType[*harm.Risk](err); isRefused != c.isRefused || err != nil && !isRefused {
			t.Errorf("%s: expected a refusal: %t, found %v", name, c.isRefused, err)
		}
	}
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

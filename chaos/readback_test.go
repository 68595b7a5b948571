package chaos_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

func omitting(data behaviour.StoredData) func(*behaviour.Behaviour) {
	return func(b *behaviour.Behaviour) { b.Mutation.SnapshotOmits = data }
}

func TestEachKindOfDataThatASnapshotLacksFailsTheReadBack(t *testing.T) {
	testenv.Long(t)

	// A cluster of line 2.5 gets no gray releases.
	kinds := []behaviour.StoredData{
		behaviour.StoredNamespaces, behaviour.StoredSwitches, behaviour.StoredServices, behaviour.StoredPersistentInstances,
		behaviour.StoredInstanceMetadata, behaviour.StoredConfigs, behaviour.StoredGrayReleases, behaviour.StoredConfigHistory,
		behaviour.StoredCapacities, behaviour.StoredUsers, behaviour.StoredRoles, behaviour.StoredPermissions,
	}
	for _, data := range testenv.Some(t, kinds, 1) {
		t.Run(string(data), func(t *testing.T) {
			t.Parallel()
			servers := threeNodes
			servers.Defect = omitting(data)
			if data == behaviour.StoredGrayReleases {
				servers.Line = "3.2"
			}

			run := simulate(t, servers, shipped(t, "kill-all"), withReadBack)

			g := NewWithT(t)
			g.Expect(run.Exit).To(Equal(reports.ExitFailed))
			g.Expect(run.Checks).To(ContainElement(And(
				HaveField("Requirement", "chaos."+invariant.ReadBack),
				HaveField("Verdict", reports.Fail),
				HaveField("Reason", MatchRegexp(`at node \d, (?s:.*)\(after the kill of nodes 0, 1, 2\)`)),
			)))
		})
	}
}

func TestKnownFailuresOfAReleaseWithoutTheReadBackStillPass(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	servers := threeNodes
	servers.Defect = omitting(behaviour.StoredSwitches)
	run := simulate(t, servers, shipped(t, "kill-all"), withReadBack, func(o *chaos.Options) { o.HasEarlierExpectations = true })

	expectVerdict(t, run, invariant.ReadBack, reports.Fail, "switches-not-loaded")
	NewWithT(t).Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
}

// recordsOf keeps the records of one type.
type recordsOf[T reports.Record] struct{ all []T }

func (s *recordsOf[T]) Write(record reports.Record) error {
	if found, isOfType := record.(T); isOfType {
		s.all = append(s.all, found)
	}
	return nil
}

func TestAKnownDefectExcusesNoOtherDefectInTheSameReadBack(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	var expectations recordsOf[reports.Expectation]
	simulate(t, threeNodes, shipped(t, "steady"), withReadBack, asRelease("2.5.1"), func(o *chaos.Options) { o.Sink = &expectations })

	ofRelease := reports.Symptom{Code: "differs", Cause: invariant.HiddenAfterSnapshot}
	ofOlderRelease := reports.Symptom{Code: "not-kept", Cause: "switches-not-loaded"}

	failed := reports.CheckResult{ID: "chaos.read-back.steady", Verdict: reports.Fail, Code: ofRelease.Cause}
	failed.Symptoms = []reports.Symptom{ofRelease, ofOlderRelease}

	g.Expect(decision.Unexcused(failed, expectations.all)).To(ConsistOf(ofOlderRelease))
}

func TestEveryNodeIsAskedForAllThatIsWritten(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	var sink recordsOf[reports.Event]
	run := simulate(t, threeNodes, shipped(t, "steady"), withReadBack, func(o *chaos.Options) { o.Sink = &sink })
	g.Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
	g.Expect(detailsOfTopic(run, reports.TopicNotCovered)).To(ContainElement(MatchRegexp("publish-tagged: .* embedded storage")))

	h, err := history.Decode(sink.all)
	g.Expect(err).NotTo(HaveOccurred())

	readAt := map[string]map[int]bool{}
	for _, w := range h.Writes {
		readAt[w.Name] = map[int]bool{}
	}
	for _, r := range h.Reads {
		if nodes := readAt[r.Name]; nodes != nil && r.Node != history.NoNode {
			nodes[r.Node] = true
		}
	}

	// This user only exists so that roles can be added. The read-back has users of its own.
	delete(readAt, "users with added roles")

	for subject, nodes := range readAt {
		g.Expect(nodes).To(HaveLen(3), subject)
	}
}

package watch

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestTheChecksSpareDeploymentsThatTheyCouldHarm(t *testing.T) {
	g := NewWithT(t)
	cluster := func(version string, embedded harm.Fact) harm.Deployment {
		return harm.Deployment{Versions: []string{version}, Cluster: harm.Yes, EmbeddedStorage: embedded, HalfwayFrom1x: harm.No}
	}
	selection, _ := selectChecks(cluster("2.2.3", harm.No), 1)
	g.Expect(selection.Labels).NotTo(ContainSubstring("tier:"))
	g.Expect(selection.Forbidden).To(BeEmpty())

	selection, _ = selectChecks(cluster("2.0.4", harm.No), 1)
	g.Expect(selection.Forbidden).To(HaveKey(string(harm.EphemeralNaming)))

	for _, embedded := range []harm.Fact{harm.Yes, harm.Unknown} {
		selection, _ = selectChecks(cluster("2.0.4", embedded), 0)
		g.Expect(selection.Labels).To(HaveSuffix("&& tier:core"))
		g.Expect(selection.Forbidden).To(HaveKey(string(harm.GrayRelease)))
		_, hasAny := selectChecks(cluster("2.0.4", embedded), 1)
		g.Expect(hasAny).To(BeFalse())
		_, hasAny = selectChecksOn1x(cluster("1.4.8", embedded), 0)
		g.Expect(hasAny).To(BeFalse())
	}

	halfway := cluster("2.0.4", harm.No)
	halfway.HalfwayFrom1x = harm.Yes
	_, hasAny := selectChecksOn1x(halfway, 0)
	g.Expect(hasAny).To(BeFalse())
}

// Behind a firewall, the checks of UDP have no result. On the machine of the server they fail.
func TestDatagramsThatNoLongerArriveCount(t *testing.T) {
	g := NewWithT(t)
	blocked := []reports.CheckResult{{
		ID: "push", Verdict: reports.Inconclusive, Code: reports.CodeUnreachable, Labels: []string{"tier:core", "needs:datagram"},
		Expectation: reports.Standing{Status: reports.Unexpected},
	}}
	failures := func(before baseline) []Violation { return violationsIn(new(Conformance).add(blocked, before)) }
	lost := Violation{Check: "push", Headline: "Pushes over UDP no longer reach this machine"}
	g.Expect(failures(baseline{passed: map[string]bool{"push": true}})).To(ConsistOf(lost))
	g.Expect(failures(baseline{from1x: true, sentDatagrams: true})).To(ConsistOf(lost))
	g.Expect(failures(baseline{from1x: true})).To(BeEmpty())
	g.Expect(failures(baseline{}.with(blocked))).To(BeEmpty())
}

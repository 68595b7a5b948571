package upgrade

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheAnnouncementFollowsNodesAndFlags(t *testing.T) {
	g := NewWithT(t)
	g.Expect(footprint{nodes: 1}.text("db")).To(And(
		ContainSubstring("writes to db. With --read-only"), ContainSubstring("up to 1 user and"), ContainSubstring("1 min before"),
		Not(ContainSubstring("conformance")), Not(ContainSubstring("earlier run")),
	))
	g.Expect(footprint{nodes: 3, hasChecks: true, leftovers: 4}.text("db")).To(And(
		ContainSubstring("the 3 nodes"), ContainSubstring("up to 48 more for each minute"), ContainSubstring("7 min before"),
		ContainSubstring("--no-conformance"), ContainSubstring("earlier run has left there (4)"),
	))
}

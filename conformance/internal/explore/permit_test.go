package explore

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// running returns a server of a user that has all features but some.
func running(lacking ...string) *side {
	return &side{Server: Server{Target: &fixtures.Target{API: api.V3}, Feature: func(name string) fixtures.Support {
		if slices.Contains(lacking, name) {
			return fixtures.Unanswered
		}
		return fixtures.Answered
	}}}
}

func TestStepsThatEitherServerMustNotGet(t *testing.T) {
	endangered := running()
	endangered.Forbidden = map[string]string{string(harm.GrayRelease): "its nodes would not start"}
	cluster := running()
	cluster.Target.Cluster = &fixtures.Cluster{}
	persistent := map[string]string{"type": "persistent"}
	for _, c := range []struct {
		server *side
		step   sequence.Step
		reason string
	}{
		{endangered, sequence.Step{Do: "publish-beta", API: "v1"}, "its nodes would not start"},
		{endangered, sequence.Step{Do: "publish-beta", API: "grpc"}, "its nodes would not start"},
		{cluster, sequence.Step{Do: "deregister", API: "v2", With: persistent}, "can stop Raft"},
		{cluster, sequence.Step{Do: "deregister-persistent", API: "grpc"}, "can stop Raft"},
		{cluster, sequence.Step{Do: "delete-config-by-id", API: "v1"}, "deleted by its id"},
		{running(fixtures.HTTPv3Admin), sequence.Step{Do: "publish-beta", API: "grpc"}, "could not undo it"},
	} {
		g := NewWithT(t)
		o := Options{HistoryRows: 100}
		g.Expect((&explorer{Options: o, target: c.server, other: running()}).obstacleTo(c.step).reason).To(ContainSubstring(c.reason))
		g.Expect((&explorer{Options: o, target: running(), other: c.server}).obstacleTo(c.step).reason).To(ContainSubstring(c.reason))
		g.Expect((&explorer{Options: o, target: running(), other: running()}).permits(c.step)).To(BeTrue())
	}
}

func TestAMissingAPIFailsOnlyTheTarget(t *testing.T) {
	step := sequence.Step{Do: "register", API: "v2"}
	g := NewWithT(t)
	g.Expect((&explorer{target: running(fixtures.HTTPv2), other: running()}).obstacleTo(step).verdict).To(Equal(reports.Undeclared))
	g.Expect((&explorer{target: running(), other: running(fixtures.HTTPv2)}).obstacleTo(step).verdict).To(Equal(reports.Inapplicable))
}

func TestOneNodeIsResponsibleForBothPorts(t *testing.T) {
	for nodes := 2; nodes <= 8; nodes++ {
		for i := range 250 {
			owner := func(port int) int { return javahash.Owner(fmt.Sprintf("127.%d.%d.9:%d", 64+i%64, i, port), nodes) }
			if first, second := owner(sequence.Ports[0]), owner(sequence.Ports[1]); first != second {
				t.Fatalf("expected one owner among %d nodes, found %d and %d", nodes, first, second)
			}
		}
	}
}

// A node can keep an instance for which another node is responsible, and no deregistration then removes that instance.
func TestTheTestedNodeIsResponsibleForEachAddress(t *testing.T) {
	g := NewWithT(t)
	members := []string{"127.0.0.1:8848", "127.0.0.2:8848", "127.0.0.3:8848"}
	target := &fixtures.Target{Line: "2.5", Version: "2.5.1", API: api.V1, Cluster: &fixtures.Cluster{Members: members, Node: members[0]}}
	rec := engine.NewRecorder("", time.Now(), func(reports.Event) {})

	err := client.Run(t.Context(), target, rec, api.V1, func(s *client.Session) {
		p := &player{session: s}
		for _, address := range slices.Repeat([]string{"", "other-port", "other-ip", "highest-port"}, 20) {
			p.chooseNames(false)
			steps := sequence.Sequence{{Do: "update", API: "v1", With: map[string]string{"address": address}}}

			instance := steps.Updated(p.names)[0]
			g.Expect(javahash.Owner(instance.Address(), len(members))).To(BeZero(), address)
		}
	})
	g.Expect(err).To(Succeed())
}

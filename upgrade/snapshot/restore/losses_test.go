package restore

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func TestABlockedItemIsLeftOutWhenItsNewNamespaceCannotBeRead(t *testing.T) {
	g := NewWithT(t)
	beta := Step{Key: snapshot.Key{Kind: snapshot.Beta, Namespace: "shop", Name: "app.yaml"}, Obstacle: "it would harm the cluster"}
	plan := &Plan{Steps: []Step{beta}, left: &Plan{}}
	g.Expect(plan.LeftOut()).To(BeEmpty(), "a complete read has not missed the item")

	plan.left.Diff.UnreadAfter = []seed.Unread{{Part: snapshot.PartBetas, Namespace: "shop"}}
	g.Expect(plan.LeftOut()).To(ConsistOf(HaveSuffix(beta.Obstacle)))
}

func TestAnIgnoredFieldIsNotReportedAsAMissingItem(t *testing.T) {
	update := Step{Key: snapshot.Key{Kind: snapshot.Config, Name: "app.yaml"}, Fields: []string{"type"}}

	problems := new(writer).problems(&Plan{Steps: []Step{update}})

	NewWithT(t).Expect(problems).To(ConsistOf(HaveField("Err", MatchError(HaveSuffix("shows another value for type")))))
}

package traffic

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
)

func describedKinds() []Kind {
	return slices.DeleteFunc(Kinds(), func(k Kind) bool { return k.row.described == nil })
}

func waysOf(item string, kinds []Kind) (ways []string) {
	for _, k := range kinds {
		if k.Item == item {
			ways = append(ways, k.Way())
		}
	}
	return ways
}

func TestEachChangeMeetsEachCreationAndEachEnd(t *testing.T) {
	g := NewWithT(t)
	ways := waysOf("instance", describedKinds())

	g.Expect(ways).To(ContainElements("HTTP, updated, expired", "batch, with metadata, disconnected", "gRPC, replaced by a batch, deleted over gRPC"))
	g.Expect(ways).NotTo(ContainElement(BeElementOf("HTTP, disconnected", "gRPC, deleted", "gRPC, with beats, expired", "HTTP, replaced by a batch, expired")))
	g.Expect(waysOf("persistent instance", describedKinds())).NotTo(ContainElement(ContainSubstring("expired")))
}

func TestEachChangeHasEnoughItemsForALeakInEachMannerOfLeaving(t *testing.T) {
	g := NewWithT(t)

	items := map[[3]string]int{}
	for _, k := range describedKinds() {
		ways := k.Ways()
		if isUnchanged := len(ways) == 2; isUnchanged {
			g.Expect(k.Count).To(Equal(few), k.Way())
			continue
		}
		items[[3]string{k.Item, ways[1], string(k.leaving)}] += k.Count
	}

	g.Expect(items).To(HaveEach(BeNumerically(">=", few)))
	g.Expect(items[[3]string{"instance", "updated", "expired"}]).To(Equal(2*few), "for HTTP and for gRPC")
}

func TestTheKindsThatAServerAcceptsShareAllItems(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	described := describedKinds()

	for range 50 {
		accepted := slices.DeleteFunc(slices.Clone(described), func(Kind) bool { return random.IntN(2) == 0 })

		items := map[[3]string]int{}
		for _, k := range ShareItems(accepted) {
			items[[3]string{k.Item, k.Ways()[1], string(k.leaving)}] += k.Count
		}

		NewWithT(t).Expect(items).To(HaveEach(BeNumerically(">=", few)))
	}
}

func TestARunningServerGetsOnlyWhatApplicationsSend(t *testing.T) {
	g := NewWithT(t)
	harmless := slices.DeleteFunc(describedKinds(), func(k Kind) bool { return k.row.needsDisposable })

	g.Expect(waysOf("configuration", harmless)).To(ConsistOf("HTTP, deleted", "gRPC, deleted over gRPC", "gRPC, listened to, deleted over gRPC"))
	g.Expect(waysOf("persistent instance", harmless)).To(ConsistOf("HTTP, deleted", "gRPC, deleted over gRPC"))
	g.Expect(waysOf("service", harmless)).To(ConsistOf("HTTP, deleted"))
	g.Expect(waysOf("instance", harmless)).To(ContainElements("HTTP, updated, deleted", "HTTP, expired", "batch, disconnected"))
	g.Expect(waysOf("instance", harmless)).NotTo(ContainElement(MatchRegexp("updated, (expired|disconnected)|metadata|settings|partly")))

	for _, item := range []string{"namespace", "role", "permission"} {
		g.Expect(waysOf(item, harmless)).To(BeEmpty(), item)
	}
}

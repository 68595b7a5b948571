package aging

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

func TestAnEarlierBaselineKeepsItsSetUp(t *testing.T) {
	g := NewWithT(t)
	item := Items()[slices.IndexFunc(Items(), func(item *Item) bool { return item.Name == "http-check" })]

	const ofRelease080 = "b33fbda4"
	g.Expect(item.under(baseline.Rules{Edition: 3}).checksum()).To(Equal(ofRelease080))
	g.Expect(item.under(baseline.New().Rules).checksum()).NotTo(Equal(ofRelease080))
}

package harm_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

func TestRowsHaveTheReleasesOfTheirDefects(t *testing.T) {
	g := NewWithT(t)
	areas, err := requirements.Load()
	g.Expect(err).To(Succeed())

	catalogue := map[string]requirements.Defect{}
	for _, d := range requirements.Defects(areas) {
		catalogue[d.ID] = d
	}

	rows := harm.DefectsOfTable()
	g.Expect(rows).NotTo(BeEmpty())

	for id, rowHas := range rows {
		g.Expect(catalogue[id].ID).To(Equal(id), "the catalogue lacks this defect")
		for _, r := range release.All() {
			g.Expect(rowHas(r.Version)).To(Equal(catalogue[id].Affects(r.Version)), "%s on %s", id, r.Version)
		}
	}
}

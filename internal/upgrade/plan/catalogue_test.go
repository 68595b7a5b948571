package plan

import (
	"regexp"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// A rule is about the way from one release to another, so its ranges are not the ranges of its defect. But they begin and end
// where the defect does, and a title that names releases names the first and the last of each range.
func TestRulesHaveTheReleasesOfTheirDefects(t *testing.T) {
	g := NewWithT(t)
	areas, err := requirements.Load()
	g.Expect(err).To(Succeed())

	catalogue := map[string]requirements.Defect{}
	for _, d := range requirements.Defects(areas) {
		catalogue[d.ID] = d
	}

	rules := slices.DeleteFunc(slices.Clone(known().Rules), func(r rule) bool { return r.Defect == "" })
	g.Expect(rules).NotTo(BeEmpty())

	for _, r := range rules {
		defect, exists := catalogue[r.Defect]
		g.Expect(exists).To(BeTrue(), "the catalogue lacks %s", r.Defect)
		changes, ends := boundsOf(defect)

		for _, bound := range []*Release{r.From.Since, r.From.Before, r.To.Since, r.To.Before} {
			if bound != nil {
				nearest, _ := release.Find(bound.String())
				g.Expect(changes).To(ContainElement(nearest.Version), r.ID)
			}
		}

		named := regexp.MustCompile(`\d+\.\d+\.\d+`).FindAllString(r.Title, -1)
		for _, version := range named {
			g.Expect(defect.Affects(version)).To(BeTrue(), "%s names %s", r.ID, version)
		}
		if len(named) > 0 {
			g.Expect(named).To(ContainElements(ends), r.ID)
		}
	}
}

// boundsOf returns the releases that gain or lose a defect, and the first and last release of each range that has it.
func boundsOf(defect requirements.Defect) (changes, ends []string) {
	previous := ""
	for _, r := range release.All() {
		if r.Preview {
			continue
		}

		had, has := defect.Affects(previous), defect.Affects(r.Version)
		switch {
		case has && !had:
			changes = append(changes, r.Version)
			ends = append(ends, r.Version)
		case had && !has:
			changes = append(changes, r.Version)
			ends = append(ends, previous)
		}
		previous = r.Version
	}
	return changes, slices.Compact(ends)
}

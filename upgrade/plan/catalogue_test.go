package plan

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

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
		g.Expect(r.Title).NotTo(MatchRegexp(`\d+\.\d+\.\d+`), "write {releases}")

		onlyDefect := rule{Defect: r.Defect, Title: "{releases}"}
		for _, from := range release.All() {
			for _, to := range release.All() {
				u := transition{from: mustParse(t, from.Version), to: mustParse(t, to.Version)}
				f, causes := onlyDefect.examine(u)
				isFound := len(causes) > 0

				g.Expect(isFound).To(Equal(defect.Affects(u.from.String()) || defect.Affects(u.to.String())), "%s: %s to %s", r.ID, u.from, u.to)
				if isFound {
					g.Expect(f.Title).To(Equal(defect.Releases()))
				}
			}
		}
	}
}

func mustParse(t *testing.T, version string) Release {
	r, err := ParseRelease(version)
	NewWithT(t).Expect(err).To(Succeed())
	return r
}

//go:build realservers

package sweep

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// TestBrokenPropertiesOfTheAIRegistryAreNoticed is TestEachBrokenPropertyIsNoticed for the items that the reference server lacks. Each
// mutant stands between the sweep and the server of -server. The test leaves data there.
func TestBrokenPropertiesOfTheAIRegistryAreNoticed(t *testing.T) {
	target := connect(t)

	for _, p := range slices.Concat(testcase.PropertiesOfItems, []testcase.Property{testcase.Pages}) {
		byCheck := lists.GroupBy(lists.Filter(allPropertyCases(target.Line, p), isOfAIRegistry), (*testcase.Case).Check)

		for _, cases := range testenv.Some(t, byCheck, 3) {
			t.Run(cases[0].Check(), func(t *testing.T) {
				t.Parallel()

				isNoticed := func(c *testcase.Case) bool {
					old, _ := sendCasesTo(t, target, nil, passOn, c)
					_, differences := sendCasesTo(t, target, old, passOn, c)
					NewWithT(t).Expect(differences).To(BeEmpty(), "an unchanged server")

					_, differences = sendCasesTo(t, target, old, breaking(c), c)
					return showsBroken(p, differences)
				}
				NewWithT(t).Expect(slices.ContainsFunc(cases, isNoticed)).To(BeTrue(), "a server that breaks the property")
			})
		}
	}
}

package plan

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
)

var furtherReleases = []string{"2.5.2", "1.4.1", "3.3.0-SNAPSHOT"}

func having(cells []Cell, values ...string) []Cell {
	return slices.DeleteFunc(slices.Clone(cells), func(c Cell) bool {
		return slices.ContainsFunc(values, func(value string) bool { return !slices.Contains(c.Values(), value) })
	})
}

func TestCellsHaveEveryPairThatCanExist(t *testing.T) {
	for name, m := range map[string]Matrix{"official": Official(), "further": Official(furtherReleases...), "reference": Reference()} {
		t.Run(name, func(t *testing.T) {
			cells := m.Cells()
			possible := m.possible(slices.Concat(m.Releases, m.Further)...)
			NewWithT(t).Expect(possible).To(ContainElements(cells))
			wanted := map[[2]string]bool{}
			for _, c := range possible {
				for _, first := range c.Values() {
					for _, second := range c.Values() {
						wanted[[2]string{first, second}] = true
					}
				}
			}
			for pair := range wanted {
				if len(having(cells, pair[:]...)) == 0 {
					t.Errorf("no cell has %s and %s", pair[0], pair[1])
				}
			}
		})
	}
}

func TestRulesExcludeOnlyWhatCannotExist(t *testing.T) {
	g := NewWithT(t)
	m := Official()
	possible := m.possible(m.Releases...)
	for _, values := range [][]string{{"single", "names"}, {"2.5.1", "shipped"}, {"3.0.3", "postgresql"}, {"2.2.3", "cluster", "embedded"}} {
		g.Expect(having(possible, values...)).To(BeEmpty(), "%v", values)
	}
	for _, values := range [][]string{{"cluster", "names"}, {"3.0.3", "shipped"}, {"3.2.2", "postgresql"}, {"2.5.1", "cluster", "embedded"}} {
		g.Expect(having(possible, values...)).NotTo(BeEmpty(), "%v", values)
	}
}

// TestNoCellCanBeSaved compares with lower bounds. Each release needs a cell for each of the four kinds of access, and 3.2.2 needs
// these with PostgreSQL and two for other storage. Each release needs a cluster with names, and one cluster must have addresses.
func TestNoCellCanBeSaved(t *testing.T) {
	g := NewWithT(t)
	forPairs := Official()
	forPairs.Added = nil
	official := forPairs.Cells()
	g.Expect(official).To(HaveLen(6*4 + 2))
	g.Expect(having(official, "cluster")).To(HaveLen(6 + 1))

	lines := len(Reference().Releases)
	reference := Reference().Cells()
	g.Expect(reference).To(HaveLen(lines * 4))
	g.Expect(having(reference, "cluster")).To(HaveLen(lines + 1))
}

func TestAFurtherReleaseChangesNoOtherCell(t *testing.T) {
	g := NewWithT(t)
	all := Official(furtherReleases...).Cells()
	g.Expect(all).To(ContainElements(Official().Cells()))
	for _, version := range furtherReleases {
		g.Expect(all).To(ContainElements(Official(version).Cells()))
	}
}

func TestSampleHasEveryValueAndAClusterBehindATunnel(t *testing.T) {
	g := NewWithT(t)
	cells := Reference().Cells()
	sample := Sample(cells)
	g.Expect(cells).To(ContainElements(sample))
	g.Expect(sample).To(HaveLen(len(Reference().Releases)))
	g.Expect(having(sample, "cluster", "tunnel")).NotTo(BeEmpty())
	for _, c := range cells {
		for _, value := range c.Values() {
			g.Expect(having(sample, value)).NotTo(BeEmpty(), value)
		}
	}
}

func TestWritingCellsHaveEachPairOfReleaseAndStorageOnce(t *testing.T) {
	var found []string
	for _, c := range Official().WritingCells() {
		found = append(found, c.Release+" "+string(c.Storage)+" "+string(c.Size))
	}
	NewWithT(t).Expect(found).To(HaveExactElements(
		"1.4.8 embedded single", "1.4.8 mysql cluster", "2.0.4 embedded cluster", "2.0.4 mysql cluster",
		"2.2.3 embedded single", "2.2.3 mysql single", "2.5.1 embedded cluster", "2.5.1 mysql single",
		"3.0.3 embedded cluster", "3.0.3 mysql single", "3.2.2 embedded cluster", "3.2.2 mysql single", "3.2.2 postgresql single",
	))
}

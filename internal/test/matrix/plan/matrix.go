package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Matrix has the dimensions that depend on the kind of server, and the rules.
type Matrix struct {
	// Releases share the work of covering the other dimensions, so a change of this list changes the cells of all.
	Releases []string
	// Further releases get cells of their own, and change no other cell.
	Further  []string
	Storages []Storage
	Rules    []Rule
	// Added are everyday cells beyond those that the pairs need.
	Added []Cell
}

// Official returns the matrix of official distributions. It has the recorded release of each line, and the given releases.
func Official(releases ...string) Matrix {
	m := Matrix{
		Releases: release.Versions(func(r release.Release) bool { return r.StandsForLine && r.Recorded }),
		Storages: []Storage{Embedded, MySQL, PostgreSQL},
		Rules:    slices.Concat(commonRules, storageRules),
		// Clusters of 2.5 get a part of the sweep, which needs a proof with each storage.
		Added: []Cell{{Release: "2.5.1", Size: Cluster, Storage: MySQL, Authentication: On, Access: Direct, Members: ByAddress}},
	}
	for _, version := range releases {
		if !slices.Contains(m.Releases, version) && !slices.Contains(m.Further, version) {
			m.Further = append(m.Further, version)
		}
	}
	return m
}

// Reference returns the matrix of reference servers. It has every line, and no database because these servers use none.
func Reference() Matrix {
	m := Matrix{Storages: []Storage{Embedded}, Rules: commonRules}
	for _, r := range release.All() {
		if r.StandsForLine {
			m.Releases = append(m.Releases, r.Version)
		}
	}
	return m
}

// Cells returns the cells of the group Everyday. They have every pair of values that can exist, oldest release first, and are the same
// in each call.
func (m Matrix) Cells() []Cell {
	shared := cover(m.possible(m.Releases...), pairsOf)
	covered := map[need]bool{}
	for _, c := range shared {
		for _, pair := range pairsOf(c) {
			covered[pair] = true
		}
	}
	newPairsOf := func(c Cell) []need {
		return slices.DeleteFunc(pairsOf(c), func(pair need) bool { return covered[pair] })
	}
	cells := slices.Concat(shared, m.Added)
	for _, version := range m.Further {
		cells = append(cells, cover(m.possible(version), newPairsOf)...)
	}
	slices.SortStableFunc(cells, func(a, b Cell) int { return release.Compare(a.Release, b.Release) })
	return cells
}

// WritingCells returns a cell of the group Writing for each pair of release and storage, oldest release first. The commands log in as
// the administrator and reach all nodes, so that they write all that they can.
func (m Matrix) WritingCells() (cells []Cell) {
	releases := slices.Concat(m.Releases, m.Further)
	slices.SortStableFunc(releases, release.Compare)
	for _, version := range releases {
		for _, storage := range m.Storages {
			single := Cell{
				Release: version, Size: Single, Storage: storage, Authentication: On, Access: Direct, Members: ByAddress, Group: Writing,
			}
			cluster := single
			cluster.Size = Cluster

			// The harm is in Raft: it replicates embedded storage, and writes of naming can stop it before 2.1.
			needsCluster := storage == Embedded || release.Compare(version, "2.1.0") < 0
			switch {
			case needsCluster && m.allows(cluster):
				cells = append(cells, cluster)
			case m.allows(single):
				cells = append(cells, single)
			}
		}
	}
	return cells
}

func (m Matrix) allows(c Cell) bool {
	return !slices.ContainsFunc(m.Rules, func(r Rule) bool { return r.Excludes(c) })
}

// Sample returns few of the cells, which have every value, and a cluster behind a tunnel.
func Sample(cells []Cell) []Cell {
	return cover(cells, func(c Cell) (needs []need) {
		for _, value := range c.Values() {
			needs = append(needs, need{value})
		}
		if c.Size == Cluster && c.Access == Tunnel {
			needs = append(needs, need{string(Cluster), string(Tunnel)})
		}
		return needs
	})
}

// possible returns all cells of some releases that no rule excludes.
func (m Matrix) possible(releases ...string) []Cell {
	cells := []Cell{{}}
	cells = combine(cells, releases, func(c *Cell, value string) { c.Release = value })
	cells = combine(cells, sizes, func(c *Cell, value Size) { c.Size = value })
	cells = combine(cells, m.Storages, func(c *Cell, value Storage) { c.Storage = value })
	cells = combine(cells, authentications, func(c *Cell, value Authentication) { c.Authentication = value })
	cells = combine(cells, accesses, func(c *Cell, value Access) { c.Access = value })
	cells = combine(cells, memberLists, func(c *Cell, value Members) { c.Members = value })
	for _, rule := range m.Rules {
		cells = slices.DeleteFunc(cells, rule.Excludes)
	}
	return cells
}

// combine returns each cell with each value of one more dimension.
func combine[Value any](cells []Cell, values []Value, set func(*Cell, Value)) (combined []Cell) {
	for _, c := range cells {
		for _, value := range values {
			set(&c, value)
			combined = append(combined, c)
		}
	}
	return combined
}

func pairsOf(c Cell) (pairs []need) {
	values := c.Values()
	for i, first := range values {
		for _, second := range values[i+1:] {
			pairs = append(pairs, need{first, second})
		}
	}
	return pairs
}

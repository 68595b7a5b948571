package plan

import (
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Rule excludes deployments that cannot exist, or that equal another one.
type Rule struct {
	// Reason is a sentence for the page of results.
	Reason   string
	Excludes func(Cell) bool
}

// commonRules hold for official distributions and for reference servers.
var commonRules = []Rule{
	{
		Reason:   "A single node has no list of members, so only clusters have members with names.",
		Excludes: func(c Cell) bool { return c.Size == Single && c.Members == ByName },
	},
	{
		Reason:   "Releases before 3.0 are shipped with authentication off.",
		Excludes: func(c Cell) bool { return c.Authentication == Shipped && release.Compare(c.Release, "3.0.0") < 0 },
	},
}

// storageRules hold for official distributions.
var storageRules = []Rule{
	{
		Reason:   "Releases before 3.2 have no plugin for PostgreSQL.",
		Excludes: func(c Cell) bool { return c.Storage == PostgreSQL && release.Compare(c.Release, "3.2.0") < 0 },
	},
	{
		Reason: "Clusters of 1.4.6 to 1.4.8 and of 2.2.3 do not start on embedded storage.",
		Excludes: func(c Cell) bool {
			distribution := dist.Distribution{Version: c.Release}
			return c.Size == Cluster && c.Storage == Embedded && distribution.ClusterNeedsDatabase()
		},
	},
}

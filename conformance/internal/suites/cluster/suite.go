// Package cluster is the suite of its area: whether the nodes of a cluster without faults agree. Its scenarios write at every node
// and read at every node. The names of their steps end in the number of the node: "register@2".
//
// All nodes need the same login, and gRPC at their main port + 1000. Nodes with embedded storage that share an IP address need
// different values of nacos.core.snowflake.worker-id, or simultaneous publications fail.
package cluster

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Area is the name of the area.
const Area = "cluster"

type scenario = suites.Scenario

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite(Area, []scenario{
		members(),
		ephemeral(), forwarding(), newerForwarding(), ownership(), expiry(),
		connected(), connectionEnd(), subscribers(),
		persistent(), persistentOrder(), serviceSettings(),
		configs(), configOrder(), listeners(), compareAndSet(),
		describedReads(),
	})
}

// HasScenario reports whether the id is that of a scenario of the area.
func HasScenario(id string) bool { return strings.HasPrefix(id, Area+".") }

package leak

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

func TestAClassOfTwoLeaksBelongsToTheLeakWithMostObjects(t *testing.T) {
	const service, set, table = "nacos.Service", "java.util.HashSet", "java.util.HashMap$Node[]"
	keeps := func(r reading) growth {
		usual := reading{service: 1, set: 500, table: 9000}
		grown := reading{service: 1 + r[service], set: 500 + r[set], table: 9000 + r[table]}
		return growth{readings{usual, usual}, readings{usual, grown}}
	}

	parts := []part{
		{traffic.Kind{Item: "listened key"}, 4000, keeps(reading{set: 4000, table: 4000})},
		{traffic.Kind{Item: "service"}, 2000, keeps(reading{service: 2000, set: 2000})},
	}
	leaks := describe([]figure{table, set, service}, keeps(reading{service: 2000, set: 6000, table: 4000}), parts)

	NewWithT(t).Expect(leaks).To(ConsistOf(
		And(HaveField("What", service), HaveField("Item", "service")),
		And(HaveField("What", set), HaveField("Item", "listened key"), HaveField("New", 1.0), HaveField("Others", ConsistOf(table))),
	))
}

func TestALeakHasTheCausesOfTheClassThatNamesIt(t *testing.T) {
	const pushed = "unacknowledged push of a configuration"
	amounts := func(services, keys, pushes float64) reading {
		return reading{"Service": services, "java.util.HashSet": 1e3 + services + keys + 2*pushes, "java.util.HashMap$KeySet": 1e4 + 2*pushes}
	}
	healthy := model{holds: func(*model) reading { return amounts(0, 0, 0) }}
	leaking := model{holds: func(m *model) reading {
		return amounts(m.count("role", "", forever), m.count("listened key", "gRPC, disconnected", forever), m.count(pushed, "gRPC, expired", forever))
	}}

	NewWithT(t).Expect(searchModels(t, healthy, leaking).Found).To(ContainElement(And(
		HaveField("What", "java.util.HashSet"), HaveField("Where", ContainSubstring("listened key")), HaveField("New", BeNumerically("~", 1, 0.2)),
	)))
}

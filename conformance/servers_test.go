package conformance

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// A plugin that reads its resources through the system class loader works after a fast start, and fails for its users.
func TestTheSweepGetsTheOrdinaryStart(t *testing.T) {
	server := serverFor(engine.Scenario[*fixtures.Target]{Need: engine.NeedsCPU}, "2.5.1")
	if !server.OrdinaryStart {
		t.Errorf("expected a server that starts with java -jar, found %+v", server)
	}
}

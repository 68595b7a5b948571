package redact_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

func TestNamesOfTests(t *testing.T) {
	for name, want := range map[string]bool{
		"tck-literal-0a1b2c3d": true, "TCK-ORDERS-0A1B2C3D": true, "DEFAULT_GROUP@@tck-a/b-0a1b2c3d": true, "tck-warm-up-0a1b2c3d": true,
		"tck-chaos-0a1b2c3d-persistent": true, "tck-chaos-0a1b2c3d.yaml": true, "tck-config": true, "tck-auth-data": true,
		"nacos-tck-bench-1x2y-list-1": true, "nacos-tck-ready-abcdefgh": true,
		"": false, "orders": false, "tck-orders": false, "tck-config-service": false, "tck-gateway-2026010112": false,
		"my-tck-orders-0a1b2c3d": false,
	} {
		if redact.IsOfTests(name) != want {
			t.Errorf("%q: expected %t", name, want)
		}
	}
}

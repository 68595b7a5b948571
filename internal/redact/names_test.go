package redact_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Later releases must recognize the names of this one.
func TestTheCheckValueStaysTheSame(t *testing.T) {
	if id := redact.TestID(0x0a1b2c3d); id != "0a1b2c3dad44" {
		t.Errorf("expected 0a1b2c3dad44, found %s", id)
	}
}

func TestOnlyTheCheckValueMakesANameOneOfTests(t *testing.T) {
	shapes := []string{
		"tck-literal-%s", "DEFAULT_GROUP@@tck-a/b-%s", "tck-chaos-%s-persistent", "tck-chaos-%s.yaml", "tck-long-%saaaa",
		"nacos-tck-bench-%s-list-1", "tck-s_%s",
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		id := redact.TestID(random.Uint32())
		for _, shape := range shapes {
			name := fmt.Sprintf(shape, id)
			if !redact.IsOfTests(name) || !redact.IsOfTests(strings.ToUpper(name)) {
				t.Errorf("%s: expected a name of tests", name)
			}

			commit := fmt.Sprintf("%016x", random.Uint64())
			for _, other := range []string{commit[:8], commit[:12], commit, "20250101", "202501011200"} {
				if name := fmt.Sprintf(shape, other); redact.IsOfTests(name) {
					t.Errorf("%s: expected a name of the user", name)
				}
			}
		}
	}

	for _, name := range []string{"", "TCK-rates-20241231", "tck-config", "tck-auth-data", "nacos-tck-results", "orders-" + redact.TestID(1)} {
		if redact.IsOfTests(name) {
			t.Errorf("%s: expected a name of the user", name)
		}
	}
}

package invariant

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestEachKindOfFaultHasPromises(t *testing.T) {
	for _, kind := range cluster.Kinds() {
		needsPromises := kind.IsFault() && kind != cluster.Upgrade // an upgrade has checks of its own
		if hasPromises := len(PromisesOf(cluster.Fault{Kind: kind})) > 0; hasPromises != needsPromises {
			t.Errorf("expected that the table During has the kind %s: %t, found the opposite", kind, needsPromises)
		}
	}
}

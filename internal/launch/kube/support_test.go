package kube

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestAKindThatIsNotListedIsRefused(t *testing.T) {
	c := &Cluster{allowsFaults: true}
	for _, kind := range append(cluster.Kinds(), "forgotten") {
		if !Supported.Has(kind) && c.obstacle(kind) == nil {
			t.Errorf("expected that the fault %s is refused", kind)
		}
	}
}

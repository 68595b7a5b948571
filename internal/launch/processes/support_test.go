package processes

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestAKindThatIsNotListedIsRefused(t *testing.T) {
	c := &processes{}
	for _, kind := range append(cluster.Kinds(), "forgotten") {
		if !Supported.Has(kind) && c.CanInject(cluster.Fault{Kind: kind}) == nil {
			t.Errorf("expected that the fault %s is refused", kind)
		}
	}
}

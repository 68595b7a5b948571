package chaos

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestHowManyClustersFit(t *testing.T) {
	cheap := cluster.Usage{CPU: time.Second, Memory: 90 << 20}
	java := cluster.Usage{CPU: 90 * time.Second, Memory: 1500 << 20}
	for _, c := range []struct {
		cost            cluster.Usage
		cores, parallel int
		gibibytes       int64
		isCostly        bool
	}{
		{cost: cheap, cores: 2, gibibytes: 16, parallel: 8},
		{cost: cheap, cores: 2, gibibytes: 1, parallel: 3},
		{cost: java, cores: 2, gibibytes: 16, parallel: 1, isCostly: true},
		{cost: java, cores: 32, gibibytes: 16, parallel: 3, isCostly: true},
		{cores: 32, gibibytes: 16, parallel: 1, isCostly: true},
	} {
		if parallel, isCostly := fit(c.cost, 3, c.cores, c.gibibytes<<30); parallel != c.parallel || isCostly != c.isCostly {
			t.Errorf("%+v: found %d and %t", c, parallel, isCostly)
		}
	}
}

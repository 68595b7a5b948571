package operation

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

func TestFailedCallsCountAgainstTheWholeStep(t *testing.T) {
	for _, c := range []struct {
		failed, total int64
		elapsed       float64
		isBroken      bool
	}{{1, 1, 0.1, false}, {20, 1000, 0.5, false}, {21, 1000, 0.5, true}, {10, 1000, 1, false}, {11, 1000, 1, true}} {
		counted := tally{checks: map[result.Promise]result.Checks{result.Calls: {Total: c.total, Violated: c.failed}}}
		if counted.judge(c.elapsed)[result.Calls].Broken != c.isBroken {
			t.Errorf("expected %+v", c)
		}
	}
}

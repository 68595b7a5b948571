package meter_test

import (
	"os"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
)

func TestProcess(t *testing.T) {
	const rounding = 30 * time.Millisecond // some kernels count in ticks
	before := meter.OwnTime()
	for before < 3*rounding {
		before = meter.OwnTime()
	}
	u, err := meter.Process(os.Getpid()).Read(t.Context())
	if after := meter.OwnTime(); err != nil || u.CPU < before-rounding || u.CPU > after+rounding || u.Memory < 1<<20 {
		t.Errorf("expected memory, and a CPU time from %v to %v, found %+v, %v", before, after, u, err)
	}
	if _, err := meter.Process(-1).Read(t.Context()); err == nil {
		t.Error("expected an error without a process")
	}
}

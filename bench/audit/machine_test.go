package audit_test

import (
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/audit"
)

func TestWhoWasTheLimit(t *testing.T) {
	measured := func(generator, server, others float64) audit.Machine {
		return audit.Machine{HasServer: true, KnowsServer: true, Generator: generator, Server: server, Others: others}
	}
	withQuota := measured(0.1, 0.1, 0.8)
	withQuota.ServerThrottled = 0.9

	for _, c := range []struct {
		machine             audit.Machine
		latencies, capacity string
	}{
		{audit.Machine{Stall: 2 * time.Second}, "held up", "held up"},
		{audit.Machine{GeneratorThrottled: 0.9}, "quota", "quota"},
		{audit.Machine{Generator: 0.9}, "used 90 %", "used 90 %"},
		{audit.Machine{Generator: 0.3, Others: 0.7}, "", ""},
		{audit.Machine{HasServer: true, Others: 0.98}, "--server-pid", "--server-pid"},
		{audit.Machine{HasServer: true, Others: 0.5}, "", ""},
		{measured(0.1, 0.5, 0.4), "other programs used 40 %", "took 50 %"},
		{measured(0.05, 0.9, 0.05), "", ""},
		{measured(0.4, 0.6, 0), "", "took 40 %"},
		{measured(0.1, 0.1, 0.4), "other programs used 40 %", ""},
		{withQuota, "", ""},
	} {
		for subject, want := range map[audit.Subject]string{audit.Latencies: c.latencies, audit.Capacity: c.capacity} {
			if found := c.machine.Disturbance(subject); !strings.Contains(found, want) || (found == "") != (want == "") {
				t.Errorf("%+v: expected %q, found %q", c.machine, want, found)
			}
		}
	}
}

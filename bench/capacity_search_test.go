package bench

import (
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// TestSizeSearchSurvivesOneWrongStep gives each step of each search the wrong outcome once.
func TestSizeSearchSurvivesOneWrongStep(t *testing.T) {
	for limit := 10; limit < 9000; limit += 1 + limit/7 {
		for wrong := -1; wrong < 15; wrong++ {
			s := sizeSearch{first: 537, smallest: 10, largest: 9946}
			for s.next() > 0 && len(s.steps) < mostSteps {
				isBroken := (s.next() > limit) != (len(s.steps) == wrong)
				s.steps = append(s.steps, result.FleetStep{
					Applications: s.next(), Promises: map[result.Promise]result.Checks{result.Calls: {Broken: isBroken}},
				})
			}

			good, bad := s.bounds()
			if s.next() > 0 || good > limit || bad <= limit || good < limit*9/10 {
				t.Errorf("limit %d with step %d wrong: found %d to %d after %d steps", limit, wrong, good, bad, len(s.steps))
			}
		}
	}
}

func TestWhoWasTheLimit(t *testing.T) {
	for _, c := range []struct {
		conditions
		says string
	}{
		{conditions{stall: 2 * time.Second}, "held up"},
		{conditions{generatorThrottled: 0.9}, "quota"},
		{conditions{generator: 0.9}, "90 % of its machine"},
		{conditions{sharesMachine: true, all: 1, server: 0.5}, "took 50 %"},
		{conditions{sharesMachine: true, all: 1}, "shares"},
		{conditions{sharesMachine: true, all: 1, server: 0.9}, ""},
		{conditions{sharesMachine: true, all: 1, server: 0.1, serverThrottled: 0.9}, ""},
		{conditions{sharesMachine: true, all: 0.6, server: 0.1}, ""},
		{conditions{all: 1, generator: 0.3}, ""},
	} {
		if found := c.disturbance(); !strings.Contains(found, c.says) || (found == "") != (c.says == "") {
			t.Errorf("%+v: found %q", c, found)
		}
	}
}

// TestFleetOnARealNetworkIsAudited uses a target with a dialer, as clusters with faults have.
func TestFleetOnARealNetworkIsAudited(t *testing.T) {
	server := &fixtures.Target{HTTP: refserver.RunT(t).Addr()}
	server.UseSystemNetwork()
	if isInMemory(t.Context(), server) {
		t.Error("expected a server behind a socket not to count as in memory")
	}
}

package baseline

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/gate/compare"
)

func TestOnlyAChangeBeyondTheToleranceCounts(t *testing.T) {
	f := New()
	unhealthy := func(from, until int) Timeline {
		timeline := Timeline{Tolerance: 15 * time.Second}
		for second := 0; second <= 200; second += 5 {
			body, _ := json.Marshal(map[string]bool{"healthy": second < from || second > until})
			age := time.Duration(second) * time.Second
			f.Extend(&timeline, Span{Answer: Answer{Outcome: compare.Accepted, Status: 200, Body: body}, From: age, Until: age})
		}
		return timeline
	}
	usual := unhealthy(100, 200)
	never := unhealthy(-1, -1)

	for name, row := range map[string]struct {
		first, second, now Timeline
		isChange           bool
	}{
		"a little earlier":     {usual, usual, unhealthy(80, 200), false},
		"a little later":       {usual, usual, unhealthy(120, 200), false},
		"much earlier":         {usual, usual, unhealthy(70, 200), true},
		"much later":           {usual, usual, unhealthy(130, 200), true},
		"never":                {usual, usual, never, true},
		"in one answer":        {never, never, unhealthy(50, 50), false},
		"for a while":          {never, never, unhealthy(50, 60), true},
		"as in one of the two": {usual, never, never, false},
	} {
		changes := f.ChangesOverTime(Case{Timelines: []Timeline{row.first, row.second}}, row.now)
		if (len(changes) > 0) != row.isChange {
			t.Errorf("%s: found the changes %v", name, changes)
		}
	}
}

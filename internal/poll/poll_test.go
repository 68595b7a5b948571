package poll

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestSleepEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()

		results := []bool{Sleep(ctx, 0), Sleep(ctx, time.Second), Sleep(ctx, time.Hour), Sleep(ctx, 0)}

		if !slices.Equal(results, []bool{true, true, false, false}) || time.Since(start) != time.Minute {
			t.Errorf("expected two complete sleeps and an end after one minute, found %v after %s", results, time.Since(start))
		}
	})
}

func TestOnlyRefusalsInARowEndAWait(t *testing.T) {
	// Each letter is an answer: refused, busy or done. The last one is repeated.
	for answers, wanted := range map[string]struct {
		isDone, isRefused bool
		asked             int
	}{
		"r":        {false, true, 4},
		"rrrbrrrd": {true, false, 8},
		"b":        {false, false, 11},
	} {
		synctest.Test(t, func(t *testing.T) {
			asked := 0
			isDone, isRefused := UnlessRefused(t.Context(), 10*time.Second, time.Second, func() (bool, bool) {
				answer := answers[min(asked, len(answers)-1)]
				asked++
				return answer == 'd', answer == 'r'
			})

			if isDone != wanted.isDone || isRefused != wanted.isRefused || asked != wanted.asked {
				t.Errorf("%s: expected %+v, found %t and %t after %d answers", answers, wanted, isDone, isRefused, asked)
			}
		})
	}
}

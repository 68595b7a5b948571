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

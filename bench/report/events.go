package report

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// event is something that happened during a run.
type event struct {
	at   float64 // seconds since the start
	text string
}

// events returns the first error, pauses without a successful request, and an early end.
func events(run *result.Run) []event {
	var all []event
	failed := false
	silent := -1.0
	for _, s := range run.Seconds {
		if !failed && s.Failed+s.Dropped > 0 {
			failed = true
			all = append(all, event{s.Start, fmt.Sprintf("first error after %.0f s", s.Start)})
		}
		switch {
		case s.OK == 0 && silent < 0:
			silent = s.Start
		case s.OK > 0 && silent >= 0:
			all = append(all, event{silent, fmt.Sprintf("no request succeeded from %.0f to %.0f s", silent, s.Start)})
			silent = -1
		}
	}
	if run.Stop != nil && len(run.Seconds) > 0 {
		end := run.Seconds[len(run.Seconds)-1].End
		all = append(all, event{end, fmt.Sprintf("end after %.0f s: %s", end, run.Stop.Message)})
	}
	return all
}

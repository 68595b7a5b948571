package match

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// maxStates is the number of states that a message lists.
const maxStates = 5

// observed returns the states in the samples in order, each with the time of its last sample since the event: "healthy until
// 12.10 s, then absent until 16.50 s".
func observed(samples []sample, from reports.Event) string {
	var states []string
	for i, s := range samples {
		if i < len(samples)-1 && samples[i+1].state == s.state {
			continue
		}
		if len(states) == maxStates {
			states = append(states, "other states")
			break
		}
		states = append(states, fmt.Sprintf("%s until %s", s.state, seconds(max(0, s.event.Sent-from.Received))))
	}
	return strings.Join(states, ", then ")
}

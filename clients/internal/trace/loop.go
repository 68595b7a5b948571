package trace

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Loop is a request that the client repeats without a pause.
type Loop struct {
	// First and Last are the first and the last request of all stretches without a pause.
	First, Last *Event
	// Pause is the mean pause in the fastest stretch.
	Pause time.Duration
}

// stretchLength is the number of pauses in a stretch. It is longer than the retries of one call and the burst of a rate limiter.
const stretchLength = 16

func (l *Loop) String() string {
	return fmt.Sprintf("repeated %s for %s with pauses of %s", l.First.Operation, l.First.Actions[0].Item.Subject(), reports.Duration(l.Pause))
}

// BusyLoops returns the requests that the client has repeated for a stretch with a mean pause below a limit.
//
// A slow machine lowers the number of requests, and makes many pauses longer. But it makes no pause shorter, and a client without
// a timer is fast whenever it gets a processor. So the fastest stretch decides, without the time that the server has taken.
func BusyLoops(events []*Event, shortestPause time.Duration) (loops []*Loop) {
	for _, repeated := range repetitionsIn(events) {
		if loop := loopIn(repeated, shortestPause); loop != nil {
			loops = append(loops, loop)
		}
	}
	return loops
}

// repetitionsIn groups the requests that ask for the same, in the order of their first requests.
func repetitionsIn(events []*Event) (groups [][]*Event) {
	type request struct {
		verb  Verb
		item  Item
		count int
	}
	places := map[request]int{}

	for _, e := range events {
		if len(e.Actions) == 0 {
			continue
		}

		least := slices.MinFunc(e.Actions, func(a, b Action) int { return cmp.Compare(a.Item.Name, b.Item.Name) }) // batches have no order
		key := request{least.Verb, least.Item, len(e.Actions)}
		if _, isKnown := places[key]; !isKnown {
			places[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[places[key]] = append(groups[places[key]], e)
	}
	return groups
}

func loopIn(repeated []*Event, shortestPause time.Duration) (loop *Loop) {
	for start := 0; start+stretchLength < len(repeated); start++ {
		stretch := repeated[start : start+stretchLength+1]
		pause := meanPause(stretch)
		if pause >= shortestPause {
			continue
		}

		loop = cmp.Or(loop, &Loop{First: stretch[0], Pause: pause})
		loop.Last = Last(stretch)
		loop.Pause = min(loop.Pause, pause)
	}
	return loop
}

func meanPause(stretch []*Event) time.Duration {
	var sum time.Duration
	for i, next := range stretch[1:] {
		e := stretch[i]
		pause := next.At - e.At
		if !e.IsLongPoll() { // the time for which the server holds a poll is the pause of the client
			pause -= e.Took
		}
		sum += max(0, pause)
	}
	return sum / stretchLength
}

// IsLongPoll reports whether the event is a request over HTTP that listens to configurations.
func (e *Event) IsLongPoll() bool {
	return e.Protocol == refserver.HTTP && len(e.Actions) > 0 && e.Actions[0].Verb == Add && e.Actions[0].Item.Kind == Listener
}

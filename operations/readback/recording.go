package readback

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// never is later than all times.
const never = time.Duration(math.MaxInt64 / 2)

// Recording is what the clients of a run have written and read. Its times are those of the event log.
type Recording struct {
	plan  planned
	items []*itemRecording
}

// itemRecording has the requests for one item, in the order of time.
type itemRecording struct {
	Item
	writes []entry
	reads  map[string][]entry
	// refreshed has the reads after the run has changed the service of the item.
	refreshed map[string][]entry
	// end is the last moment at which the item has certainly existed.
	end time.Duration
}

// entry is a write or a read.
type entry struct {
	operation
	event *reports.Event
	// answer is the event with the exchange: for a repeated answer, the event that had it first.
	answer *reports.Event
}

// Decode returns the recording in some events, and ignores the events of others. It returns nil if there is no such recording.
func Decode(events []reports.Event) (*Recording, error) {
	r := &Recording{}
	for i := range events {
		e := &events[i]
		if err := r.add(e); err != nil {
			return nil, fmt.Errorf("event %d of %s is damaged: %w", e.Seq, e.Timeline, err)
		}
	}
	if r.plan.Nodes == 0 {
		return nil, nil
	}

	for _, it := range r.items {
		for _, reads := range it.reads {
			completeRepetitions(reads)
			slices.SortStableFunc(reads, func(a, b entry) int { return cmp.Compare(a.event.Sent, b.event.Sent) })
		}
		it.setAsideRefresh()
	}
	return r, nil
}

func (r *Recording) add(e *reports.Event) error {
	switch e.Name {
	case eventPlan:
		return json.Unmarshal(e.Data, &r.plan)
	case eventItem:
		it := &itemRecording{reads: map[string][]entry{}, end: never}
		r.items = append(r.items, it)
		return json.Unmarshal(e.Data, &it.Item)
	case eventEnd, eventWrite, eventRead:
		return r.addToItem(e)
	}
	return nil
}

func (r *Recording) addToItem(e *reports.Event) error {
	found := entry{event: e, answer: e}
	if err := json.Unmarshal(e.Data, &found.operation); err != nil {
		return err
	}
	if found.Item < 0 || found.Item >= len(r.items) || found.Node < 0 || found.Node >= r.plan.Nodes {
		return fmt.Errorf("expected an item and a node of the run, found item %d at node %d", found.Item, found.Node)
	}

	it := r.items[found.Item]
	switch e.Name {
	case eventEnd:
		it.end = e.Sent
	case eventWrite:
		it.writes = append(it.writes, found)
	default:
		it.reads[found.Step] = append(it.reads[found.Step], found)
	}
	return nil
}

// completeRepetitions gives each read the facts and the exchange of its answer.
func completeRepetitions(reads []entry) {
	type answerOfNode struct {
		node   int
		digest string
	}

	first := map[answerOfNode]entry{}
	for _, r := range reads {
		if r.exchange != (exchange{}) {
			first[answerOfNode{r.Node, r.Digest}] = r
		}
	}

	for i, r := range reads {
		if whole, isKnown := first[answerOfNode{r.Node, r.Digest}]; isKnown && r.exchange == (exchange{}) {
			reads[i].Facts = whole.Facts
			reads[i].answer = whole.event
		}
	}
}

package watch

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// A rehearsal knows what it has written. So it can tell a wrong read, which heals, from a loss, which stays.

// healingTime is how long a rehearsal waits for reads to show what was acknowledged. After that, the next comparison decides.
const healingTime = 30 * time.Second

// WrongRead is a time in which reads did not show acknowledged data.
type WrongRead struct {
	// Items describes the first of the items that the first read got wrong.
	Items []string `json:"items"`
	// Lasted is the time from that read to the last read. HasHealed is true if the last read was right.
	Lasted    time.Duration `json:"lasted"`
	HasHealed bool          `json:"healed"`
}

func (w *WrongRead) String() string {
	if w.HasHealed {
		return fmt.Sprintf("for up to %s: %s", seconds(w.Lasted), some(w.Items))
	}
	return fmt.Sprintf("for more than %s: %s", seconds(w.Lasted), some(w.Items))
}

func wrongItems(changes []compare.Change) []string {
	_, lines := describeLosses(compare.Diff{Changes: changes})
	return first(lines)
}

// awaitRightRead repeats a comparison until it finds no loss. It returns nil if the first was right, and the losses of the last.
func awaitRightRead(ctx context.Context, limit time.Duration, losses func() compare.Diff) (wrong *WrongRead, left []compare.Change) {
	began := time.Now()

	isRight := poll.Until(ctx, limit, time.Second, func() bool {
		left = losses().Changes
		if wrong == nil && len(left) > 0 {
			wrong = &WrongRead{Items: wrongItems(left)}
		}
		return len(left) == 0
	})

	if wrong != nil {
		wrong.Lasted = time.Since(began)
		wrong.HasHealed = isRight
	}
	return wrong, left
}

// againstWritten judges the items that the read before the upgrade got wrong by what was written. An item that is right now has healed,
// and an item that is still wrong is lost.
func (o *Observer) againstWritten(d compare.Diff, after snapshot.Snapshot) compare.Diff {
	if len(o.wrongBefore) == 0 {
		return d
	}

	wasWrong := func(c compare.Change) bool {
		return slices.ContainsFunc(o.wrongBefore, func(earlier compare.Change) bool { return earlier.Key == c.Key })
	}

	d.Changes = append(slices.DeleteFunc(d.Changes, wasWrong), lists.Filter(o.written.Losses(after).Changes, wasWrong)...)
	return d
}

// wrongReads has a line for each time in which reads did not show what the rehearsal had written.
func (r *Record) wrongReads() (lines []string) {
	if r.Start.WrongRead != nil {
		lines = append(lines, "before the upgrade, "+r.Start.WrongRead.String())
	}
	for _, edit := range r.Edits {
		if edit.WrongRead != nil {
			lines = append(lines, "on "+edit.Version+", "+edit.WrongRead.String())
		}
	}
	for _, s := range r.comparisons() {
		if s.WrongRead != nil {
			lines = append(lines, "on "+s.label()+", "+s.WrongRead.String())
		}
	}
	return lines
}

package watch

import (
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// awaitStart waits until the application has started, for at most half of the run. It reports whether the application has asked the
// servers for anything.
//
// A fault must not come too early: Spring reads its configuration, is silent while it makes its beans, and ends if it then cannot
// register. So an application that has not registered counts as starting while it keeps nothing on the servers, or is busy.
func (r *run) awaitStart() bool {
	if !r.await(r.Limit/2, func(t *trace.Trace) bool { return lastNews(t) != nil }) {
		r.note(silentMark, "")
		return false
	}
	r.Progress("It has sent its first request. Waiting until it has started.")
	load := loadMeter{since: r.Now(), used: r.app.ProcessorTime()}
	var news time.Duration
	var isStarting bool
	r.await(max(r.Limit/2, r.Now()+r.Settle), func(t *trace.Trace) bool {
		news = lastNews(t).At
		isBusy := load.isBusy(t.End, r.app.ProcessorTime)
		isStarting = isBusy && !hasRegistered(t)
		wantsItems := len(holdings(t)) > 0 || len(wishesIn(t)) > 0
		return t.End-news >= r.Settle && (hasRegistered(t) || (!isBusy && wantsItems))
	})
	if isStarting {
		r.note(startingMark, "")
	}
	r.Note(news, suite.Idle, "")
	return true
}

func hasRegistered(t *trace.Trace) bool {
	return trace.First(t.Wire, func(e *trace.Event) bool {
		return e.OK() && len(e.Actions) > 0 && e.Actions[0].Item.Kind == trace.Instance
	}) != nil
}

// loadMeter measures how much of a processor an application uses.
type loadMeter struct {
	// used is its processor time at the moment since.
	since, used time.Duration
	wasBusy     bool
}

// isBusy reports whether the application was busy in the last complete period.
func (m *loadMeter) isBusy(now time.Duration, processorTime func() time.Duration) bool {
	const period = 5 * time.Second
	// An idle JVM uses about 1%, and a starting one gets more than this also on a crowded machine.
	const busyShare = 0.05
	if passed := now - m.since; passed >= period {
		used := processorTime()
		m.wasBusy = float64(used-m.used) > busyShare*float64(passed)
		m.since = now
		m.used = used
	}
	return m.wasBusy
}

// lastNews returns the last event in which the application did something for the first time, nil if it has done nothing.
func lastNews(t *trace.Trace) (news *trace.Event) {
	type deed struct {
		verb trace.Verb
		item trace.Item
	}
	done := map[deed]bool{}
	for _, e := range t.Wire {
		if e.IsSetUp() || news == nil && e.IsRequest() {
			news = e
		}
		for _, a := range e.Actions {
			if key := (deed{a.Verb, a.Item}); a.Verb != trace.Beat && !done[key] {
				done[key] = true
				news = e
			}
		}
	}
	return news
}

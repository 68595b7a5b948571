package watch

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// This file compares what an application has asked for with what the servers hold, before any fault.

const (
	// expiryTime is how long servers take to mark an instance without heartbeats as unhealthy: 15 s, and 5 s until their next check.
	expiryTime = 21 * time.Second
	// reconnectionTime is how long an item may be missing, because a client may replace a connection at any time.
	reconnectionTime = 10 * time.Second
	// pollInterval is a little longer than the interval at which servers ask clients to poll a service.
	pollInterval = 12 * time.Second
)

// condition is what the servers hold of a wish, in words that follow "is".
type condition string

const (
	alive     condition = "alive"
	gone      condition = "not on the servers"
	unhealthy condition = "unhealthy"
	givenUp   condition = "given up"
	// unproven says that only a longer observation can show whether heartbeats or polls work.
	unproven condition = "unproven"
)

// compare marks the items that are lost. It waits for unproven items only if their check is selected.
func (r *run) compare() {
	begin := r.Now()
	goneSince := map[trace.Item]time.Duration{}
	for !r.hasEnded() && r.Now() < r.deadline {
		isOpen := false
		for item, c := range r.conditions(begin) {
			if c != gone || goneSince[item] == 0 {
				goneSince[item] = r.Now()
			}

			switch {
			case c == unhealthy, c == gone && r.Now()-goneSince[item] >= reconnectionTime:
				r.note(lostMark+item.String(), string(c))
			case c == givenUp:
				r.note(givenUpMark+item.String(), "")
			case c == gone, c == unproven && !r.checks.unselected[keepsItemsID]:
				isOpen = true
			}
		}

		if !isOpen {
			r.note(comparedMark, "")
			return
		}
		r.Sleep(time.Second / 2)
	}
}

// conditions leaves out the items that are written off already.
func (r *run) conditions(begin time.Duration) map[trace.Item]condition {
	conditions := map[trace.Item]condition{}
	var instances []*wish
	r.read(func(t *trace.Trace) {
		held := t.Held(t.End)
		for _, w := range wishesIn(t) {
			if isWrittenOff(t, w.item) {
				continue
			}

			conditions[w.item] = w.inTraffic(t, held, begin)
			if w.needsBeats() || (w.isPersistent() && !w.request.OK()) { // other instances live as long as their connection, or are stored
				instances = append(instances, w)
			}
		}
	})

	for _, w := range instances {
		if c := r.onServers(w); c != alive {
			conditions[w.item] = c
		}
	}
	return conditions
}

// inTraffic returns the condition that the requests and connections show.
func (w *wish) inTraffic(t *trace.Trace, held []*trace.Holding, begin time.Duration) condition {
	isHeld := slices.ContainsFunc(held, func(h *trace.Holding) bool { return h.Item == w.item })
	mayExpire := t.End < w.since+expiryTime || t.End > w.last.At+pollInterval

	switch {
	case w.needsBeats() && mayExpire && t.End < begin+expiryTime:
		return unproven
	case w.needsBeats(), w.isPersistent():
		return alive
	case !isHeld && w.isGivenUp(t, held):
		return givenUp
	case !isHeld:
		return gone
	case w.request.Protocol == refserver.HTTP && !w.isPolled(begin):
		return unproven
	}
	return alive
}

// isPolled reports whether the polls for an item went on at a time.
func (w *wish) isPolled(at time.Duration) bool {
	if w.item.Kind == trace.Subscription {
		return w.last.At > at-pollInterval
	}
	return w.last.At >= at || isOpenPoll(w.last)
}

func isOpenPoll(e *trace.Event) bool {
	return e.Protocol == refserver.HTTP && !e.Answered && !e.Abandoned
}

// isGivenUp reports whether the application can have ended a subscription or a listener on purpose, without a request that says so.
func (w *wish) isGivenUp(t *trace.Trace, held []*trace.Holding) bool {
	if w.item.Kind == trace.Instance || w.request.IsRejected() {
		return false
	}

	// Over HTTP, a client removes a listener by leaving it out of its further polls.
	if w.request.Protocol == refserver.HTTP {
		return slices.ContainsFunc(held, func(h *trace.Holding) bool {
			return h.Item.Kind == w.item.Kind && h.Item != w.item && h.Last.At > w.last.At && (isOpenPoll(h.Last) || h.Last.At > t.End-pollInterval)
		})
	}

	// A read of a service subscribes to it. So a client that has made a look-up at the start may be closed, if another one goes on.
	return w.item.Kind == trace.Subscription && slices.ContainsFunc(held, func(h *trace.Holding) bool { return h.Item.Kind != trace.Listener })
}

// onServers looks an instance up. One server is enough, because the others learn of an instance later.
func (r *run) onServers(w *wish) condition {
	found := gone
	for _, server := range r.servers {
		for _, i := range server.Instances(serviceKey(w.item)) {
			address := adapter.Instance{IP: i.IP, Port: i.Port}.Address()
			switch {
			case address != w.item.Detail:
			case !i.Healthy && w.needsBeats() && (w.instance == nil || w.instance.Healthy):
				return unhealthy
			default:
				found = alive
			}
		}
	}
	return found
}

// isWrittenOff reports whether an item was lost or given up before the faults.
func isWrittenOff(t *trace.Trace, item trace.Item) bool {
	return t.Mark(lostMark+item.String()) != nil || t.Mark(givenUpMark+item.String()) != nil
}

// loss is a wish that the servers did not hold, with the failure that says so.
type loss struct {
	*wish
	failure trace.Result
}

// lossesIn returns what was lost before the faults.
func lossesIn(t *trace.Trace) (losses []loss) {
	for _, mark := range t.Marks {
		if !strings.HasPrefix(mark.Name, lostMark) {
			continue
		}

		before := upTo(t, mark.At)
		w := trace.First(wishesIn(before), func(w *wish) bool { return lostMark+w.item.String() == mark.Name })
		if w == nil { // the application has withdrawn it in the same moment
			continue
		}

		cause, event := w.cause(before)
		failure := trace.Fail(trace.Missing, "%s is %s: %s", w.item, mark.Value, cause)
		losses = append(losses, loss{w, failure.With(w.request, event)})
	}

	slices.SortFunc(losses, func(a, b loss) int { return strings.Compare(a.item.String(), b.item.String()) })
	return losses
}

func keepsItems(t *trace.Trace) trace.Result {
	if losses := lossesIn(t); len(losses) > 0 {
		return losses[0].failure
	}

	compared := t.Mark(comparedMark)
	switch {
	case t.Mark(silentMark) != nil:
		return notExercised("the application has sent no request")
	case compared == nil && t.Mark(endedMark) != nil:
		return notExercised("the application had ended")
	case compared == nil:
		return inconclusive(tooShort, "the run ended before the comparison%s", budgetAdvice(t))
	}

	wishes := wishesIn(upTo(t, compared.At))
	if len(wishes) == 0 {
		return notExercised("the application has asked the servers to keep nothing")
	}
	return trace.Pass("before the faults, the servers had all that the application had asked for: %s", count(len(wishes), "item"))
}

// byTheirEffect judges heartbeats also by what they achieve. A server can accept heartbeats that renew nothing, and an application can
// keep its instance alive by registering it again and again.
func byTheirEffect(t *trace.Trace, result trace.Result) trace.Result {
	for _, l := range lossesIn(t) {
		if l.needsBeats() && l.request.OK() {
			return l.failure
		}
	}

	beating := trace.Filter(wishesIn(upTo(t, viewOf(t, startStep).End)), (*wish).needsBeats)
	usesBeats := func(w *wish) bool {
		return w.request.At-w.since < pollingSpan || len(t.Requests(0, trace.Beat, w.item)) > 0
	}
	if result.Failed() && len(beating) > 0 && !slices.ContainsFunc(beating, usesBeats) {
		return notExercised("the application repeats its registrations in place of heartbeats")
	}
	return result
}

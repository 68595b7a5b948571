package suite

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/reports"
)

// recoveryTime is the longest limit for a recovery in the catalogue.
const recoveryTime = time.Minute

// awaitRecovery waits until the checks pass, and still do a moment later: a client that connects twice can lose again what it has
// restored.
func awaitRecovery(e *harness.Env, limit time.Duration, checks ...Verify) bool {
	end := e.Now() + limit
	if !e.AwaitPass(limit, checks...) {
		return false
	}
	e.Sleep(settlingTime)
	return e.AwaitPass(end-e.Now(), checks...)
}

// awaitVerdict waits until a check passes or turns out not to apply.
func awaitVerdict(e *harness.Env, limit time.Duration, check Verify) {
	e.Await(limit, func(t *trace.Trace) bool { return check(t).Code != trace.Unexercised })
}

// replacement returns the connection that has taken the place of one that a fault has hit, or nil.
func replacement(t *trace.Trace, f *trace.Fault, old *trace.Connection) *trace.Connection {
	return trace.First(t.Connections(), func(c *trace.Connection) bool {
		return c.Module == old.Module && c.SetUp.At >= f.At && c.IsOpenAt(t.ObservedUntil(f))
	})
}

// clientOf names the client of a connection: "the naming client".
func clientOf(c *trace.Connection) string {
	if c.Module == string(adapter.Naming) || c.Module == string(adapter.Config) {
		return "the " + c.Module + " client"
	}
	return "the client"
}

// reconnects returns a check that the client replaces each gRPC connection that a fault has hit.
func reconnects(kind trace.FaultKind) Verify {
	return afterEach(kind, func(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
		var slowest time.Duration
		for _, old := range t.Hit(f) {
			next := replacement(t, f, old)
			switch {
			case next == nil:
				results = append(results, t.AfterFault(f).Missed(clientOf(old)+" had not reconnected").With(f, lastTry(t, f, old)))
			case next.SetUp.At >= slowest:
				slowest = next.SetUp.At
				results = append(results, t.AfterFault(f).Met(slowest, clientOf(old)+" reconnected").With(f, next.SetUp))
			}
		}
		return results
	})
}

// lastTry returns what the client did last after a fault: a request on the old connection, or an attempt to connect.
func lastTry(t *trace.Trace, f *trace.Fault, old *trace.Connection) *trace.Event {
	return trace.Last(trace.Filter(t.Following(f), func(e *trace.Event) bool { return old.Owns(e) || e.IsRefused() }))
}

// restores returns a check that the client gets back the items that a fault has taken, of some kinds or of all.
func restores(kind trace.FaultKind, items ...trace.ItemKind) Verify {
	return afterEach(kind, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		return restoration(t, f, t.Lost(f, items...))
	})
}

// restoration has the result for the item that came back last at its end.
func restoration(t *trace.Trace, f *trace.Fault, lost []*trace.Holding) (results []trace.Result) {
	regained := t.Regained(f)
	var slowest time.Duration
	for _, before := range lost {
		after := trace.First(regained, func(h *trace.Holding) bool { return h.Item == before.Item })
		if after == nil {
			attempt := trace.Last(trace.Filter(t.Following(f), func(e *trace.Event) bool { return e.IsAbout(before.Item) }))
			missed := t.AfterFault(f).Missed(fmt.Sprintf("%s was still lost", before.Item))
			missed.Reason += whyInVain(t, f, before)
			results = append(results, missed.With(before.Last, f, attempt))
			continue
		}
		if difference := differenceOf(before.Instance, after.Instance); difference != "" {
			changed := trace.Fail(trace.Wrong, "%s came back with %s", before.Item, difference)
			results = append(results, changed.With(before.First, f, after.Last))
		}
		if after.First.At >= slowest {
			slowest = after.First.At
			results = append(results, t.AfterFault(f).Met(slowest, fmt.Sprintf("%s was back", before.Item)).With(f, after.First))
		}
	}
	return results
}

// whyInVain returns the end of a sentence about an instance whose new registration is another than the old one, otherwise "".
func whyInVain(t *trace.Trace, f *trace.Fault, lost *trace.Holding) string {
	held := t.Held(f.At)
	for _, e := range t.Following(f) {
		for _, a := range e.Actions {
			if lost.Item.Kind != trace.Instance || a.Item.Kind != trace.Instance || a.Verb != trace.Add {
				continue
			}

			isNew := trace.Find(held, a.Item) == nil
			switch {
			case a.Item == lost.Item && !a.Instance.Ephemeral:
				return "; it was registered again as persistent, with ephemeral = false"
			case isNew && (a.Item.Detail == lost.Item.Detail || a.Item.Whole() == lost.Item.Whole()):
				return "; a new registration has " + a.Item.InPlaceOf(lost.Item)
			}
		}
	}
	return ""
}

// differenceOf returns the first property in which an instance differs from the expected one, "" if there is none or either is not
// known. A heartbeat does not say that its instance is disabled or unhealthy.
func differenceOf(expected, found *adapter.Instance) string {
	if expected == nil || found == nil {
		return ""
	}

	for _, d := range trace.Differences(*expected, *found) {
		if d.Property.IsMetadata || d.Expected != "false" {
			return d.String()
		}
	}
	return ""
}

// relistens returns a check that the client restores its listeners, and reads the configurations that were published during the fault.
func relistens(kind trace.FaultKind) Verify {
	return afterEach(kind, func(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
		lost := t.Lost(f, trace.Listener)
		for _, item := range f.Changed {
			if trace.Find(lost, item) == nil {
				continue
			}
			read := trace.First(t.Following(f), func(e *trace.Event) bool { return e.OK() && e.Does(trace.Read, item) })
			if read == nil {
				listen := trace.Last(t.Requests(f.At, trace.Add, item))
				results = append(results, t.AfterFault(f).Missed("the client had not read the change of "+item.Subject()).With(f, listen))
			} else {
				results = append(results, t.AfterFault(f).Met(read.At, "the client read the change of "+item.Subject()).With(f, read))
			}
		}
		// A lost listener comes first, as the cause of a missing read.
		restored := restoration(t, f, lost)
		return slices.Concat(restored, slices.DeleteFunc(results, trace.Result.Passed))
	})
}

// comesBack returns a check that the client reconnects after a fault or, over HTTP, that a request is accepted again. It looks at the
// clients that had some kinds of items, or at all.
func comesBack(kind trace.FaultKind, items ...trace.ItemKind) Verify {
	return afterEach(kind, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		lost := t.Lost(f, items...)
		if len(lost) == 0 {
			return nil
		}
		isWanted := func(e *trace.Event) bool { return e.Server != f.Server }
		var firsts []*trace.Event
		for _, h := range t.Regained(f) {
			if isWanted(h.Last) && (len(items) == 0 || slices.Contains(items, h.Item.Kind)) {
				firsts = append(firsts, h.First)
			}
		}
		for _, old := range t.Hit(f) {
			isOwner := slices.ContainsFunc(lost, func(h *trace.Holding) bool { return old.Owns(h.Last) })
			if next := replacement(t, f, old); isOwner && next != nil && isWanted(next.SetUp) {
				firsts = append(firsts, next.SetUp)
			}
		}
		if len(firsts) == 0 {
			missed := t.AfterFault(f).Missed("the client had not come to a working server")
			if kind == trace.Stop && usedOneServer(t, lost[0]) {
				missed.Reason += "; it has only ever used " + f.Server + ", so it may know no other address"
			}
			return []trace.Result{missed.With(f, trace.Last(t.Following(f)))}
		}
		first := slices.MinFunc(firsts, func(a, b *trace.Event) int { return cmp.Compare(a.At, b.At) })
		return []trace.Result{t.AfterFault(f).Met(first.At, "the client came to a working server").With(f, first)}
	})
}

// usedOneServer reports whether all requests for an item went to the same server.
func usedOneServer(t *trace.Trace, h *trace.Holding) bool {
	return !slices.ContainsFunc(t.Wire, func(e *trace.Event) bool { return e.IsAbout(h.Item) && e.Server != h.Last.Server })
}

// replacesOnce returns a check that the client opens no more connections than a fault has hit, and closes those.
func replacesOnce(kind trace.FaultKind) Verify {
	return afterEach(kind, func(t *trace.Trace, f *trace.Fault) (results []trace.Result) {
		hit := t.Hit(f)
		for _, old := range hit {
			isAlike := func(c *trace.Connection) bool { return c.Module == old.Module }
			opened := trace.Filter(t.Connections(), func(c *trace.Connection) bool {
				return isAlike(c) && c.SetUp.At >= f.At && c.SetUp.At <= t.ObservedUntil(f)
			})
			needed := len(trace.Filter(hit, isAlike))
			switch {
			case len(opened) == 0:
				results = append(results, trace.NotApplicable("%s has not reconnected", clientOf(old)))
			case len(opened) > needed:
				result := trace.Fail(trace.TooOften, "%s set up %d connections in place of %d", clientOf(old), len(opened), needed)
				results = append(results, result.With(f, opened[0].SetUp, trace.Last(opened).SetUp))
			default:
				results = append(results, closedAfter(t, old, opened[0]).With(f, opened[0].SetUp))
			}
		}
		return results
	})
}

func closedAfter(t *trace.Trace, old, next *trace.Connection) trace.Result {
	deadline := t.After(next.SetUp.At, "the set-up of the new one")
	if old.Closed == nil {
		return deadline.Missed("the old connection of " + clientOf(old) + " was still open")
	}
	return deadline.Met(old.Closed.At, "the old connection was closed")
}

// pausesBetweenAttempts checks the rate of the connections that the servers have refused during an outage.
func pausesBetweenAttempts(t *trace.Trace) trace.Result {
	const mostPerSecond = 5
	return afterEach(trace.Outage, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		attempts := trace.Filter(t.Between(f.At, f.Until()), (*trace.Event).IsRefused)
		if len(attempts) == 0 {
			return []trace.Result{trace.NotApplicable("the client made no attempt to connect")}
		}
		// The recording of a busy loop can end early.
		length := max(f.Lasts, 10*time.Second)
		found := fmt.Sprintf("%d attempts to connect in %s", len(attempts), reports.Duration(f.Lasts))
		if len(attempts) > trace.AllRefusals {
			found = "at least " + found
		}
		if float64(len(attempts)) > mostPerSecond*float64(max(2, len(t.Hit(f))))*length.Seconds() {
			return []trace.Result{trace.Fail(trace.TooOften, "%s", found).With(f, attempts[0], attempts[1], trace.Last(attempts))}
		}
		return []trace.Result{trace.Pass("%s", found)}
	})(t)
}

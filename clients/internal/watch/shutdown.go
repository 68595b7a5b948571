package watch

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// shutDown ends the application while the servers still record, to see whether it deregisters.
func (r *run) shutDown() {
	r.Sleep(time.Millisecond)
	if r.hasEnded() {
		r.note(endedMark, r.app.Exit().Status)
	} else {
		r.notePorts()
		r.noteListing(beforeShutdown)
		r.stop()
		r.noteLastListing()
	}
	r.note(outputMark, r.app.Exit().Output)
}

func (r *run) stop() {
	r.Progress("Stopping the application.")
	r.note(shutdownMark, "")
	if r.app.StopKills {
		r.note(killedMark, "")
	}

	r.Sleep(time.Millisecond) // in virtual time, the shutdown would otherwise seem to precede its mark
	r.app.Stop()
}

// noteLastListing gives the servers the time to tell each other of a deregistration, and of a last heartbeat that undoes it.
func (r *run) noteLastListing() {
	const syncTime, longestSyncTime = time.Second, 5 * time.Second

	if r.Holds(func(t *trace.Trace) bool { return lastDeregistration(t) != nil }) {
		r.Sleep(syncTime)
		r.Await(longestSyncTime, func(t *trace.Trace) bool { return len(r.listing(t)) == 0 })
	}
	r.noteListing(afterShutdown)
}

// lastDeregistration returns the last deregistration after SIGTERM, or nil.
func lastDeregistration(t *trace.Trace) *trace.Event {
	return trace.Last(trace.Filter(t.Between(t.Mark(shutdownMark).At, t.End), isDeregistration))
}

func isDeregistration(e *trace.Event) bool {
	return len(e.Actions) > 0 && e.Actions[0].Verb == trace.Withdraw && e.Actions[0].Item.Kind == trace.Instance
}

// departure is what has become of the instances of an application after SIGTERM.
type departure struct {
	// instances are those that the application had at the signal. Left are the instances that stay, and lost the instances that the
	// servers no longer list although no deregistration has named them.
	instances, left, lost []*wish
	// after is the listing after its end.
	after listing
}

func departureIn(t *trace.Trace) (d departure) {
	signal := t.Mark(shutdownMark)
	if signal == nil {
		return d
	}

	running := upTo(t, signal.At)
	held := holdings(running, trace.Instance)
	before, _ := listingAt(t, beforeShutdown)
	after, hasListing := listingAt(t, afterShutdown)
	d.after = after

	for _, w := range keptInstances(running) {
		if !before.has(w.item) && trace.Find(held, w.item) == nil {
			continue
		}
		d.instances = append(d.instances, w)

		// The end of a connection removes its instances too, and the logs of 0.5.0 have no listings.
		isLeft := after.has(w.item)
		if w.endsWithConnection() || hasListing == nil {
			isLeft = !isDeregistered(t, w)
		}

		switch {
		case isLeft:
			d.left = append(d.left, w)
		case !hasDeregistration(t, w):
			d.lost = append(d.lost, w)
		}
	}
	return d
}

// hasDeregistration reports whether the servers have accepted a deregistration of an instance after SIGTERM. Over gRPC, a deregistration
// of any instance of the service counts, as does a batch that leaves the instance out.
func hasDeregistration(t *trace.Trace, w *wish) bool {
	return slices.ContainsFunc(t.Between(t.Mark(shutdownMark).At, t.End), func(e *trace.Event) bool {
		isOfInstance := e.IsAbout(w.item) || (w.endsWithConnection() && e.IsAbout(w.item.Whole()))
		return e.IsServed() && ((isDeregistration(e) && isOfInstance) || w.isDroppedBy(e))
	})
}

// isDeregistered reports whether the last request that has had an effect on an instance has removed it.
func isDeregistered(t *trace.Trace, w *wish) bool {
	isAboutIt := func(e *trace.Event) bool { return e.IsAbout(w.item) }
	if w.endsWithConnection() { // each request replaces or removes all that the connection has in the service
		isAboutIt = func(e *trace.Event) bool { return e.Connection == w.request.Connection && e.IsAbout(w.item.Whole()) }
	}

	last := trace.Last(trace.Filter(t.Wire, func(e *trace.Event) bool { return isAboutIt(e) && e.IsServed() }))
	return last != nil && (isDeregistration(last) || !last.IsAbout(w.item))
}

// shutdown says what has become of the instances of the application after SIGTERM, "" if it had none.
func shutdown(t *trace.Trace) string {
	d := departureIn(t)
	switch {
	case len(d.instances) == 0:
		return ""
	case t.Mark(killedMark) != nil:
		return "Its shutdown was not tested: this system has no SIGTERM, so the application was killed."
	case len(d.left)+len(d.lost) == 0:
		return "At its shutdown, it deregisters its instances."
	case len(d.left) == 0:
		return fmt.Sprintf("At its shutdown, it does not deregister %s, which the servers no longer list anyway.", d.lost[0].item)
	case lastDeregistration(t) != nil:
		return "At its shutdown, it deregisters, but " + d.failure(t).Reason + "."
	}

	const doesNot = "At its shutdown, it does not deregister. "
	w := d.left[0]
	instances := d.after.of(w.item)
	switch {
	case len(instances) > 0 && len(flawsOf(instances[0])) > 0:
		return fmt.Sprintf("%sConsumers do not call %s: %s.", doesNot, w.item, strings.Join(flawsOf(instances[0]), ", and "))
	case w.isPersistent():
		return fmt.Sprintf("%sThe servers keep %s, which is persistent, until it is deregistered.", doesNot, w.item)
	case w.needsBeats():
		return doesNot + "Other services keep calling it until its instances expire, by default after 15 s."
	}
	return doesNot + "Its instances go only when its process has ended."
}

func deregisters(t *trace.Trace) trace.Result {
	d := departureIn(t)
	switch {
	case len(d.instances) == 0 || lastDeregistration(t) == nil:
		return notExercised("the application has sent no deregistration at its shutdown")
	case len(d.left) > 0:
		return d.failure(t)
	case len(d.lost) == len(d.instances):
		return notExercised("the servers had lost its instances, and no deregistration has named one of them")
	}
	return trace.Pass("its deregistrations removed %s", count(len(d.instances)-len(d.lost), "instance"))
}

// failure says why an instance has stayed although the application has sent a deregistration.
func (d departure) failure(t *trace.Trace) trace.Result {
	w := d.left[0]
	sent := trace.Filter(t.Between(t.Mark(shutdownMark).At, t.End), isDeregistration)

	// The request for this instance is the one with its names or, failing that, with its address.
	request := trace.Last(sent)
	if at := slices.IndexFunc(sent, func(e *trace.Event) bool { return e.IsAbout(w.item) }); at >= 0 {
		request = sent[at]
	} else if at := slices.IndexFunc(sent, func(e *trace.Event) bool { return e.Actions[0].Item.Detail == w.item.Detail }); at >= 0 {
		request = sent[at]
	}

	return trace.Fail(trace.Wrong, "%s stays: %s", w.item, d.whyInVain(t, w, request)).With(w.request, request, t.Mark(listedMark+afterShutdown))
}

func (d departure) whyInVain(t *trace.Trace, w *wish, request *trace.Event) string {
	a := request.Actions[0]
	if request.IsRejected() {
		return "the server rejected the deregistration: " + a.Reason
	}
	if other := a.Item.InPlaceOf(w.item); other != "" {
		return "the deregistration names " + other
	}

	later := trace.First(t.Wire[slices.Index(t.Wire, request)+1:], func(e *trace.Event) bool {
		return e.IsServed() && (e.Does(trace.Add, w.item) || e.Does(trace.Beat, w.item))
	})
	mismatch := mismatchOf(a.Instance, d.after.of(w.item))
	switch {
	case mismatch != "":
		return "the deregistration has " + mismatch
	case later != nil:
		return "a heartbeat or a registration came after the deregistration"
	case w.endsWithConnection() && (request.Protocol != refserver.GRPC || request.Connection != w.request.Connection):
		return "the deregistration came from another client than the registration"
	}
	return "the deregistration has had no effect"
}

// mismatchOf compares the properties by which servers find the instance of a deregistration.
func mismatchOf(named *adapter.Instance, listed []adapter.Instance) string {
	if named == nil || len(listed) == 0 {
		return ""
	}

	for _, d := range trace.Differences(listed[0], *named) {
		if d.Property == trace.Cluster || d.Property == trace.Ephemeral {
			return d.String()
		}
	}
	return ""
}

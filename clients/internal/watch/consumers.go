package watch

import (
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// This file judges an application by what its consumers get.

// flawsOf says why consumers do not call an instance. The servers of a watch run no health checks, which decide about the health of
// a persistent instance.
func flawsOf(i adapter.Instance) (flaws []string) {
	if !i.Enabled {
		flaws = append(flaws, "it is disabled")
	}
	if i.Weight <= 0 {
		flaws = append(flaws, "it has the weight 0")
	}
	if !i.Healthy && i.Ephemeral {
		flaws = append(flaws, "it is unhealthy")
	}
	if ip, err := netip.ParseAddr(i.IP); i.IP == "" || (err == nil && ip.IsUnspecified()) {
		flaws = append(flaws, "its address names no host")
	}
	return flaws
}

// uncallable returns a sentence for each instance that consumers could not call at any time. An application may hold an instance
// back while it warms up.
func uncallable(t *trace.Trace) (sentences []string) {
	last := t.Mark(listedMark + beforeShutdown)
	if last == nil {
		last = t.Mark(listedMark + atStart)
	}
	if last == nil {
		return nil
	}

	all := whileRunning(t)
	for _, w := range keptInstances(upTo(t, last.At)) {
		instances := all.of(w.item)
		isCallable := slices.ContainsFunc(instances, func(i adapter.Instance) bool { return len(flawsOf(i)) == 0 })

		switch {
		case isCallable:
		case len(instances) > 0:
			sentences = append(sentences, fmt.Sprintf("%s: %s", w.item, strings.Join(flawsOf(instances[0]), ", and ")))
		case w.request.IsServed() && w.since+listingTime <= last.At:
			sentences = append(sentences, fmt.Sprintf("%s: the servers have accepted it, but do not list it", w.item))
		}
	}
	return sentences
}

func isCallable(t *trace.Trace) trace.Result {
	_, start := listingAt(t, atStart)
	if sentences := uncallable(t); len(sentences) > 0 {
		return trace.Fail(trace.Wrong, "no consumer can call %s", sentences[0]).With(start)
	}

	if !slices.ContainsFunc(whileRunning(t), func(l listed) bool { return len(flawsOf(l.Instance)) == 0 }) {
		return notExercised("the servers have listed no instance that the application keeps")
	}
	return trace.Pass("consumers could call each instance that the servers listed")
}

// changeIn compares the listings before and after the fault of a step.
func changeIn(t *trace.Trace, s *step) trace.Result {
	return changeBetween(t, beforeStep(s), afterStep(s))
}

func changeBetween(t *trace.Trace, earlier, later string) trace.Result {
	l, mark := listingAt(t, later)
	if mark == nil {
		return inconclusive(tooShort, "the run ended before its instances were listed again")
	}
	return changeSince(upTo(t, mark.At), earlier, l).With(mark)
}

// changeSince compares a listing with that of an earlier moment, for the instances that the application still wants.
func changeSince(t *trace.Trace, moment string, now listing) trace.Result {
	before, mark := listingAt(t, moment)

	for _, w := range keptInstances(t) {
		var cause string
		if w.request.IsRejected() && !w.request.Injected {
			cause = "; the server rejected its last registration: " + w.request.Refusal()
		}

		old := before.of(w.item)
		switch {
		case len(old) == 0:
		case !now.has(w.item):
			return trace.Fail(trace.Missing, "the servers no longer listed %s%s", w.item, cause).With(mark, w.last)
		default:
			isOwnChange := ownChanges(t.Between(0, mark.At), w.item)
			if differences := differencesOf(old, now.of(w.item), isOwnChange); differences != "" {
				return trace.Fail(trace.Wrong, "%s came back with %s%s", w.item, differences, cause).With(mark, w.last)
			}
		}
	}
	return trace.Pass("the instances were listed as before")
}

// differencesOf compares the instances at one address, each with the instance of its cluster if there is one.
func differencesOf(before, now []adapter.Instance, isOwnChange func(trace.Difference) bool) string {
	for _, found := range now {
		at := slices.IndexFunc(before, func(i adapter.Instance) bool { return i.Cluster == found.Cluster })

		var words []string
		for _, d := range trace.Differences(before[max(at, 0)], found) {
			if !isOwnChange(d) {
				words = append(words, d.String())
			}
		}
		if len(words) > 0 {
			return strings.Join(words, ", and ")
		}
	}
	return ""
}

// Frameworks put the time of a registration and the revision of their interfaces into the metadata.
var (
	changingKey = regexp.MustCompile(`(?i)time(stamp)?$|revision`)
	timestamp   = regexp.MustCompile(`^(1\d{9}(\d{3})*(\.\d+)?$|\d{4}-\d\d-\d\d[T ]\d\d:)`)
)

// ownChanges returns a function that tells the changes which an application makes anyway from the effects of a fault. The events are
// those before the fault.
func ownChanges(events []*trace.Event, item trace.Item) func(trace.Difference) bool {
	return func(d trace.Difference) bool {
		switch {
		case d.Property == trace.Healthy: // the next heartbeat would have made it healthy
			return d.Found == "true"
		case !d.Property.IsMetadata: // one change can be a part of the start, but a weight that keeps rising is a warm-up
			return countValues(events, item, d.Property) > 2
		case d.Found == "":
			return false
		}

		areTimestamps := timestamp.MatchString(d.Expected) && timestamp.MatchString(d.Found)
		return areTimestamps || changingKey.MatchString(d.Property.Name) || countValues(events, item, d.Property) > 1
	}
}

// countValues counts the values that an application has given a property of an instance.
func countValues(events []*trace.Event, item trace.Item, p trace.Property) int {
	values := map[string]bool{}
	for _, e := range events {
		for _, a := range e.Actions {
			if a.Item == item && (a.Verb == trace.Add || a.Verb == trace.Update) && p.In(*a.Instance) != "" {
				values[p.In(*a.Instance)] = true
			}
		}
	}
	return len(values)
}

// byTheListings lets the state of the servers overrule what the traffic says about the instances in a step.
func byTheListings(t *trace.Trace, s *step, result trace.Result) trace.Result {
	if before, _ := listingAt(t, beforeStep(s)); len(before) == 0 {
		return result
	}

	// Other checks explain why an instance is missing whose requests have not come back.
	if change := changeIn(t, s); change.Code == trace.Wrong || (result.Passed() && !change.Passed()) {
		return change
	}
	return result
}

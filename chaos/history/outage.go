package history

import (
	"slices"
	"time"
)

// Outage is the time in which a client that fails over was not served, because its request had failed at every node.
type Outage struct {
	// Total is the sum of all such periods, and Longest the longest one.
	Total, Longest time.Duration
	// Lasting is true if the last period had not ended with the history.
	Lasting bool
	// Resolution is the usual time between two requests to a node. It is 0 if there were too few to say anything.
	Resolution time.Duration
}

// OutageOf measures the outage in the chosen operations, which are in the order of time. A period begins when each node has failed
// since the last success, and ends with the next success. Of several subjects, only the one with the most successes is measured,
// because errors that concern a single subject are no outage.
func OutageOf(operations []Entry, chosen func(Entry) bool) Outage {
	return OutageBeginning(operations, chosen, func(time.Duration) bool { return true })
}

// OutageBeginning is OutageOf for only the periods that begin at some times. counts gets the time at which the last node failed.
func OutageBeginning(operations []Entry, chosen func(Entry) bool, counts func(time.Duration) bool) Outage {
	operations = ofBestSubject(operations, chosen)
	nodes := map[int]bool{}
	for _, e := range operations {
		nodes[e.Node] = true
	}
	o := Outage{Resolution: shortestPeriod(operations)}
	var since Entry // the failure that has begun the period
	failed := map[int]bool{}
	isOutage := func() bool { return len(failed) == len(nodes) && counts(since.End) }
	endPeriod := func(at time.Duration) {
		if isOutage() {
			o.Total += at - since.Start
			o.Longest = max(o.Longest, at-since.Start)
		}
		clear(failed)
	}
	for _, e := range operations {
		if e.Outcome == OK {
			endPeriod(e.Start)
			continue
		}
		if !failed[e.Node] {
			since = e
		}
		failed[e.Node] = true
	}
	if len(operations) > 0 {
		o.Lasting = isOutage()
		endPeriod(operations[len(operations)-1].End)
	}
	return o
}

func ofBestSubject(operations []Entry, chosen func(Entry) bool) []Entry {
	successes := map[string]int{}
	best := ""
	for _, e := range operations {
		if !chosen(e) {
			continue
		}
		if e.Outcome == OK {
			successes[e.Name]++
		}
		if best == "" || successes[e.Name] > successes[best] {
			best = e.Name
		}
	}
	return slices.DeleteFunc(slices.Clone(operations), func(e Entry) bool { return e.Name != best || !chosen(e) })
}

// shortestPeriod returns the median time between two operations of the actor that is most often active. It passes over
// the actors that work for less than half of the time, such as the fast writers before a fault: they cannot have seen most outages.
func shortestPeriod(operations []Entry) (shortest time.Duration) {
	lengthOf := func(list []Entry) time.Duration { return list[len(list)-1].Start - list[0].Start }

	for _, list := range bySeries(operations) {
		var gaps []time.Duration
		for i := 1; i < len(list); i++ {
			gaps = append(gaps, list[i].Start-list[i-1].Start)
		}
		if len(gaps) == 0 || lengthOf(list) < lengthOf(operations)/2 {
			continue
		}
		slices.Sort(gaps)
		if median := gaps[len(gaps)/2]; shortest == 0 || median < shortest {
			shortest = median
		}
	}
	return shortest
}

package history

import (
	"cmp"
	"time"
)

// Symptom is what is wrong with an operation. It is also the reason code of the checks that fail for it.
type Symptom string

const (
	Missing     Symptom = "missing"     // a key that the reader had is gone
	NotHealthy  Symptom = "unhealthy"   // a live instance is listed as unhealthy
	Stale       Symptom = "stale"       // a write has not reached the reader
	NotRemoved  Symptom = "not-removed" // a key is there after its removal
	Changed     Symptom = "changed"     // a key has a value that nobody has written
	Unavailable Symptom = "unavailable" // the operation failed
	Closed      Symptom = "closed"      // the operation was refused
)

// Anomaly is a period in which all operations of one actor on one key had the same symptom.
type Anomaly struct {
	Symptom Symptom
	// Key is empty if the operations failed.
	Key        string
	Operations []Wrong
	// Lasting reports that the symptom was still there in the last operation.
	Lasting bool
	// Until is when the next operation without the symptom began, or when the last one ended.
	Until time.Duration

	// unanswered are the periods before Until in which the node gave no answer, and so showed neither right nor wrong data.
	unanswered []Period
}

// Period is a part of a history.
type Period struct{ From, To time.Duration }

// Wrong is an operation with a symptom.
type Wrong struct {
	Entry
	// Since is the time from which a server without any delay would have answered otherwise.
	Since time.Duration
	// Write is the one that the read should have shown, or nil.
	Write *Entry
}

// First returns the first operation with the symptom.
func (a Anomaly) First() Wrong { return a.Operations[0] }

// Seen returns the periods in which the symptom was seen. A period ends when the node stops answering.
func (a Anomaly) Seen() (seen []Period) {
	from := a.First().Start
	for _, gap := range a.unanswered {
		seen = append(seen, Period{From: from, To: gap.From})
		from = gap.To
	}

	if from < a.Until || len(seen) == 0 {
		seen = append(seen, Period{From: from, To: a.Until})
	}
	return seen
}

// Length returns how long the symptom was seen.
func (a Anomaly) Length() (length time.Duration) {
	for _, p := range a.Seen() {
		length += p.To - p.From
	}
	return length
}

// usualDelay is how long a change takes to reach all nodes of a healthy cluster: at most 2.3 s were measured.
const usualDelay = 3 * time.Second

// version is a value of a key, with the time in which reads may show it.
type version struct {
	from, until time.Duration
	// replacedBy is the write that ends the version. It is nil if until is Never.
	replacedBy *Entry
}

// versions are those of one key, by value.
type versions map[string][]version

// versionsOf returns the versions that the writes of a key make.
func versionsOf(writes []Entry) versions {
	const beforeHistory = -1 // at first, each key is absent
	all := versions{Absent: {newVersion(Absent, beforeHistory, beforeHistory, writes)}}
	for _, w := range writes {
		all[w.Value] = append(all[w.Value], newVersion(w.Value, w.Start, w.Done, writes))
	}
	return all
}

// newVersion returns the version of a write that began at start and had taken effect by done. It lasts until the first write of
// another value has taken effect that is certainly later. Writes that overlap can take effect in either order.
func newVersion(value string, start, done time.Duration, writes []Entry) version {
	v := version{from: start, until: Never}
	for i, next := range writes {
		replaces := next.Value != value && next.Start > done
		effectiveAt := next.Done + next.Delay
		if replaces && effectiveAt < v.until {
			v.until = effectiveAt
			v.replacedBy = &writes[i]
		}
	}
	return v
}

// latest returns the version with the value that lasts longest, of those that were written before t.
func (all versions) latest(value string, t time.Duration) (latest version, found bool) {
	for _, v := range all[value] {
		if v.from <= t && (!found || v.until > latest.until) {
			latest = v
			found = true
		}
	}
	return latest, found
}

// examine returns the symptom of a read that shows a value for a key, or "" if the read is right. seenBefore is whether the
// reader has had the key before.
func (all versions) examine(r Entry, value string, seenBefore bool) (Symptom, Wrong) {
	shown, wasWritten := all.shownAs(value, r.End)
	if !wasWritten {
		return Changed, Wrong{Entry: r, Since: r.Start}
	}
	outdatedSince := shown.until + r.Delay
	if r.Start <= outdatedSince+usualDelay {
		return "", Wrong{Entry: r}
	}
	wrong := Wrong{Entry: r, Since: outdatedSince, Write: shown.replacedBy}
	switch {
	case shown.replacedBy.Value == Absent:
		return NotRemoved, wrong
	case value == Unhealthy:
		return NotHealthy, wrong
	case value == Absent && seenBefore:
		return Missing, wrong
	default:
		return Stale, wrong
	}
}

// shownAs returns the version that best explains a value that was read at t.
func (all versions) shownAs(value string, t time.Duration) (v version, wasWritten bool) {
	if value != Unhealthy {
		return all.latest(value, t)
	}
	// An unhealthy instance is as useless to consumers as an absent one, and is allowed at the same times.
	v, wasWritten = all.latest(Absent, t)
	if v.until == Never {
		// The instance was removed for good. Then it must not stay in the list, not even as unhealthy.
		v = all.lastPresent(t)
	}
	return v, wasWritten
}

// lastPresent is latest for any value but Absent.
func (all versions) lastPresent(t time.Duration) (last version) {
	for value := range all {
		if value == Absent {
			continue
		}
		if v, _ := all.latest(value, t); v.until > last.until {
			last = v
		}
	}
	return cmp.Or(last, version{until: Never})
}

// keys returns the versions of all keys that were written or read, by subject and key.
func (h *History) keys() map[string]map[string]versions {
	type name struct{ subject, key string }
	writes := map[name][]Entry{}
	for _, r := range h.Reads {
		for key := range r.Items {
			writes[name{r.Name, key}] = nil // so that a key that nobody has written is examined too
		}
	}
	for _, w := range h.Writes {
		if w.Outcome != Refused { // a refused write has no effect, but a failed one may
			n := name{w.Name, w.Key}
			writes[n] = append(writes[n], w)
		}
	}
	keys := map[string]map[string]versions{}
	for n, list := range writes {
		if keys[n.subject] == nil {
			keys[n.subject] = map[string]versions{}
		}
		keys[n.subject][n.key] = versionsOf(list)
	}
	return keys
}

// wrongReads compares the reads with the writes.
func (h *History) wrongReads() (all []Anomaly) {
	keys := h.keys()
	for s, reads := range bySeries(h.Reads) {
		// No client writes the leaders, and a compare-and-set may lose. Both have invariants of their own.
		if kind := reads[0].Kind; kind == Leaders || kind == CompareAndSet {
			continue
		}
		for key, versions := range keys[s.subject] {
			all = append(all, wrongReadsOfKey(reads, key, versions)...)
		}
	}
	return all
}

// wrongReadsOfKey examines one key in the reads of one actor.
func wrongReadsOfKey(reads []Entry, key string, written versions) []Anomaly {
	var found periods
	seenBefore := false
	failingSince := Never
	for _, r := range reads {
		if r.Outcome != OK {
			failingSince = min(failingSince, r.Start)
			continue
		}

		if failingSince != Never {
			found.leaveOut(Period{From: failingSince, To: r.Start})
			failingSince = Never
		}

		value := r.Items[key]
		symptom, wrong := written.examine(r, value, seenBefore)
		found.add(key, symptom, wrong)
		if value != Absent {
			seenBefore = true
		}
	}
	return found
}

// failures returns the periods in which operations did not succeed. A compare-and-set is meant to fail at times.
func failures(operations []Entry) (all []Anomaly) {
	symptoms := map[Outcome]Symptom{Failed: Unavailable, Refused: Closed}
	for _, list := range bySeries(operations) {
		if list[0].Kind == CompareAndSet {
			continue
		}
		var found periods
		failingSince := Never
		for _, o := range list {
			if o.Outcome == OK {
				failingSince = Never
			} else {
				failingSince = min(failingSince, o.Start)
			}
			found.add("", symptoms[o.Outcome], Wrong{Entry: o, Since: failingSince})
		}
		all = append(all, found...)
	}
	return all
}

func bySeries(operations []Entry) map[series][]Entry {
	all := map[series][]Entry{}
	for _, o := range operations {
		all[o.series()] = append(all[o.series()], o)
	}
	return all
}

// periods joins consecutive operations with the same symptom.
type periods []Anomaly

// leaveOut takes a time without answers out of the current period, if there is one.
func (p periods) leaveOut(gap Period) {
	if n := len(p); n > 0 && p[n-1].Lasting {
		p[n-1].unanswered = append(p[n-1].unanswered, gap)
	}
}

// add continues or ends the current period, and begins a new one if needed. The symptom is "" for an operation that was right.
func (p *periods) add(key string, symptom Symptom, o Wrong) {
	if n := len(*p); n > 0 && (*p)[n-1].Lasting {
		current := &(*p)[n-1]
		if current.Symptom == symptom {
			current.Operations = append(current.Operations, o)
			current.Until = o.End
			return
		}
		current.Lasting = false
		current.Until = o.Start
	}
	if symptom != "" {
		*p = append(*p, Anomaly{Symptom: symptom, Key: key, Operations: []Wrong{o}, Lasting: true, Until: o.End})
	}
}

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
}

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

// Length returns how long the symptom was seen.
func (a Anomaly) Length() time.Duration { return a.Until - a.First().Start }

// usualDelay is how long a change takes to reach all nodes of a healthy cluster: at most 2.3 s were measured.
const usualDelay = 3 * time.Second

// version is a value of a key, with the time in which reads may show it.
type version struct {
	from, until time.Duration
	replacedBy  *Entry
}

// versions are those of one key, by value.
type versions map[string][]version

// versionsOf returns the versions that the writes of a key make. Each lasts until a write that began after it has taken effect.
func (h *History) versionsOf(writes []Entry) versions {
	all := versions{}
	add := func(value string, start, done time.Duration) {
		v := version{from: start, until: Never}
		for i, next := range writes {
			if until := next.Done + next.Delay; next.Value != value && next.Start > done && until < v.until {
				v.until = until
				v.replacedBy = &writes[i]
			}
		}
		all[value] = append(all[value], v)
	}
	add(Absent, -1, -1)
	for _, w := range writes {
		add(w.Value, w.Start, w.Done)
	}
	return all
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

// examine returns the symptom of a read of a key, or none. had is whether the reader has seen the key before.
func (all versions) examine(r Entry, value string, had bool) (Symptom, Wrong) {
	symptom := Stale
	switch {
	case value == Unhealthy: // as useless to consumers as an absent instance, and allowed at the same times
		symptom = NotHealthy
		value = Absent
	case value == Absent && had:
		symptom = Missing
	}
	v, written := all.latest(value, r.End)
	if symptom == NotHealthy && v.until == Never {
		v = all.lastPresent(r.End)
	}
	switch {
	case !written:
		return Changed, Wrong{Entry: r, Since: r.Start}
	case r.Start <= v.until+r.Delay+usualDelay:
		return "", Wrong{}
	case v.replacedBy.Value == Absent:
		symptom = NotRemoved
	}
	return symptom, Wrong{Entry: r, Since: v.until + r.Delay, Write: v.replacedBy}
}

// lastPresent is latest for any value but Absent.
func (all versions) lastPresent(t time.Duration) (last version) {
	for value := range all {
		if v, _ := all.latest(value, t); value != Absent && v.until > last.until {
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
			writes[name{r.Name, key}] = nil
		}
	}
	for _, w := range h.Writes {
		if n := (name{w.Name, w.Key}); w.Outcome != Refused {
			writes[n] = append(writes[n], w)
		}
	}
	keys := map[string]map[string]versions{}
	for n, list := range writes {
		if keys[n.subject] == nil {
			keys[n.subject] = map[string]versions{}
		}
		keys[n.subject][n.key] = h.versionsOf(list)
	}
	return keys
}

// wrongReads compares the reads with the writes.
func (h *History) wrongReads() (all []Anomaly) {
	keys := h.keys()
	for s, reads := range bySeries(h.Reads) {
		if kind := reads[0].Kind; kind == Leaders || kind == CompareAndSet {
			continue
		}
		for key, versions := range keys[s.subject] {
			var found periods
			had := false
			for _, r := range reads {
				if r.Outcome != OK {
					continue
				}
				symptom, wrong := versions.examine(r, r.Items[key], had)
				wrong.Entry = r
				found.add(key, symptom, wrong)
				had = had || r.Items[key] != Absent
			}
			all = append(all, found...)
		}
	}
	return all
}

// failures returns the periods in which operations did not succeed. A compare-and-set is meant to fail at times.
func failures(operations []Entry) (all []Anomaly) {
	symptoms := map[Outcome]Symptom{Failed: Unavailable, Refused: Closed}
	for _, list := range bySeries(operations) {
		if list[0].Kind == CompareAndSet {
			continue
		}
		var found periods
		since := Never
		for _, o := range list {
			if since = min(since, o.Start); o.Outcome == OK {
				since = Never
			}
			found.add("", symptoms[o.Outcome], Wrong{Entry: o, Since: since})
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

func (p *periods) add(key string, symptom Symptom, o Wrong) {
	if n := len(*p); n > 0 && (*p)[n-1].Lasting {
		open := &(*p)[n-1]
		if open.Symptom == symptom {
			open.Operations = append(open.Operations, o)
			open.Until = o.End
			return
		}
		open.Lasting = false
		open.Until = o.Start
	}
	if symptom != "" {
		*p = append(*p, Anomaly{Symptom: symptom, Key: key, Operations: []Wrong{o}, Lasting: true, Until: o.End})
	}
}

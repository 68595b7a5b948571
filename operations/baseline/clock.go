package baseline

import (
	"fmt"
	"maps"
	"math"
	"net/http"
	"slices"
	"sync/atomic"
	"time"
)

// clock knows how far the clock of the server is ahead of ours. Answers over gRPC have no date, so they rely on earlier answers.
type clock struct{ lead atomic.Pointer[time.Duration] }

// read returns the time of the server, or the zero time if no answer has had a date so far.
func (c *clock) read(header map[string]string) time.Time {
	if date, err := http.ParseTime(header["Date"]); err == nil {
		c.lead.Store(new(time.Until(date)))
		return date
	}

	if lead := c.lead.Load(); lead != nil {
		return time.Now().Add(*lead)
	}
	return time.Time{}
}

const (
	// offsetUnit is so coarse that the age of the data of a case does not show.
	offsetUnit = 30 * time.Minute
	// leastShift is the least error that a wrong time zone makes. The clocks of a gateway, a server and its database can differ by less.
	leastShift = time.Hour
)

// timeOfWrite matches the properties that say when an item was written.
var timeOfWrite = whole(`(?i).*(creat|modif).*`)

// noteOffset keeps how far a time of the data of the attempt is from the clock of the server.
func (m *masker) noteOffset(p property, t moment) {
	if m.serverTime.IsZero() || t.lacksZone || !m.isOfAttempt(p.parent.values) {
		return
	}

	hours := time.UnixMilli(t.at).Sub(m.serverTime).Round(offsetUnit).Hours()
	if !timeOfWrite.MatchString(p.name) { // any other time can be as old as the start of the server
		hours = max(hours, 0)
	}

	// Of the entries of a list, the farthest time counts.
	if math.Abs(hours) >= math.Abs(m.offsets[p.name]) {
		m.offsets = setIn(m.offsets, p.name, hours)
	}
}

// isOfAttempt reports whether an object describes data that the attempt has written. A served configuration comes without its name.
func (m *masker) isOfAttempt(values map[string]any) bool {
	for _, value := range values {
		if text, _ := value.(string); mentionsAttempt(text) {
			return true
		}
	}
	return values["content"] != nil && !m.reader.ShowsOthers && m.reader.Entries == OwnEntries
}

// offsetPrefix begins the path of a change of an offset.
const offsetPrefix = "offset of "

// shifts returns the times that have moved against the clock of the server.
func (f *File) shifts(old, now Answer) (all []Change) {
	for _, name := range slices.Sorted(maps.Keys(old.Offsets)) {
		was := old.Offsets[name]
		is, isKnown := now.Offsets[name]
		if !isKnown || math.Abs(is-was) < leastShift.Hours() || f.marksTime(now, name) {
			continue
		}

		all = append(all, Change{
			Kind: OfValue, Path: offsetPrefix + name, Old: describeOffset(was), New: describeOffset(is),
			Cause: "The time " + name + " is shifted", shifted: name,
		})
	}
	return all
}

func describeOffset(hours float64) string {
	return fmt.Sprintf(`"%+g h from the server's clock"`, hours)
}

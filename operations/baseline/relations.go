package baseline

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// Marks has the times and ids of an answer by their paths.
type Marks map[string]int64

// moment is a time in an answer.
type moment struct {
	// at is in milliseconds, and nanoseconds is the rest.
	at, nanoseconds int64
	// form says how the answer writes the time.
	form string
	// lacksZone is true for a local time, which is read as UTC.
	lacksZone bool
}

type namedTime struct {
	name string
	at   int64
}

// timeOf recognizes a time of this year. An older time, such as the default of a column, is an ordinary value.
func (m *masker) timeOf(p property) (_ moment, isTime bool) {
	const year = 365 * 24 * time.Hour
	candidates := momentsOfNacos(p.value)
	if m.masks.has(otherTimeUnits) && !rowProperties.MatchString(p.name) { // a generated id can be as large as a time in nanoseconds
		candidates = append(candidates, otherMoments(p.value)...)
	}

	for _, c := range candidates {
		if distance := c.at - m.now.UnixMilli(); max(distance, -distance) < year.Milliseconds() {
			return c, true
		}
	}
	return moment{}, false
}

// digitsOf returns the text of a number, or a text that begins with a digit. It returns "" for all other values.
func digitsOf(value any) (text string, isQuoted bool) {
	if number, isNumber := value.(json.Number); isNumber {
		return string(number), false
	}

	text, _ = value.(string)
	if text == "" || text[0] < '0' || text[0] > '9' {
		return "", false
	}
	return text, true
}

// momentsOfNacos returns the times that a value can stand for in the forms of Nacos.
func momentsOfNacos(value any) []moment {
	text, isQuoted := digitsOf(value)
	if text == "" {
		return nil
	}

	number, err := strconv.ParseInt(text, 10, 64)
	switch {
	case err != nil:
		return datesIn(text, time.RFC3339Nano, "2006-01-02T15:04:05.000-0700", time.DateTime)
	case isQuoted:
		return []moment{{at: number, form: "time in quotes"}}
	}
	return []moment{{at: number, form: "time"}, {at: number * 1000, form: "time in seconds"}}
}

// otherMoments returns the times that a value can stand for in further forms.
func otherMoments(value any) []moment {
	text, isQuoted := digitsOf(value)
	if text == "" {
		return nil
	}

	seconds, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return datesIn(text, "2006-01-02T15:04:05", "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05 Z07:00")
	}

	form := "time"
	if isQuoted {
		form = "time in quotes"
	}

	number, _ := strconv.ParseInt(text, 10, 64) // only seconds can have a fraction
	return []moment{
		{at: int64(seconds * 1e3), form: form + " in seconds"},
		{at: number / 1e3, nanoseconds: number % 1e3 * 1e3, form: form + " in microseconds"},
		{at: number / 1e6, nanoseconds: number % 1e6, form: form + " in nanoseconds"},
	}
}

func datesIn(text string, layouts ...string) []moment {
	for _, layout := range layouts {
		if parsed, err := time.Parse(layout, text); err == nil {
			return []moment{{at: parsed.UnixMilli(), form: "date", lacksZone: !strings.Contains(layout, "07")}}
		}
	}
	return nil
}

func maskTime(m *masker, p property) (any, bool) {
	_, isTime := m.timeOf(p)
	return "{time}", isTime
}

// defaultTime is the default of gmt_create and gmt_modified, in UTC. Source: nacos 3.2.2 derby-schema.sql
var defaultTime = time.Date(2010, time.May, 5, 0, 0, 0, 0, time.UTC)

// maskZoneOfDefault returns the default of a column as a server in UTC gives it. Nacos writes all dates in UTC.
func maskZoneOfDefault(_ *masker, p property) (any, bool) {
	const farthestZone, zoneUnit, layout = 14 * time.Hour, 15 * time.Minute, "2006-01-02T15:04"
	candidates := momentsOfNacos(p.value)
	if len(candidates) == 0 || candidates[0].lacksZone {
		return nil, false
	}

	zone := time.UnixMilli(candidates[0].at).Sub(defaultTime)
	if zone.Abs() > farthestZone || zone%zoneUnit != 0 {
		return nil, false
	}

	text, isQuoted := digitsOf(p.value)
	if candidates[0].form == "date" {
		return defaultTime.Format(layout) + text[len(layout):], true
	}
	return defaultTime.UnixMilli(), !isQuoted
}

// sameMoment is how far apart two times of one request can be. The steps of a case are further apart.
const sameMoment = 500 * time.Millisecond

// relateTime returns a text such as "{time, later than createTime, unchanged}". It relates the time to the others of its object, and to
// its value before the write.
func relateTime(m *masker, p property) (any, bool) {
	t, isTime := m.timeOf(p)
	if !isTime {
		return nil, false
	}

	parts := []string{t.form}
	for _, other := range p.parent.times {
		distance := t.at - other.at
		if max(distance, -distance) < sameMoment.Milliseconds() && m.masks.has(closeTimes) {
			distance = 0
		}
		parts = append(parts, word(distance, "earlier than ", "equal to ", "later than ")+other.name)
	}

	exact := time.UnixMilli(t.at).UnixNano() + t.nanoseconds
	if before, existed := m.reader.Before[p.path]; existed {
		parts = append(parts, word(exact-before, "earlier than before", "unchanged", "later than before"))
	}

	m.marks[p.path] = exact
	m.noteOffset(p, t)
	if !m.masks.has(timesOfOneItem) {
		p.parent.times = append(p.parent.times, namedTime{p.name, t.at})
	}
	return "{" + strings.Join(parts, ", ") + "}", true
}

// laterAsUnchanged hides whether a time has advanced. It keeps a time that has gone back.
func laterAsUnchanged(relation string) any {
	return strings.Replace(relation, ", later than before}", ", unchanged}", 1)
}

// isSameTimeOfError reports whether the time in an error page differs only because the same read has also failed before the write.
// That earlier read is not compared, and may have come before the server had loaded the data of the case.
func isSameTimeOfError(d compare.Difference, now Answer) bool {
	alone := func(relation string) string { return strings.Replace(relation, ", unchanged}", "}", 1) }
	return now.Outcome != compare.Accepted && isRelation(d.Found) && alone(d.Found) == alone(d.Expected)
}

// word chooses by the sign of a number.
func word(number int64, negative, zero, positive string) string {
	return []string{negative, zero, positive}[cmp.Compare(number, 0)+1]
}

// rowProperties matches the properties with an id that a database has chosen.
var rowProperties = whole(`id|nid|lastId`)

// relateID returns a text such as "{row, unchanged}". Zero and negative numbers stand for no row, and are ordinary values.
func relateID(m *masker, p property) (any, bool) {
	text, isQuoted := digitsOf(p.value)
	row, err := strconv.ParseInt(text, 10, 64)
	if err != nil || row <= 0 {
		return nil, false
	}

	parts := []string{"row"}
	if isQuoted {
		parts = []string{"row in quotes"}
	}

	for other, id := range m.marks {
		if id == row && other != p.path {
			parts = append(parts, "equal to another")
			break
		}
	}

	if before, existed := m.reader.Before[p.path]; existed {
		parts = append(parts, word(row-before, "smaller than before", "unchanged", "greater than before"))
	}

	m.marks[p.path] = row
	return "{" + strings.Join(parts, ", ") + "}", true
}

// isRelation reports whether a value is a text of relateTime.
func isRelation(value string) bool {
	return strings.HasPrefix(value, `"{time`) || strings.HasPrefix(value, `"{date`)
}

package baseline

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Marks has the times and ids of an answer by their paths. Times are in milliseconds.
type Marks map[string]int64

// moment is a time in an answer. The form says how the answer writes it.
type moment struct {
	at   int64
	form string
}

type namedTime struct {
	name string
	at   int64
}

// timeLayouts are the ways in which Nacos writes a time as a text.
var timeLayouts = []string{time.RFC3339Nano, "2006-01-02T15:04:05.000-0700", "2006-01-02 15:04:05.999"}

// timeOf recognizes a time of this year. An older time, such as the default of a column, is an ordinary value.
func (m *masker) timeOf(value any) (_ moment, isTime bool) {
	const year = 365 * 24 * time.Hour
	var candidates []moment

	switch value := value.(type) {
	case json.Number:
		number, _ := value.Int64()
		candidates = []moment{{number, "time"}, {number * 1000, "time in seconds"}}
	case string:
		candidates = momentsIn(value)
	}

	for _, c := range candidates {
		if distance := c.at - m.now.UnixMilli(); max(distance, -distance) < year.Milliseconds() {
			return c, true
		}
	}
	return moment{}, false
}

func momentsIn(text string) (all []moment) {
	if text == "" || text[0] < '0' || text[0] > '9' {
		return nil
	}

	if number, err := strconv.ParseInt(text, 10, 64); err == nil {
		return []moment{{number, "time in quotes"}}
	}
	for _, layout := range timeLayouts {
		if parsed, err := time.Parse(layout, text); err == nil {
			all = append(all, moment{parsed.UnixMilli(), "date"})
		}
	}
	return all
}

// sameMoment is how far apart two times of one request can be. The steps of a case are further apart.
const sameMoment = 500 * time.Millisecond

// relateTime returns a text such as "{time, later than createTime, unchanged}". It relates the time to the others of its object, and to
// its value before the write.
func (m *masker) relateTime(path string, t moment, others []namedTime) string {
	parts := []string{t.form}
	for _, other := range others {
		distance := t.at - other.at
		if max(distance, -distance) < sameMoment.Milliseconds() {
			distance = 0
		}
		parts = append(parts, word(distance, "earlier than ", "equal to ", "later than ")+other.name)
	}

	if before, existed := m.reader.Before[path]; existed {
		parts = append(parts, word(t.at-before, "earlier than before", "unchanged", "later than before"))
	}

	m.marks[path] = t.at
	return "{" + strings.Join(parts, ", ") + "}"
}

// word chooses by the sign of a number.
func word(number int64, negative, zero, positive string) string {
	return []string{negative, zero, positive}[cmp.Compare(number, 0)+1]
}

// row is the id of a row in a database.
type row struct {
	id       int64
	isQuoted bool
}

// rowID recognizes an id that a database has chosen. Zero and negative numbers stand for no row, and are ordinary values.
func rowID(name string, value any) (_ row, isID bool) {
	if !slices.Contains([]string{"id", "nid", "lastId"}, name) {
		return row{}, false
	}

	text, isQuoted := value.(string)
	if number, isNumber := value.(json.Number); isNumber {
		text = string(number)
	}

	id, err := strconv.ParseInt(text, 10, 64)
	return row{id, isQuoted}, err == nil && id > 0
}

// relateID returns a text such as "{row, unchanged}".
func (m *masker) relateID(path string, r row) string {
	parts := []string{"row"}
	if r.isQuoted {
		parts = []string{"row in quotes"}
	}

	for other, id := range m.marks {
		if id == r.id && other != path {
			parts = append(parts, "equal to another")
			break
		}
	}

	if before, existed := m.reader.Before[path]; existed {
		parts = append(parts, word(r.id-before, "smaller than before", "unchanged", "greater than before"))
	}

	m.marks[path] = r.id
	return "{" + strings.Join(parts, ", ") + "}"
}

// isRelation reports whether a value is a text of relateTime.
func isRelation(value string) bool {
	return strings.HasPrefix(value, `"{time`) || strings.HasPrefix(value, `"{date`)
}

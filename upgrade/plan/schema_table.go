package plan

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// table is the definition of a table in SQL.
type table struct {
	parts   []tablePart
	options string
}

// tablePart is the definition of a column or of a key.
type tablePart struct {
	text string
	// column is empty for a key.
	column string
	// unique has the columns of the unique or primary key that the part defines.
	unique []string
}

var (
	anyKey    = regexp.MustCompile(`^(constraint|primary|unique|key|index|fulltext|spatial|foreign|check)\b`)
	uniqueKey = regexp.MustCompile(`\b(primary key|unique)\b`)
	firstWord = regexp.MustCompile(`\w+`)
)

// parseTable reads "(parts) options".
func parseTable(definition string) table {
	list, options := splitList(strings.TrimPrefix(definition, "("))

	t := table{options: options}
	for _, text := range list {
		t.parts = append(t.parts, parsePart(text))
	}

	return t
}

// splitList cuts a text at its commas outside of parentheses, up to a parenthesis that closes none.
func splitList(text string) (items []string, rest string) {
	depth := 0
	start := 0
	for i, c := range text + ")" {
		if depth == 0 && (c == ',' || c == ')') {
			items = append(items, strings.TrimSpace(text[start:i]))
			start = min(i+1, len(text))
		}

		switch {
		case c == '(':
			depth++
		case c == ')' && depth == 0:
			return items, text[start:]
		case c == ')':
			depth--
		}
	}

	return items, ""
}

func parsePart(text string) tablePart {
	part := tablePart{text: text}
	text = strings.ToLower(text)
	if !anyKey.MatchString(text) {
		part.column = firstWord.FindString(text)
	}

	switch {
	case !uniqueKey.MatchString(text):
	case part.column != "":
		part.unique = []string{part.column}
	default:
		_, list, _ := strings.Cut(text, "(")
		columns, _ := splitList(list)
		for _, column := range columns {
			part.unique = append(part.unique, firstWord.FindString(column))
		}
	}

	return part
}

func (t *table) String() string {
	var texts []string
	for _, part := range t.parts {
		texts = append(texts, part.text)
	}

	return "(" + strings.Join(texts, ", ") + ")" + t.options
}

// put adds a part, or replaces the column with its name.
func (t *table) put(part tablePart) {
	at := slices.IndexFunc(t.parts, func(old tablePart) bool { return old.column == part.column })
	if at < 0 || part.column == "" {
		t.parts = append(t.parts, part)
		return
	}

	if t.parts[at].unique != nil { // a key outlasts a change of its column
		t.parts = append(t.parts, parsePart("unique ("+part.column+")"))
	}
	t.parts[at] = part
}

// drop removes the column or the key with a name.
func (t *table) drop(name string, isKey bool) {
	t.parts = slices.DeleteFunc(t.parts, func(part tablePart) bool {
		if !isKey {
			return part.column == name
		}

		head, _, _ := strings.Cut(part.text, "(")
		return part.column == "" && slices.Contains(strings.Fields(head), name)
	})
}

// column returns the definition of a column, or "".
func (t *table) column(name string) string {
	for _, part := range t.parts {
		if part.column == name {
			return part.text
		}
	}

	return ""
}

// hasUniqueKey ignores the name of the key and the order of its columns.
func (t *table) hasUniqueKey(columns []string) bool {
	return slices.ContainsFunc(t.parts, func(part tablePart) bool {
		return slices.Equal(slices.Sorted(slices.Values(part.unique)), slices.Sorted(slices.Values(columns)))
	})
}

// columnType has groups for the whole type of a column, the name of that type, and its length.
var columnType = regexp.MustCompile(`^\S+ ((\w+)(?: ?\( ?(\d+) ?\))?)`)

// typeWidths has the bytes of the types of MySQL whose width is fixed.
var typeWidths = map[string]int64{
	"tinyint": 1, "smallint": 2, "mediumint": 3, "int": 4, "integer": 4, "bigint": 8,
	"tinytext": 1<<8 - 1, "text": 1<<16 - 1, "mediumtext": 1<<24 - 1, "longtext": 1<<32 - 1,
	"tinyblob": 1<<8 - 1, "blob": 1<<16 - 1, "mediumblob": 1<<24 - 1, "longblob": 1<<32 - 1,
}

// typeOf returns the type in the definition of a column. The width is 0 for a type without a known width.
func typeOf(definition string) (name string, width int64) {
	found := columnType.FindStringSubmatch(definition)
	if found == nil {
		return "", 0
	}

	if strings.HasSuffix(found[2], "char") || strings.HasSuffix(found[2], "binary") {
		width, _ = strconv.ParseInt(found[3], 10, 64) // 0 without a length
		return found[1], width
	}

	return found[2], typeWidths[found[2]]
}

package baseline

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// varies stands for a value that a comparison ignores.
const varies = "{varies}"

// withoutValue keeps the type of a value, on which clients depend. Java writes a figure that it lacks as the text "NaN".
func withoutValue(value any) any {
	if value == "NaN" {
		return "{a number}"
	}

	switch value.(type) {
	case json.Number:
		return "{a number}"
	case []any:
		return "{a list}"
	case map[string]any:
		return "{an object}"
	case nil:
		return nil
	}
	return varies
}

// ignored has the properties whose values differ between two healthy servers, although one server may show no change. Both patterns
// must match from the start of a name to its end. A row without operations is for the routes that describe the whole server.
var ignored = []struct{ operations, properties *regexp.Regexp }{
	// The version and the database are what the user changes on purpose.
	{nil, whole(`(?i)(.*_)?version|datasource_platform`)},
	// Ports and addresses.
	{nil, whole(`(.*_)?port|.*Port|raftMetaData`)},
	{whole(`.*`), whole(`remotePort|clientPort|connectionId`)},
	// The load.
	{whole(`get-(metrics|push-state)`), whole(`.*Count|cpu|load|mem|succeed|failed|total|ratio|detail|.*[pP]ush.*`)},
	{whole(`get-load|get-push-state|list-connections|list-id-generators`), whole(`data|detail|avg|max|min|total|threshold|info`)},
	// The checksum of a list follows from the random names.
	{whole(`.*`), whole(`checksum|requestId`)},
}

// withoutOrderBy matches the operations whose statements have no ORDER BY in Nacos. The database chooses their order by its
// statistics, so the order can be the same for minutes and still differ between two runs. Measured with Derby and PostgreSQL.
// Nacos 3.2.1 orders some searches for configurations, but not with all filters and databases.
// Source: nacos 2.5.1 plugin/datasource/mapper/ConfigInfoMapper.java, and its classes for Derby and MySQL
var withoutOrderBy = whole(`list-(namespaces|users|roles|permissions|configs)|search-(users|roles|configs|contents)|export-config`)

// classLoader matches the class loader in the text of an exception, which depends on how Java was started.
var classLoader = regexp.MustCompile(`loader org\.springframework\.boot\.loader\.[\w.]+ \{object\}`)

// equivalent returns one value for all forms that the same build gives a property. It is applied in the comparison, so that it also
// holds for stored answers.
func equivalent(name string, value any) any {
	text, isText := value.(string)
	switch {
	case !isText:
		return value
	// A run sets this switch back to null, and Nacos then stores an empty text. Source: nacos 2.5.1 naming/misc/SwitchManager.java
	case name == "overriddenServerStatus" && text == "":
		return nil
	}
	return classLoader.ReplaceAllLiteralString(text, "loader 'app'")
}

func whole(pattern string) *regexp.Regexp { return regexp.MustCompile(`^(` + pattern + `)$`) }

func isVarying(r Reader, property string) bool {
	operation, _, _ := strings.Cut(r.Route, ".")
	for _, row := range ignored {
		isForRoute := (row.operations == nil && r.IsAboutServer) || (row.operations != nil && row.operations.MatchString(operation))
		if isForRoute && row.properties.MatchString(property) {
			return true
		}
	}
	return false
}

// What stands for the id of a connection, and for an address that no case has chosen.
const (
	connection = "{connection}"
	anyHost    = "{host}"
)

// inTexts has the parts of a text that differ between any two runs. Longer parts come first, because they contain shorter ones.
var inTexts = []struct {
	pattern *regexp.Regexp
	name    string
}{
	{regexp.MustCompile(`eyJ[\w-]+\.[\w-]+\.[\w-]*`), "{token}"},
	{regexp.MustCompile(`\d{12,13}_[\w.:{}]+_\d+`), connection},
	{regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`), "{uuid}"},
	{regexp.MustCompile(`[A-Z][a-z]{2} [A-Z][a-z]{2} \d\d \d\d:\d\d:\d\d \S+ \d{4}`), "{time}"},
	{regexp.MustCompile(`\d{13,}`), "{number}"},
	{regexp.MustCompile(`Parameter conditions .* not met`), "{conditions in the order of reflection}"},
	{regexp.MustCompile(`@[0-9a-f]{5,8}\b|\b0x[0-9a-f]{8,}|\(conn=\d+\)`), "{object}"},
}

// host matches an IP address with its port. The addresses that cases choose begin with 127.1.
var host = regexp.MustCompile(`\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}\b(:\d+)?`)

// maskText replaces the tokens, ids and addresses in a text.
func maskText(text string) string {
	if !strings.ContainsAny(text, "0123456789") {
		return text
	}

	for _, part := range inTexts {
		text = part.pattern.ReplaceAllLiteralString(text, part.name)
	}
	return host.ReplaceAllStringFunc(text, func(address string) string {
		if strings.HasPrefix(address, "127.1.") {
			return address
		}
		return anyHost
	})
}

// figure matches a number that is no part of a word.
var figure = regexp.MustCompile(`\b\d+(\.\d+)*\b`)

// maskFigures replaces the numbers in a sentence about the whole server, because they are its load, its ports or its version.
func maskFigures(text string) string {
	if !strings.Contains(text, " ") {
		return text // a value, such as a setting in quotes
	}
	return figure.ReplaceAllLiteralString(text, "{number}")
}

// codeProperties have the code of a success or an error, and textProperties its wording.
var (
	codeProperties = []string{"code", "errorCode", "resultCode"}
	textProperties = []string{"message", "error", "data", headerPrefix + "Content-Type"}
)

// entryNames matches the names of the entries in a path.
var entryNames = regexp.MustCompile(`\[[^[]*\]`)

// general returns a path without the names of its entries.
func general(path string) string { return entryNames.ReplaceAllString(path, "[]") }

// set has properties or lists, each with the route that shows it.
type set map[string]bool

func (s set) add(a Answer, path string)      { s[a.Route+" "+general(path)] = true }
func (s set) has(a Answer, path string) bool { return s[a.Route+" "+general(path)] }

func (s set) hasRoute(a Answer) bool {
	for key := range s {
		if strings.HasPrefix(key, a.Route+" ") {
			return true
		}
	}
	return false
}

// OrderSamples is how many further sets of random names show whether a list has a fixed order. With six, a list in the order of a
// hash map seems to change its order in fewer than one of 10,000 comparisons.
const OrderSamples = 6

// NoteOrders remembers the lists that the attempts at one case show with the same entries in different orders, and the lists for which
// there are enough attempts to tell.
func (f *File) NoteOrders(attempts []Attempt) {
	if len(attempts) < 2 {
		return
	}

	first := attempts[0].answers()
	if len(attempts) > OrderSamples {
		f.noteSampled(first)
	}

	for _, other := range attempts[1:] {
		for i, answer := range other.answers() {
			if i < len(first) && answer.Route == first[i].Route && !answer.isSame(first[i]) {
				f.noteOrders(first[i], answer)
			}
		}
	}
}

func (f *File) noteSampled(answers []Answer) {
	f.mu.Lock()
	defer f.mu.Unlock()

	for _, a := range answers {
		_, orders := a.facts(false)
		for list, names := range orders {
			if len(names) > 1 {
				f.Sampled.add(a, list)
			}
		}
	}
}

func (f *File) noteOrders(a, b Answer) {
	_, ordersOfA := a.facts(false)
	_, ordersOfB := b.facts(false)

	f.mu.Lock()
	defer f.mu.Unlock()
	for list, names := range ordersOfA {
		if !slices.Equal(names, ordersOfB[list]) && haveSameEntries(names, ordersOfB[list]) {
			f.Unordered.add(a, list)
		}
	}
}

package baseline

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reader makes the Answer for a response.
type Reader struct {
	// Route is the id of the route.
	Route string
	// Names replaces the random names of the attempt by {id}, {space} and {address}.
	Names *strings.Replacer
	// User is the user of the run, whose name can differ between two runs.
	User string
	// IsAboutServer is true for a route that describes the whole server. ShowsOthers is true if lists also have data of other users.
	IsAboutServer, ShowsOthers bool
	IsPage, IsWrite            bool
	// Entries says which entries of lists count.
	Entries Entries
	// HasOtherSettings is true for a further server. It gets too few requests to show which lists have an order, so its lists are sorted.
	HasOtherSettings bool
	// Before has the times and ids that the same read has shown before a write, or is nil.
	Before Marks
}

// Entries is a choice among the entries of a list.
type Entries int

const (
	OwnEntries     Entries = iota // the entries with the names of the attempt
	BuiltInEntries                // the default namespace, the administrator of the run, and the role of administrators
	AllEntries                    // only for a server without other users
)

// comparedHeaders are the headers that clients read. Others depend on proxies, or have secrets.
var comparedHeaders = []string{"Content-Type", "Config-Type", "Content-Md5", "Isbeta", "Vipserver-Tag", "Encrypted-Data-Key"}

// Read returns the answer, and its times and ids for the Reader of a later answer.
func (r Reader) Read(response api.Answer, header map[string]string) (Answer, Marks) {
	a := Answer{
		Route: r.Route, Outcome: compare.OutcomeOf(response, compare.Decode(response.Body), r.IsWrite),
		Status: response.Status, Type: response.Type, IsPage: r.IsPage, IsWrite: r.IsWrite,
	}
	if a.Outcome == compare.Unanswered {
		return a, nil
	}

	for _, name := range comparedHeaders {
		if value, exists := header[name]; exists {
			a.Header = setIn(a.Header, name, r.Names.Replace(value))
		}
	}

	m := &masker{reader: r, isError: a.Outcome != compare.Accepted, now: time.Now(), marks: Marks{}}
	a.Body = encode(m.value("", "", r.decode(response.Body)))
	return a, m.marks
}

func setIn(values map[string]string, key, value string) map[string]string {
	if values == nil {
		values = map[string]string{}
	}
	values[key] = value
	return values
}

// decode returns the value of a body, without the random names. Numbers keep all their digits.
func (r Reader) decode(body string) any {
	if files, isArchive := compare.Unzip(body); isArchive {
		return map[string]any{"files": r.decodeFiles(files)}
	}

	body = r.Names.Replace(body)
	if !json.Valid([]byte(body)) {
		return compare.Decode(body)[compare.WholeBody]
	}
	return decodeJSON(body)
}

func decodeJSON(text string) (value any) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	_ = d.Decode(&value) // the callers have checked the text
	return value
}

// decodeFiles returns the files of an export that belong to the attempt.
func (r Reader) decodeFiles(files map[string]string) map[string]any {
	decoded := map[string]any{}
	for name, content := range files {
		name = r.Names.Replace(name)
		content = r.Names.Replace(content)
		isOwn := mentionsAttempt(name) || (r.Entries == AllEntries && !strings.HasPrefix(name, ".meta"))

		switch {
		case isOwn:
			decoded[name] = content
		case name == ".metadata.yml":
			decoded[name] = decodeMetadata(content)
		case name == ".meta.yml": // a line for each configuration
			lines := slices.DeleteFunc(strings.Fields(content), func(line string) bool { return !mentionsAttempt(line) })
			slices.Sort(lines)
			decoded[name] = strings.Join(lines, "\n")
		case !r.ShowsOthers:
			decoded[ofOthers] = ""
		}
	}
	return decoded
}

func decodeMetadata(content string) any {
	var parsed struct {
		Metadata []map[string]any `yaml:"metadata"`
	}
	// The variables for the random names are no valid part of a plain YAML value.
	plain := strings.NewReplacer("{id}", "(id)", "{space}", "(space)").Replace(content)
	if yaml.Unmarshal([]byte(plain), &parsed) != nil {
		return "no YAML"
	}

	text := strings.NewReplacer("(id)", "{id}", "(space)", "{space}").Replace(string(encode(parsed.Metadata)))
	return map[string]any{"configurations": decodeJSON(text)}
}

// ofOthers stands for the entries that a list has from other cases or users, although it should have none.
const ofOthers = "{data of others}"

func mentionsAttempt(text string) bool {
	return strings.Contains(text, "{id}") || strings.Contains(text, "{ID}") || strings.Contains(text, "{address}")
}

// masker replaces the values of one answer that differ between any two attempts.
type masker struct {
	reader  Reader
	isError bool
	now     time.Time
	marks   Marks
}

// value returns a value without secrets and without what varies. The path tells it from the other values of the answer.
func (m *masker) value(path, name string, value any) any {
	switch value := value.(type) {
	case map[string]any:
		return m.object(path, value)
	case []any:
		return m.list(path, value)
	case json.Number:
		if m.reader.ShowsOthers && slices.Contains(totals, name) {
			return withoutValue(value)
		}
		if m.reader.HasOtherSettings && name == "tokenTtl" {
			return roundedLifetime(value)
		}
		return canonical(value)
	case string:
		return m.text(name, value)
	}
	return value
}

// roundedLifetime rounds up to half an hour, because a server that caches tokens answers with the seconds that are left.
func roundedLifetime(seconds json.Number) float64 {
	const unit = 1800
	value, _ := seconds.Float64() // a number that is too large becomes infinite
	return min(math.Ceil(value/unit)*unit, math.MaxInt64)
}

// totals count the data of others, if a list shows that.
var totals = []string{"count", "totalCount", "pagesAvailable"}

// usages count the configurations of a namespace or a group.
var usages = []string{"configCount", "usage"}

// isScopeOfAttempt reports whether an object describes a namespace or a group that only the attempt uses.
func isScopeOfAttempt(object map[string]any) bool {
	return mentionsAttempt(fmt.Sprint(object["namespace"], object["namespaceId"], object["tenant"], object["group"], object["groupName"]))
}

// canonical writes 1.0 as 1.
func canonical(number json.Number) json.Number {
	value, err := number.Float64()
	if err != nil || !strings.ContainsAny(string(number), ".eE") {
		return number
	}
	return json.Number(strconv.FormatFloat(value, 'f', -1, 64))
}

func (m *masker) object(path string, object map[string]any) map[string]any {
	masked := make(map[string]any, len(object))
	var earlier []namedTime

	for _, name := range slices.Sorted(maps.Keys(object)) {
		value, inner := object[name], path+"."+name
		moment, isTime := m.timeOf(value)
		id, isID := rowID(name, value)
		key := maskText(name)

		switch {
		case m.reader.IsAboutServer && key != name && strings.Contains(key, connection): // a connection of any client
		case m.isNamespaceOfOthers(path, value):
		case slices.Contains(usages, name) && !isScopeOfAttempt(object) && m.reader.Entries != AllEntries:
			masked[key] = withoutValue(value)
		case isVarying(m.reader, name), name == "port" && masked["ip"] == anyHost: // the system chooses the port of a client
			masked[key] = withoutValue(value)
		case isTime && m.reader.IsAboutServer:
			masked[key] = "{time}"
		case isTime:
			masked[key] = m.relateTime(inner, moment, earlier)
			earlier = append(earlier, namedTime{name, moment.at})
		case isID:
			masked[key] = m.relateID(inner, id)
		default:
			masked[key] = m.value(inner, name, value)
		}
	}
	return masked
}

// isNamespaceOfOthers is for the search for services, whose answer has a property for each namespace of the server.
func (m *masker) isNamespaceOfOthers(parent string, value any) bool {
	_, isList := value.([]any)
	return m.reader.ShowsOthers && isList && strings.HasSuffix(parent, "services") && !mentionsAttempt(string(encode(value)))
}

func (m *masker) list(path string, list []any) []any {
	masked := []any{}
	hasOthers := false

	for _, entry := range list {
		if m.isOfOthers(entry) {
			hasOthers = true
			continue
		}
		masked = append(masked, m.value(compare.EntryPath(path, compare.Identify(entry)), "", entry))
	}

	// Nothing orders the lists about the whole server.
	if m.reader.IsAboutServer || m.reader.HasOtherSettings {
		slices.SortFunc(masked, func(a, b any) int { return strings.Compare(string(encode(a)), string(encode(b))) })
	}
	if m.reader.HasOtherSettings { // a value that varies must not change the order of names
		slices.SortStableFunc(masked, func(a, b any) int { return strings.Compare(compare.Identify(a), compare.Identify(b)) })
	}

	if hasOthers && !m.reader.ShowsOthers && !m.reader.IsAboutServer {
		masked = append(masked, ofOthers)
	}
	return masked
}

// itemProperties are those that only the entries for stored items have.
var itemProperties = []string{"dataId", "username", "role", "namespace", "serviceName", "groupName"}

func (m *masker) isOfOthers(entry any) bool {
	if m.reader.Entries == AllEntries || (m.reader.Entries == BuiltInEntries && m.isBuiltIn(entry)) {
		return false
	}

	object, isObject := entry.(map[string]any)
	isItem := slices.ContainsFunc(itemProperties, func(name string) bool { return object[name] != nil })
	isName := !isObject && m.reader.ShowsOthers
	return (isItem || isName) && !mentionsAttempt(string(encode(entry)))
}

func (m *masker) isBuiltIn(entry any) bool {
	const adminRole = "ROLE_ADMIN"
	object, isObject := entry.(map[string]any)
	if !isObject {
		return entry == adminRole
	}

	isAdministrator := object["username"] == m.reader.User && (object["role"] == nil || object["role"] == adminRole)
	return isAdministrator || object["namespace"] == "" || object["namespace"] == api.DefaultNamespace
}

func (m *masker) text(name, text string) any {
	const longest = 600
	// The content and its key are those of the attempt, because entries of others are gone.
	isSecret := text != "" && redact.IsSecretName(name) && name != "content" && name != "encryptedDataKey"

	switch {
	case isSecret:
		return redact.Mask
	case text != "" && text == m.reader.User && (strings.HasSuffix(name, "User") || (name == "username" && m.reader.Entries == BuiltInEntries)):
		return "{user}"
	case strings.HasPrefix(text, `{"`) && json.Valid([]byte(text)):
		return compare.Abbreviate(string(encode(m.value("."+name+"[]", name, decodeJSON(text)))), longest)
	case m.isError: // the text of an exception can have the address of a database
		text = redact.Command(text)
	case m.reader.IsAboutServer:
		text = maskFigures(maskText(text))
	}
	return compare.Abbreviate(maskText(text), longest)
}

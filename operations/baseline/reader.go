package baseline

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reader makes the Answer for a response.
type Reader struct {
	// For is the baseline that gets the answer, and whose rules apply. Nil stands for a new baseline.
	For *File
	// Route is the id of the route.
	Route string
	// Names replaces the random names of the attempt by {id}, {space} and {address}.
	Names *strings.Replacer
	// User is the user of the run, whose name can differ between two runs.
	User string
	// IsAboutServer is true for a route that describes the whole server. ShowsOthers is true if lists also have data of other users.
	IsAboutServer, ShowsOthers bool
	IsPage, IsWrite            bool
	// HasTagFilter is true for a search by tags.
	HasTagFilter bool
	// IsUnrecorded is true for a route that has only a description.
	IsUnrecorded bool
	// Entries says which entries of lists count.
	Entries Entries
	// HasOtherSettings is true for a further server.
	HasOtherSettings bool
	// IgnoresOrder is true for an answer whose lists count in any order.
	IgnoresOrder bool
	// IsAcrossNodes is true for an answer that is compared with the answers of other nodes of the same cluster.
	IsAcrossNodes bool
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

// hasOnlyOwnData reports whether the masks for the data of others are needless. The names of properties say nothing about an unrecorded route.
func (r Reader) hasOnlyOwnData() bool {
	return r.Entries == AllEntries || (r.IsUnrecorded && !r.ShowsOthers)
}

// comparedHeaders are the headers that clients read.
var comparedHeaders = []string{"Content-Type", "Config-Type", "Content-Md5", "Isbeta", "Vipserver-Tag", "Encrypted-Data-Key"}

// Read returns the answer, and its times and ids for the Reader of a later answer.
func (r Reader) Read(response api.Answer, header map[string]string) (Answer, Marks) {
	a := Answer{
		Route: r.Route, Outcome: compare.OutcomeOf(response, compare.Decode(response.Body), r.IsWrite),
		Status: response.Status, Type: response.Type, IsPage: r.IsPage, IsWrite: r.IsWrite, HasTagFilter: r.HasTagFilter,
	}
	if a.Outcome == compare.Unanswered {
		return a, nil
	}

	m := r.maskerFor(a, header)
	for name, value := range header {
		if slices.Contains(comparedHeaders, name) || !m.masks.has(otherHeaders) {
			a.Header = setIn(a.Header, name, r.Names.Replace(value))
		}
	}

	a.Body = encode(m.value("", "", r.decode(response.Body, m.masks)))
	a.Offsets = m.offsets
	return a, m.marks
}

func (r Reader) maskerFor(a Answer, header map[string]string) *masker {
	file := r.For
	if file == nil {
		file = New()
	}

	m := &masker{reader: r, isError: a.Outcome != compare.Accepted, now: time.Now(), marks: Marks{}}
	m.masks = slices.DeleteFunc(file.Rules.masksFor(a), func(row *mask) bool { return row.when != nil && !row.when(m) })
	if m.masks.has(serverClock) {
		m.serverTime = file.clock.read(header)
	}
	return m
}

func setIn[V any](values map[string]V, key string, value V) map[string]V {
	if values == nil {
		values = map[string]V{}
	}
	values[key] = value
	return values
}

// decode returns the value of a body, without the random names. Numbers keep all their digits.
func (r Reader) decode(body string, rows maskList) any {
	if files, isArchive := compare.Unzip(body); isArchive {
		return map[string]any{"files": r.decodeFiles(files, rows)}
	}

	body = r.Names.Replace(body)
	if !json.Valid([]byte(body)) {
		return compare.Decode(r.readable(body))[compare.WholeBody]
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
func (r Reader) decodeFiles(files map[string]string, rows maskList) map[string]any {
	decoded := map[string]any{}
	for name, content := range files {
		name = r.Names.Replace(name)
		content = r.readable(r.Names.Replace(content))
		isOwn := mentionsAttempt(name) || r.IsUnrecorded || (r.Entries == AllEntries && !strings.HasPrefix(name, ".meta"))

		switch {
		case isOwn || !rows.has(filesOfOthers):
			decoded[name] = content
		case name == ".metadata.yml":
			decoded[name] = decodeMetadata(content)
		case name == ".meta.yml": // a line for each configuration
			lines := slices.DeleteFunc(strings.Fields(content), func(line string) bool { return !mentionsAttempt(line) })
			if rows.has(exportIndex) {
				slices.Sort(lines)
			}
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
	if _, err := yamlfile.Documents("", plain); err != nil || yaml.Unmarshal([]byte(plain), &parsed) != nil {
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

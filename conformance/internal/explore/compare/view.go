package compare

import (
	"archive/zip"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Format says how to read an answer.
type Format int

const (
	JSON       Format = iota // any answer with a text or JSON
	SharedList               // a list that also has the entries of other users
	Content                  // a configuration as clients get it
	Archive                  // an export
	Ambiguous                // an answer that can show any of several entries
)

// What stands for the names and addresses of an attempt, which differ between any two.
const (
	OwnName = "ID"
	OwnIP   = "IP"
)

// Reader makes views of the answers of one attempt.
type Reader struct {
	// Names replaces the unique part of names by OwnName, and the addresses of instances by OwnIP and a number.
	Names *strings.Replacer
	// IsStrict adds Status and Text.
	IsStrict bool
	// User is the user of the run, whose name can differ between the two servers.
	User string
}

// View returns what clients depend on in an answer. The HTTP headers are only needed for Content.
func (r Reader) View(version *api.Version, format Format, a api.Answer, header map[string]string) View {
	v := View{}
	if format != Archive {
		a.Body = r.Names.Replace(a.Body)
	}
	var body any
	_ = json.Unmarshal([]byte(a.Body), &body) // a text has no properties
	outcome := outcomeOf(version, a, body)
	switch {
	case format == Content && outcome != Unanswered && outcome != Forbidden:
		outcome = v.addContent(version.ServedConfig(a, header))
	// The answer to a beat of an unknown instance has properties that clients read, so it is compared too.
	case outcome != Accepted && outcome != notFound || format == Ambiguous:
	case format == Archive:
		v.addArchive(a.Body, r.Names)
	default:
		walker{view: v, isShared: format == SharedList, user: r.User}.walk("", body)
	}
	v.add(Outcome, outcome)
	if r.IsStrict && (outcome != Accepted || format == JSON) {
		v.addExactTexts(version, a, body)
	}
	for _, values := range v {
		slices.Sort(values)
	}
	return v
}

func (v View) add(property string, values ...string) { v[property] = append(v[property], values...) }

func outcomeOf(version *api.Version, a api.Answer, body any) string {
	switch {
	case a.IsMissing():
		return Unanswered
	case a.IsRefused():
		return Forbidden
	case a.Acknowledged():
		return Accepted
	case a.Status == http.StatusOK && a.Content()["code"] == float64(version.BeatUnknown): // the client then registers again
		return notFound
	case a.Status != http.StatusOK || a.Body == "false" || strings.HasPrefix(a.Body, "caused:"):
		return Rejected
	}
	// Reads over v1 have no code of success, and the result of a write may be an object.
	if object, _ := body.(map[string]any); object["code"] != nil {
		return Rejected
	}
	return Accepted
}

// addContent returns the outcome. Clients delete their copy of a configuration that is not found, and keep it after another error.
func (v View) addContent(c api.ServedConfig) (outcome string) {
	switch {
	case c.NotFound:
		return notFound
	case c.Content == "":
		return Rejected
	}
	v.add("content", fmt.Sprintf("%q", c.Content))
	v.add("md5", fmt.Sprintf("%q", c.MD5))
	v.add("type", fmt.Sprintf("%q", cmp.Or(c.Type, "text"))) // the default of clients
	return Accepted
}

// addArchive adds the configurations, but not the file that describes them, whose layout is free.
func (v View) addArchive(body string, names *strings.Replacer) {
	const longest = 4096
	archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		return
	}
	for _, file := range archive.File {
		name := names.Replace(file.Name)
		v.add(Entries, name)
		if content, err := file.Open(); err == nil && strings.Contains(name, OwnName) {
			text, _ := io.ReadAll(io.LimitReader(content, longest)) // a damaged file has other content
			v.add("content", fmt.Sprintf("%s: %q", name, text))
		}
	}
}

// variable matches the times and ids in texts of errors.
var variable = regexp.MustCompile(`\d{6,}[\w.:]*|@[0-9a-f]{5,}`)

func (v View) addExactTexts(version *api.Version, a api.Answer, body any) {
	result := version.Result(a)
	v.add(Status, fmt.Sprintf("%d, code %d", a.Status, result.Code))
	text := result.Text
	if object, isObject := body.(map[string]any); isObject && text == strings.TrimSpace(a.Body) { // data, or an error page with a time
		text, _ = object["message"].(string)
	}
	v.add(Text, fmt.Sprintf("%q", variable.ReplaceAllString(text, "N")))
}

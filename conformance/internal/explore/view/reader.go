package view

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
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
	if format != Archive {
		a.Body = r.Names.Replace(a.Body)
	}
	body := compare.Decode(a.Body)
	outcome := outcomeOf(version, a, body)

	v := View{}
	switch {
	case format == Content && outcome != Unanswered && outcome != Forbidden:
		outcome = v.addContent(version.ServedConfig(a, header))
	// The answer to a beat of an unknown instance has properties that clients read, so it is compared too.
	case (outcome != Accepted && outcome != notFound) || format == Ambiguous:
	case format == Archive:
		v.addArchive(a.Body, r.Names)
	default:
		v = rules{isShared: format == SharedList, user: r.User}.flatten(body)
	}

	v[Outcome] = outcome
	if r.IsStrict && (outcome != Accepted || format == JSON) {
		v.addExactTexts(version, a)
	}
	return v
}

func outcomeOf(version *api.Version, a api.Answer, body map[string]any) string {
	if a.Status == http.StatusOK && a.Content()["code"] == float64(version.BeatUnknown) { // the client then registers again
		return notFound
	}

	// A read can be empty, but the other texts of a failed write are no data.
	outcome := compare.OutcomeOf(a, body, a.Body != "")
	if outcome == compare.Refused || outcome == compare.NoRoute {
		return Rejected
	}
	return string(outcome)
}

// addContent returns the outcome. Clients delete their copy of a configuration that is not found, and keep it after another error.
func (v View) addContent(c api.ServedConfig) (outcome string) {
	switch {
	case c.NotFound:
		return notFound
	case c.Content == "":
		return Rejected
	}

	v["content"] = fmt.Sprintf("%q", c.Content)
	v["md5"] = fmt.Sprintf("%q", c.MD5)
	v["type"] = fmt.Sprintf("%q", cmp.Or(c.Type, "text")) // the default of clients
	return Accepted
}

// addArchive adds the configurations, but not the content of the file that describes them, whose layout is free.
func (v View) addArchive(body string, names *strings.Replacer) {
	files, _ := compare.Unzip(body)
	for name, content := range files {
		entry := compare.EntryPath("files", names.Replace(name))
		v[entry] = "1"
		if strings.Contains(entry, OwnName) {
			v[entry+".content"] = fmt.Sprintf("%q", content)
		}
	}
}

// variable matches the times and ids in texts of errors.
var variable = regexp.MustCompile(`\d{6,}[\w.:]*|@[0-9a-f]{5,}`)

func (v View) addExactTexts(version *api.Version, a api.Answer) {
	result := version.Result(a)
	v[Status] = fmt.Sprintf("%d, code %d", a.Status, result.Code)

	text := result.Text
	if object := a.JSON(); object != nil && text == strings.TrimSpace(a.Body) { // data, or an error page with a time
		text, _ = object["message"].(string)
	}
	v[Text] = fmt.Sprintf("%q", variable.ReplaceAllString(text, "N"))
}

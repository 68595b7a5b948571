package operations

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Variables has templates by the keys of parameters. A parameter without an entry has its ordinary value.
type Variables map[string]string

// Templates with a special meaning. Besides, "<64>" pads the ordinary value to that length, and "$x" appends x to it.
const (
	Absent = "<absent>"
	Upper  = "<upper>"
)

// And returns the variables with some more, which replace those of the same name.
func (v Variables) And(more Variables) Variables {
	all := make(Variables, len(v)+len(more))
	maps.Copy(all, v)
	maps.Copy(all, more)
	return all
}

// PaddedLength returns the number in a template such as "<64>".
func PaddedLength(template string) (length int, isPadded bool) {
	digits, begins := strings.CutPrefix(template, "<")
	if !begins {
		return 0, false
	}
	length, err := strconv.Atoi(strings.TrimSuffix(digits, ">"))
	return length, err == nil
}

// value returns the text of a variable, or Absent.
func (a *Area) value(key string, v Variables) string {
	ordinary := a.Parameters[key].OrdinaryValue()
	template, isSet := v[key]
	if !isSet {
		return a.Expand(ordinary, v)
	}

	stem := a.Expand(strings.TrimPrefix(ordinary, Absent), v)
	length, isPadded := PaddedLength(template)
	switch {
	case isPadded:
		return stem + strings.Repeat("x", max(0, length-len(stem)))
	case template == Upper:
		return strings.ToUpper(stem)
	case strings.HasPrefix(template, "$"):
		return stem + a.Expand(template[1:], v)
	}
	return a.Expand(template, v)
}

var reference = regexp.MustCompile(`\{\w+\}`)

// Expand replaces each "{key}" in a template.
func (a *Area) Expand(template string, v Variables) string {
	if !strings.Contains(template, "{") {
		return template
	}
	return reference.ReplaceAllStringFunc(template, func(found string) string {
		return strings.TrimPrefix(a.value(strings.Trim(found, "{}"), v), Absent)
	})
}

// Request is a request before it is encoded for HTTP or gRPC.
type Request struct {
	Route *Route
	Path  string
	// Fields are by their names in the request. The prefixes Header, Label, "body:" and "file:" choose another place than a parameter.
	Fields map[string]field
	// Form is that of the run, for a request over HTTP.
	Form api.Form
}

// Prefixes of the names of fields.
const (
	Header = "header:"
	Label  = "label:" // of the gRPC connection
)

// FieldsIn returns the fields with a prefix, by their names without it.
func (r Request) FieldsIn(prefix string) map[string]string {
	values := map[string]string{}
	for name, f := range r.Fields {
		if name, hasPrefix := strings.CutPrefix(name, prefix); hasPrefix {
			values[name] = f.text
		}
	}
	return values
}

type field struct {
	text   string
	isJSON bool
}

// Request returns the ordinary request of the route, changed by the variables.
func (r *Route) Request(v Variables) Request {
	fields := map[string]field{}
	for _, key := range r.Parameters {
		name := r.NameOf(key)
		text := r.Area.value(key, v)
		if name != "" && text != Absent {
			fields[name] = field{text, r.Area.Parameters[key].Values.IsJSON}
		}
	}

	for name, template := range r.fixed {
		key := strings.Trim(template, "{}")
		isAbsent := v[key] == Absent && !slices.Contains(r.Parameters, key)
		if !isAbsent {
			fields[name] = field{r.Area.Expand(template, v), true}
		}
	}
	return Request{Route: r, Path: r.Area.Expand(r.path, v), Fields: fields}
}

// formFields are sent in the body, because they are long or secret.
var formFields = []string{"content", "password", "newPassword", "Listening-Configs"}

// HTTP encodes the request of an HTTP route.
func (r Request) HTTP() wire.HTTPRequest {
	sent := wire.HTTPRequest{Method: r.Route.method, Path: r.Path, Query: url.Values{}, Header: map[string]string{}}
	for name, f := range r.Fields {
		header, isHeader := strings.CutPrefix(name, Header)
		switch {
		case isHeader:
			sent.Header[header] = f.text
		case name == "body:":
			sent.Body = f.text
			sent.Header["Content-Type"] = "application/json"
		case name == "file:":
			upload := api.V1.ImportConfigs("", archive(f.text), "")
			sent.Body = upload.Body
			maps.Copy(sent.Header, upload.Header)
		default:
			sent.Query.Set(name, f.text)
		}
	}

	encoded := api.Request{HTTPRequest: sent}
	if sent.Method != http.MethodGet && sent.Body == "" && slices.ContainsFunc(formFields, sent.Query.Has) {
		encoded = encoded.InForm()
	}
	return r.Form.ApplyToGiven(encoded).HTTPRequest
}

// Payload returns the body of a gRPC request. A name with a dot is a property of an inner object.
func (r Request) Payload() []byte {
	body := map[string]any{"headers": map[string]any{}, "module": r.Route.Area.Name}
	for _, name := range slices.Sorted(maps.Keys(r.Fields)) {
		f := r.Fields[name]
		if strings.HasPrefix(name, Header) || strings.HasPrefix(name, Label) {
			continue
		}

		var value any = f.text
		if f.isJSON && json.Valid([]byte(f.text)) {
			value = json.RawMessage(f.text)
		}

		outer, inner, isNested := strings.Cut(name, ".")
		if !isNested {
			body[name] = value
			continue
		}
		if _, isObject := body[outer].(map[string]any); !isObject {
			body[outer] = defaultsOf(outer)
		}
		body[outer].(map[string]any)[inner] = value
	}

	encoded, _ := wire.Marshal(body) // all values are texts or valid JSON
	return encoded
}

// defaultsOf returns the properties of an inner object that the official clients always send.
func defaultsOf(object string) map[string]any {
	if object == "instance" {
		return map[string]any{"weight": 1, "healthy": true, "enabled": true, "metadata": map[string]any{}}
	}
	return map[string]any{}
}

package sweep

import (
	"archive/zip"
	"encoding/json"
	"fmt"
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

// variables has templates by the keys of parameters. A parameter without an entry has its ordinary value.
type variables map[string]string

// Templates with a special meaning. Besides, "<64>" pads the ordinary value to that length, and "$x" appends x to it.
const (
	absent = "<absent>"
	upper  = "<upper>"
)

// and returns the variables with some more, which replace those of the same name.
func (v variables) and(more variables) variables {
	all := make(variables, len(v)+len(more))
	maps.Copy(all, v)
	maps.Copy(all, more)
	return all
}

func paddedLength(template string) (length int, isPadded bool) {
	digits, begins := strings.CutPrefix(template, "<")
	if !begins {
		return 0, false
	}
	length, err := strconv.Atoi(strings.TrimSuffix(digits, ">"))
	return length, err == nil
}

// value returns the text of a variable, or absent.
func (a *area) value(key string, v variables) string {
	ordinary := a.Parameters[key].ordinary()
	template, isSet := v[key]
	if !isSet {
		return a.expand(ordinary, v)
	}

	stem := a.expand(strings.TrimPrefix(ordinary, absent), v)
	length, isPadded := paddedLength(template)
	switch {
	case isPadded:
		return stem + strings.Repeat("x", length-len(stem))
	case template == upper:
		return strings.ToUpper(stem)
	case strings.HasPrefix(template, "$"):
		return stem + a.expand(template[1:], v)
	}
	return a.expand(template, v)
}

var reference = regexp.MustCompile(`\{\w+\}`)

// expand replaces each "{key}" in a template.
func (a *area) expand(template string, v variables) string {
	if !strings.Contains(template, "{") {
		return template
	}
	return reference.ReplaceAllStringFunc(template, func(found string) string {
		return strings.TrimPrefix(a.value(strings.Trim(found, "{}"), v), absent)
	})
}

// request is a request before it is encoded for HTTP or gRPC.
type request struct {
	route *route
	path  string
	// fields are by their names in the request. The prefixes "header:", "body:" and "file:" choose another place than a parameter.
	fields map[string]field
}

type field struct {
	text   string
	isJSON bool
}

func (r *route) request(v variables) request {
	fields := map[string]field{}
	for _, key := range r.Parameters {
		name := r.nameOf(key)
		text := r.area.value(key, v)
		if name != "" && text != absent {
			fields[name] = field{text, r.area.Parameters[key].Values.IsJSON}
		}
	}

	for name, template := range r.fixed {
		fields[name] = field{r.area.expand(template, v), true}
	}
	return request{route: r, path: r.area.expand(r.path, v), fields: fields}
}

// formFields are sent in the body, because they are long or secret.
var formFields = []string{"content", "password", "newPassword", "Listening-Configs"}

func (r request) http() wire.HTTPRequest {
	sent := wire.HTTPRequest{Method: r.route.method, Path: r.path, Query: url.Values{}, Header: map[string]string{}}
	for name, f := range r.fields {
		header, isHeader := strings.CutPrefix(name, "header:")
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

	if sent.Method != http.MethodGet && slices.ContainsFunc(formFields, sent.Query.Has) {
		return api.Request{HTTPRequest: sent}.InForm().HTTPRequest
	}
	return sent
}

// archive returns the ZIP file for "name|content|name|content".
func archive(text string) string {
	var zipped strings.Builder // writes to it cannot fail
	w := zip.NewWriter(&zipped)
	for entry := range slices.Chunk(strings.Split(text, "|"), 2) {
		file, _ := w.Create(entry[0])
		fmt.Fprint(file, entry[1])
	}
	_ = w.Close()
	return zipped.String()
}

// payload returns the body of a gRPC request. A name with a dot is a property of an inner object.
func (r request) payload() []byte {
	body := map[string]any{"headers": map[string]any{}, "module": r.route.area.name}
	for name, f := range r.fields {
		var value any = f.text
		if f.isJSON && json.Valid([]byte(f.text)) {
			value = json.RawMessage(f.text)
		}

		outer, inner, isNested := strings.Cut(name, ".")
		if !isNested {
			body[name] = value
			continue
		}
		if body[outer] == nil {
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

package reports

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// exchange contains the data of an event that the console shows. Headers are only in the JSON report.
type exchange struct {
	Method, URL, RequestBody string // HTTP
	Header                   map[string]string
	Type, ResponseType, Code string // gRPC
	End                      string // of a stream
	Status                   int
	Body, Err                string
}

// UnmarshalJSON also reads the HTTP requests of clients in logs of 0.4.0. There, Type has the method and the path, and URL the query.
func (x *exchange) UnmarshalJSON(data []byte) error {
	type fields exchange
	if err := json.Unmarshal(data, (*fields)(x)); err != nil {
		return err
	}

	method, path, hasPath := strings.Cut(x.Type, " /")
	if hasPath && x.Method == "" {
		x.Method = method
		x.URL = "/" + path + x.URL
		x.Type = ""
	}
	return nil
}

// request returns the request on one line, without the address of the server. The line may be cut, so the parameters and properties
// that the reason mentions come first. So does each null, which many servers fail on.
func (x exchange) request(reason string) string {
	path := x.URL
	if _, rest, found := strings.Cut(x.URL, "://"); found && x.hasServer() {
		path = rest[max(0, strings.Index(rest, "/")):]
	}
	if route, query, hasQuery := strings.Cut(path, "?"); hasQuery && x.hasServer() {
		path = route + "?" + mentionedFirst(query, reason)
	}

	body, _ := relevant(json.RawMessage(x.RequestBody), reason+" null")
	if x.hasServer() && !json.Valid([]byte(body)) {
		body = mentionedFirst(body, reason)
	}
	return strings.Join(strings.Fields(strings.Join([]string{x.Method, path, x.Type, body}, " ")), " ")
}

// mentionedFirst orders the parameters of a query or a form by whether the reason mentions their names.
func mentionedFirst(query, reason string) string {
	isOther := func(parameter string) bool {
		name, _, _ := strings.Cut(parameter, "=")
		return !plaintext.Mentions(reason, name)
	}

	parameters := strings.Split(query, "&")
	slices.SortStableFunc(parameters, func(a, b string) int { return lists.FalseFirst(isOther(a), isOther(b)) })
	return strings.Join(parameters, "&")
}

// hasServer reports whether the URL names a server. A request of a client under test has only its path and its query.
func (x exchange) hasServer() bool { return x.URL != "" && !strings.HasPrefix(x.URL, "/") }

// response returns the response on one line, with JSON ordered like that of the request.
func (x exchange) response(reason string) string {
	body, _ := relevant(json.RawMessage(x.Body), reason)
	return strings.Join(strings.Fields(x.outcome()+" "+body), " ")
}

// outcome returns the response without its body.
func (x exchange) outcome() string {
	status := ""
	if x.Status != 0 {
		status = fmt.Sprint(x.Status)
	}
	return strings.Join(strings.Fields(strings.Join([]string{status, x.ResponseType, x.Code, x.Err, x.End}, " ")), " ")
}

// namesValue reports whether the response contains a value that the reason mentions, for example the address of an instance.
func namesValue(e Evidence, reason string) bool {
	var x exchange
	if json.Unmarshal(e.Data, &x) != nil {
		return false
	}
	_, rank := relevant(json.RawMessage(x.Body), reason)
	return rank == namedValue
}

// describe returns the request and the response of an event. Each has at most the given number of lines.
func describe(e Evidence, reason string, width, requestLines, most int) []string {
	title := fmt.Sprintf("+%.3fs %s", e.Sent, e.Name)
	var x exchange
	if json.Unmarshal(e.Data, &x) != nil { // no exchange but a value
		return []string{plaintext.Cut(plaintext.Line(strings.TrimSpace(title+" "+compact(e.Data))), width)}
	}
	lines := fold(strings.TrimSpace(title+" "+x.request(reason)), "", width, requestLines)
	return append(lines, fold(x.response(reason), "  → ", width, most)...)
}

// fold breaks data into lines of the width, if possible after commas and spaces. The first line starts with the indent, the others
// with spaces. The last line is cut.
func fold(text, indent string, width, most int) []string {
	var lines []string
	width -= utf8.RuneCountInString(indent)
	rest := []rune(plaintext.Line(text))
	for len(rest) > width && len(lines) < most-1 {
		end := width
		for end > width/2 && rest[end-1] != ',' && rest[end-1] != ' ' {
			end--
		}
		if end == width/2 {
			end = width
		}
		lines = append(lines, indent+strings.TrimSpace(string(rest[:end])))
		rest = rest[end:]
		indent = strings.Repeat(" ", utf8.RuneCountInString(indent))
	}
	if len(rest) > 0 {
		lines = append(lines, indent+plaintext.Cut(strings.TrimSpace(string(rest)), width))
	}
	return lines
}

// Ranks of the parts of a JSON value, the most relevant first.
const (
	namedValue = iota // the reason mentions the value
	namedKey          // the reason mentions the member
	nested            // a non-empty list or object
	other
)

// relevant returns a JSON value on one line, with its parts ordered by rank, so that cutting the text keeps the most relevant
// parts. The rank is that of the first part. Text that is not JSON is returned unchanged.
func relevant(value json.RawMessage, reason string) (text string, rank int) {
	type part struct {
		text string
		rank int
	}
	var parts []part
	add := func(prefix string, value json.RawMessage, named bool) {
		text, rank := relevant(value, reason)
		if named {
			rank = min(rank, namedKey)
		}
		parts = append(parts, part{prefix + text, rank})
	}
	open, closing := "{", "}"
	var elements []json.RawMessage
	switch trimmed := bytes.TrimSpace(value); {
	case !json.Valid(trimmed):
		return string(value), other
	case trimmed[0] == '{':
		for key, member := range members(trimmed) {
			add(fmt.Sprintf("%q:", key), member, plaintext.Mentions(reason, key))
		}
	case trimmed[0] == '[' && json.Unmarshal(trimmed, &elements) == nil:
		open = "["
		closing = "]"
		for _, element := range elements {
			add("", element, false)
		}
	case plaintext.Mentions(reason, strings.Trim(string(trimmed), `"`)):
		return string(trimmed), namedValue
	default:
		return string(trimmed), other
	}
	if len(parts) == 0 {
		return open + closing, other
	}
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.rank, b.rank) })
	texts := make([]string, len(parts))
	for i, p := range parts {
		texts[i] = p.text
	}
	return open + strings.Join(texts, ",") + closing, min(parts[0].rank, nested)
}

// members yields the members of a JSON object in order.
func members(object json.RawMessage) func(yield func(string, json.RawMessage) bool) {
	return func(yield func(string, json.RawMessage) bool) {
		d := json.NewDecoder(bytes.NewReader(object))
		_, _ = d.Token() // the opening brace
		for d.More() {
			key, err := d.Token()
			var value json.RawMessage
			if err != nil || d.Decode(&value) != nil || !yield(key.(string), value) {
				return
			}
		}
	}
}

// compact returns a JSON value on one line. Strings have no quotes.
func compact(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		text = string(value)
	}
	return strings.Join(strings.Fields(text), " ")
}

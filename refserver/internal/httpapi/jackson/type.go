// Package jackson returns the error messages of Jackson, the JSON library of Nacos, for JSON that does not match a Java type.
package jackson

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Type is a Java type to which JSON is converted.
type Type struct {
	Class string
	// List is true for a JSON array, false for an object.
	List bool
	// Items is the type of the items of a list; nil for strings.
	Items *Type
	// Fields are "int" or "text" by name. If nil, all fields are text.
	Fields map[string]string
}

// TextMap is an object whose values are strings.
var TextMap = Type{Class: "java.util.LinkedHashMap<java.lang.String,java.lang.String>"}

// Error is why JSON cannot be converted.
type Error struct {
	exception, reason string
	// at is the offset of the value in the JSON, path the fields and list items that contain it.
	at   int
	path []string
}

const (
	mismatchedInput = "com.fasterxml.jackson.databind.exc.MismatchedInputException"
	invalidFormat   = "com.fasterxml.jackson.databind.exc.InvalidFormatException"
	parseException  = "com.fasterxml.jackson.core.JsonParseException"
)

// Check returns nil if JSON can be converted to the type.
func (t Type) Check(text []byte) *Error {
	if !json.Valid(text) {
		return syntaxError(text)
	}
	return t.check(text, len(text)-len(bytes.TrimLeft(text, " \t\r\n")))
}

var firstWord = regexp.MustCompile(`^\s*([\pL\pN_$]+)`)

// syntaxError returns the error for malformed JSON. It has Jackson's message only if the text begins with a word.
func syntaxError(text []byte) *Error {
	if found := firstWord.FindSubmatchIndex(text); found != nil {
		return &Error{exception: parseException, at: found[3], reason: "Unrecognized token '" + string(text[found[2]:found[3]]) +
			"': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')"}
	}
	var value any
	return &Error{exception: parseException, reason: json.Unmarshal(text, &value).Error()}
}

// check returns the error for the value at an offset of valid JSON.
func (t Type) check(text []byte, at int) *Error {
	opening := byte('{')
	if t.List {
		opening = '['
	}
	if text[at] != opening {
		return &Error{exception: mismatchedInput, reason: t.mismatch(bytes.TrimSpace(text[at:])), at: at}
	}
	d := json.NewDecoder(bytes.NewReader(text[at:]))
	_, _ = d.Token() // the opening
	for i := 0; d.More(); i++ {
		step := "java.util.ArrayList[" + strconv.Itoa(i) + "]"
		kind := "text"
		if !t.List {
			name, _ := d.Token()
			class, _, _ := strings.Cut(t.Class, "<")
			step = class + fmt.Sprintf("[%q]", name)
			if t.Fields != nil {
				kind = t.Fields[name.(string)]
			}
		}
		start := at + int(d.InputOffset())
		start += bytes.IndexFunc(text[start:], func(r rune) bool { return !strings.ContainsRune(" \t\r\n:,", r) })
		var item json.RawMessage
		_ = d.Decode(&item) // the JSON is valid
		problem := checkScalar(item, kind, start)
		if t.Items != nil && string(item) != "null" {
			problem = t.Items.check(text[:start+len(item)], start)
		}
		if problem != nil {
			problem.path = append([]string{step}, problem.path...)
			return problem
		}
	}
	return nil
}

// mismatch returns the message for a value of another JSON type.
func (t Type) mismatch(value []byte) string {
	class, _, generic := strings.Cut(t.Class, "<")
	noCreator := func(argument, kind string, value []byte) string {
		return "Cannot construct instance of `" + class + "` (although at least one Creator exists): no " + argument +
			"-argument constructor/factory method to deserialize from " + kind + " value (" + string(value) + ")"
	}
	switch first := value[0]; {
	case string(value) == `""`:
		return "Cannot coerce empty String (\"\") to `" + class + "` value (but could if coercion was enabled using `CoercionConfig`)"
	case first == '"' && t.Items == nil:
		var text string
		_ = json.Unmarshal(value, &text) // the JSON is valid
		return noCreator("String", "String", []byte("'"+text+"'"))
	case generic, first == '{', first == '[':
		return unexpectedToken(t.Class, value)
	case first == 't', first == 'f':
		return noCreator("boolean/Boolean", "boolean", value)
	case bytes.ContainsAny(value, ".eE"):
		return noCreator("double/Double", "Number", value)
	}
	return noCreator("int/Int", "Number", value)
}

func unexpectedToken(class string, value []byte) string {
	kind := "Integer"
	token := "VALUE_NUMBER_INT"
	switch {
	case value[0] == '{':
		kind = "Object"
		token = "START_OBJECT"
	case value[0] == '[':
		kind = "Array"
		token = "START_ARRAY"
	case value[0] == '"':
		kind = "String"
		token = "VALUE_STRING"
	case value[0] == 't', value[0] == 'f':
		kind = "Boolean"
		token = "VALUE_" + strings.ToUpper(string(value))
	case bytes.ContainsAny(value, ".eE"):
		kind = "Floating-point"
		token = "VALUE_NUMBER_FLOAT"
	}
	return "Cannot deserialize value of type `" + class + "` from " + kind + " value (token `JsonToken." + token + "`)"
}

// checkScalar returns the error for a value that is not "text" or "int". Jackson converts any scalar to text, and text to a
// number if possible.
func checkScalar(value []byte, kind string, at int) *Error {
	compound := value[0] == '{' || value[0] == '['
	switch {
	case kind == "text" && compound:
		return &Error{exception: mismatchedInput, reason: unexpectedToken("java.lang.String", value), at: at}
	case kind == "int" && (compound || value[0] == 't' || value[0] == 'f'):
		return &Error{exception: mismatchedInput, reason: unexpectedToken("int", value), at: at}
	case kind == "int" && value[0] == '"':
		var text string
		_ = json.Unmarshal(value, &text) // the JSON is valid
		if _, err := strconv.ParseInt(strings.TrimSpace(text), 10, 32); err != nil && !java.IsBlank(text) {
			return &Error{exception: invalidFormat, reason: fmt.Sprintf("Cannot deserialize value of type `int` from String %q: not a valid `int` value", text), at: at}
		}
	}
	return nil
}

// located returns the reason with the position of the value. The source is Jackson's description of the JSON.
func (e *Error) located(text, source string) string {
	before := text[:e.at]
	return fmt.Sprintf("%s\n at [Source: %s; line: %d, column: %d]", e.reason, source, strings.Count(before, "\n")+1, e.at-strings.LastIndex(before, "\n"))
}

// Message returns Spring's message for an unreadable request body and the messages of its causes. Without a source, the
// message is shorter and has no causes.
func (e *Error) Message(body []byte, source string) (message string, causes []string) {
	message = "JSON parse error: " + e.reason
	if source == "" {
		return message, nil
	}
	full := e.located(string(body), "("+source+")")
	if len(e.path) > 0 {
		full += " (through reference chain: " + strings.Join(e.path, "->") + ")"
	}
	return message + "; nested exception is " + e.exception + ": " + full, []string{full}
}

// Explain returns the message for a parameter whose outermost JSON value has the wrong type. It is empty for the right type,
// for null and for malformed JSON.
func (t Type) Explain(text string) string {
	value := strings.TrimSpace(text)
	if !json.Valid([]byte(value)) || value == "null" || t.List == (value[0] == '[') && (t.List || value[0] == '{') {
		return ""
	}
	e := Error{reason: t.mismatch([]byte(value)), at: strings.Index(text, value)}
	return e.located(text, `(String)"`+text+`"`)
}

// ExplainSyntax returns the message for a parameter with malformed JSON.
func ExplainSyntax(text string) string {
	return syntaxError([]byte(text)).located(text, `(String)"`+text+`"`)
}

package redact

import (
	"encoding/json"
	"html"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// decoded is a text without its escapes or quotes. For each byte, it knows the part of the source that the byte comes from.
type decoded struct {
	text         []byte
	starts, ends []int
}

// add appends what a part of the source stands for.
func (d *decoded) add(meaning string, from, to int) {
	d.text = append(d.text, meaning...)
	for range len(meaning) {
		d.starts = append(d.starts, from)
		d.ends = append(d.ends, to)
	}
}

// keep appends a part of the source as it is.
func (d *decoded) keep(source string, from, to int) {
	for i := from; i < to; i++ {
		d.add(source[i:i+1], i, i+1)
	}
}

// escaping is a way to write special characters.
type escaping struct {
	// first has the characters with which an escape can begin.
	first    string
	escape   *regexp.Regexp
	unescape func(string) string
}

var (
	inPath  = escaping{"%", regexp.MustCompile(`%[[:xdigit:]]{2}`), unescapeQuery}
	inQuery = escaping{"%+", regexp.MustCompile(`%[[:xdigit:]]{2}|\+`), unescapeQuery}
	// withBackslash is the escaping of JSON, of Go, and of the trace of a shell.
	withBackslash = escaping{
		`\`, regexp.MustCompile(`\\(u[dD][89abAB]\w\w\\u\w{4}|u[[:xdigit:]]{4}|U[[:xdigit:]]{8}|x[[:xdigit:]]{2}|[0-7]{3}|.)`),
		unescapeBackslash,
	}
	inHTML         = escaping{"&", regexp.MustCompile(`&#?\w+;`), html.UnescapeString}
	inSingleQuotes = escaping{"'", regexp.MustCompile(`'\\''|'"'"'`), func(string) string { return "'" }}

	escapings = []escaping{inPath, inQuery, withBackslash, inHTML, inSingleQuotes}
)

func unescapeQuery(escape string) string {
	text, _ := url.QueryUnescape(escape) // the patterns match only valid escapes
	return text
}

func unescapeBackslash(escape string) string {
	quoted := `"` + escape + `"`
	if text, err := strconv.Unquote(quoted); err == nil {
		return text
	}

	text := escape[1:]
	_ = json.Unmarshal([]byte(quoted), &text) // only JSON has pairs of surrogates; other escapes stand for their character
	return text
}

// isIn reports whether a text has an escape.
func (e escaping) isIn(text string) bool {
	return strings.ContainsAny(text, e.first) && e.escape.MatchString(text)
}

// search calls find with the unescaped text, and returns the places in the source.
func (e escaping) search(source string, find func(string) []place) []place {
	if !e.isIn(source) {
		return find(source)
	}

	var d decoded
	done := 0
	for _, at := range e.escape.FindAllStringIndex(source, -1) {
		d.keep(source, done, at[0])
		d.add(e.unescape(source[at[0]:at[1]]), at[0], at[1])
		done = at[1]
	}
	d.keep(source, done, len(source))

	places := find(string(d.text))
	for i, p := range places {
		places[i].from = d.starts[p.from]
		places[i].to = d.ends[p.to-1]
	}
	return places
}

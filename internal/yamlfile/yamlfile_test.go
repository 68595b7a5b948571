package yamlfile

import (
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"
)

type sample struct {
	Name  string            `yaml:"name"`
	Text  *string           `yaml:"text,omitempty"`
	Count int               `yaml:"count,omitempty"`
	Items []item            `yaml:"items,omitempty"`
	Texts map[string]string `yaml:"texts,omitempty"`
}

type item struct {
	ID string `yaml:"id"`
}

func encodeUTF16(s string, littleEndian bool) string {
	var b strings.Builder
	for _, u := range utf16.Encode([]rune(s)) {
		high, low := byte(u>>8), byte(u)
		if littleEndian {
			high, low = low, high
		}
		b.Write([]byte{high, low})
	}
	return b.String()
}

// TestEncodings: editors save the same file in several ways, and all that mark their encoding are read.
func TestEncodings(t *testing.T) {
	const text = "name: 订单服务 😀\r\ncount: 3\r\n"
	for what, file := range map[string]string{
		"UTF-8": text, "UTF-8 with mark": "\ufeff" + text,
		"UTF-16 LE": encodeUTF16("\ufeff"+text, true), "UTF-16 BE": encodeUTF16("\ufeff"+text, false),
	} {
		var s sample
		if _, err := Decode("f", []byte(file), &s); err != nil || s.Name != "订单服务 😀" || s.Count != 3 {
			t.Errorf("%s: found %+v, %v", what, s, err)
		}
	}
}

// TestStringsAreTakenAsWritten: a version 1.10 is not 1.1.
func TestStringsAreTakenAsWritten(t *testing.T) {
	for _, text := range []string{"1.10", "0x1F", "1_000", "010", "True", "yes", "+.inf", "2026-01-01", "10.0.0.1", "-5"} {
		var s sample
		_, err := Decode("f", []byte("name: "+text+" # comment\ntexts: {"+text+": "+text+"}\n"), &s)
		if err != nil || s.Name != text || !reflect.DeepEqual(s.Texts, map[string]string{text: text}) {
			t.Errorf("%s: found %+v, %v", text, s, err)
		}
	}
}

// TestMistakes: each is reported with its line, what was found and what to do.
func TestMistakes(t *testing.T) {
	for _, c := range []struct{ yaml, says string }{
		{"", "f:1: expected some of the keys count, items, name, text, texts, found an empty file: add one, or write {} for none"},
		{"# nothing\n---\n", "f:1: expected some of the keys"},
		{"name: a\n---\nname: b\n", "f:2: expected one document, found a second one after ---: put it into another file"},
		{"name: a\ntext: \xb6\xa9\xb5\xa5\n", "f:2: expected UTF-8, found other bytes, such as those of GBK: save the file as UTF-8"},
		{"name: a\ntext:\n  server:\n    port: 1\n", "f:3: text: expected a text, found keys with values: write | after the key, so that the indented lines below it are the text"},
		{"name: a\ntext: {b: 1}\n", "put it in quotes if the braces belong to the text, or else write a single value"},
		{"name: a\ntext: [b]\n", "f:2: text: expected a text, found a list: put it in quotes if the brackets belong to the text, or else write a single value"},
		{"name: a\ntext:\n- b\n", "f:3: text: expected a text, found a list: write a single value after the key, or | if the lines below it are the text"},
		{"abc\x00\xff", "f:1: expected text, found a zero byte"},
		{"name: a\ntext:\n", `f:2: text: expected a text, found nothing: write it, or "" for an empty one`},
		{"name: a\ntexts:\n  <<: {a: b}\n", "f:3: texts: expected a key, found << to merge others: write the keys out here"},
		{"name: a\ncount: 0443\n", "f:2: count: expected a whole number without a leading 0, found 0443"},
		{"name: a\ntexts:\n  password: !s3cret\n", "expected a text, found a value that begins with !: put it in quotes"},
		{"name: &a b\n", "f:1: name: expected a value, found an anchor or a reference to one: write the value out"},
		{"name:\u00a0a\ncount: 1\n", "(the line has U+00A0 in place of a space, which looks like one: type a space)"},
		{"name: a\nitems:\n  - id:\u3000a\n", "(the line has U+3000 in place of a space"},
		{"name: a\nitems:\n\u00a0 - id: a\n    ix: b\n", "f:3: expected YAML, found a mistake: the line is indented too far"},
		{"name：a\ncount: 1\n", "(the colon after the key is the full-width one, U+FF1A: type an ASCII colon and a space)"},
		{"name: a\nitems:\n\t- id: a\n", "f:3: expected YAML, found a mistake: a value cannot begin with a tab, @, ` or %: put it in quotes (the line is indented by a tab: use spaces)"},
		{"count: x\ntitle: a\n", "f:1: count: expected a whole number, found the text \"x\"\nf:1: expected the key \"name\", found none: add it\nf:2: expected one of the keys"},
	} {
		var s sample
		if _, err := Decode("f", []byte(c.yaml), &s); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%q: expected\n%s\nfound\n%v", c.yaml, c.says, err)
		}
	}
}

// TestPositions: checks of the content can name lines too.
func TestPositions(t *testing.T) {
	var s sample
	p, err := Decode("f", []byte("name: a\nitems:\n  - id: a\n  - id: b\n"), &s)
	if err != nil || p.Of("items[1]") != "f:4: items[1]" || (Positions{}).Of("items[1]") != "items[1]" {
		t.Errorf("found %q, %v", p.Of("items[1]"), err)
	}
}

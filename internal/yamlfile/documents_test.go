package yamlfile

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
)

type nested struct {
	T string            `yaml:"t,omitempty"`
	N float64           `yaml:"n,omitempty"`
	B bool              `yaml:"b,omitempty"`
	L []string          `yaml:"l,omitempty"`
	M map[string]string `yaml:"m,omitempty"`
	S []nested          `yaml:"s,omitempty"`
}

var styles = []string{
	"t: a\nn: 1.5\nb: true\nl:\n- a\n- 'b'\nm:\n  k: v # comment\n  \"q\": 0x1F\n",
	"s:\n  - t: |\n      a: [\n\n      - b\n    l: [a, b,]\n  -\n    t: >-\n      c\n      d\n  - {}\n",
	"{\n  \"t\": \"\\u00e9\\/ 订😀\",\n  \"s\": [{\"n\":1}, {m: {a: b, c: d}}],\n  l: []\n}\n",
	"%YAML 1.1\n---\nm:\n  ? k\n  : b\n  !!binary YQ==: c\nt: !!binary |\n  YQ==\n...\n",
	"# comment\r\nt: a\r\n  b\r\nl:\r\n  - \"c\r\n    d\"\r\ns: [t: a, n: 2]\r\n",
	"s: [\n  t: a,\n  n: 1\n  ]\nm: {\n  a:\n    b\n  }\nt:\n  !!binary\n  YQ==\nl:\n  - |2+\n     a\n  - |\n",
}

// randomFile returns one of the styles with a few typing mistakes.
func randomFile(random *rand.Rand) string {
	typed := []string{"", "", " ", "  ", "\n", "\n  ", "\t", "- ", ": ", ",", "[", "]", "{", "}", "#", "'", `"`, "|", "? ", "&a ", "*a", "x",
		"t: ", "!!binary ", "---\n"}
	file := []rune(styles[random.IntN(len(styles))])
	for range random.IntN(4) {
		i := random.IntN(len(file))
		file = slices.Replace(file, i, min(len(file), i+random.IntN(3)), []rune(typed[random.IntN(len(typed))])...)
	}
	return string(file)
}

func TestAllStylesAreRead(t *testing.T) {
	for _, file := range styles {
		if _, err := Decode("f", []byte(file), &nested{}); err != nil {
			t.Errorf("%q: %v", file, err)
		}
	}
}

func TestUnusualTextsAreRead(t *testing.T) {
	long := strings.Repeat("k ", 1000) + "k"
	for file, expected := range map[string]map[string]string{
		`m: {a: "\/ \\/ \U0001F600", b: '\/ \ud83d\ude00'}`: {"a": `/ \/ 😀`, "b": `\/ \ud83d\ude00`},
		"m: {a: :*:*}":                                                 {"a": ":*:*"},
		"m:\n  a: 'b'\n  \t\n\t# c\n":                                  {"a": "b"},
		"m:\n  a: |\n    \tb\n    \t\n    c\n":                         {"a": "\tb\n\t\nc\n"},
		"m: {path: /a?b=c, b: why?}":                                   {"path": "/a?b=c", "b": "why?"},
		"m:\n  a: x\u0085y\u2028z\n  b: |\n    \x1b[0m\x7f\n":          {"a": "x\u0085y\u2028z", "b": "\x1b[0m\x7f\n"},
		"m: {a: \"\\U0010f000\", b: \U0010f001\x01}":                   {"a": "\U0010f000", "b": "\U0010f001\x01"},
		"m:\n  " + long + ": a\n  " + strconv.Quote("\t"+long) + ": b": {long: "a", "\t" + long: "b"},
		"m:\n  a: |\n    " + long + ": b\n":                            {"a": long + ": b\n"},
	} {
		var found nested
		if _, err := Decode("f", []byte(file), &found); err != nil || !reflect.DeepEqual(found.M, expected) {
			t.Errorf("%.80q: found %.80q, %v", file, found.M, err)
		}
	}
}

func TestSyntaxErrorsNameTheirLine(t *testing.T) {
	const before, after = "s:\n  - t: a\n    n: 1\n\n  # comment\n  - t: b\n", "\n\n# comment\n  - t: c\n    n: 2\nb: true\n"
	for mistake, says := range map[string]string{
		"   n: 1":               "an item of a list needs a -",
		" n: 1":                 "the indentation differs",
		"      n: 1":            "the line is indented too far",
		"    m: a: b":           "needs quotes",
		"    n 1":               "a key needs a colon",
		"    n:1":               "a key needs a colon",
		"\tn: 1":                "indented by a tab",
		"    l: [a, b":          "the closing ] is missing",
		"    m: {a: b":          "the closing } is missing",
		"    l: [a, b]]":        "a quote or bracket ends too early",
		"    l: - a":            "a list must begin in the line below",
		"    m: 'it's'":         "a quote or bracket ends too early",
		"    m: \"open":         "the closing quote is missing",
		`    m: "C:\data"`:      "a backslash in double quotes",
		"    m: @profile@":      "put it in quotes",
		"    m: *secret":        "expected an anchor for the alias",
		"    m: a\x00":          "a zero byte",
		`    m: "\ud83d\ude00"`: "half of a surrogate pair",
	} {
		_, err := Decode("f", []byte(before+mistake+after), &nested{})
		if err == nil || !strings.HasPrefix(err.Error(), "f:7: ") || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: expected line 7 and %q, found %v", mistake, says, err)
		}
	}
}

// TestRandomFilesAreReadAlikeInAllEncodings also expects that each error names a line of the file.
func TestRandomFilesAreReadAlikeInAllEncodings(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 2000 {
		file := randomFile(random)
		var expected nested
		_, invalid := Decode("f", []byte(file), &expected)
		if invalid != nil {
			var line int
			if fmt.Sscanf(invalid.Error(), "f:%d:", &line); line < 1 || line > 1+strings.Count(file, "\n")+strings.Count(file, "\r") {
				t.Errorf("%q: expected a line of the file, found %v", file, invalid)
			}
		}

		for _, saved := range []string{"\ufeff" + file, encodeUTF16("\ufeff"+file, true), encodeUTF16("\ufeff"+file, false)} {
			var found nested
			if _, err := Decode("f", []byte(saved), &found); fmt.Sprint(err) != fmt.Sprint(invalid) || !reflect.DeepEqual(found, expected) {
				t.Errorf("%q: expected %+v, %v, found %+v, %v", saved, expected, invalid, found, err)
			}
		}
	}
}

func TestControlCharactersStayAsTheyAre(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	characters := []rune("a订\x01\x1b\x7f\u0085\u009f\u2028\u2029\ufeff\ufffe\uffff\U0010f000\U0010f001")
	for range 500 {
		var text string
		for range 1 + random.IntN(8) {
			text += string(characters[random.IntN(len(characters))])
		}
		file := fmt.Appendf(nil, "# %s\nl:\n- %[1]s\n- '%[1]s'\n- \"%[1]s\"\n- %+[1]q\n- |-\n  %[1]s\n", text)

		var found nested
		if _, err := Decode("f", file, &found); err != nil || !slices.Equal(found.L, slices.Repeat([]string{text}, 5)) {
			t.Fatalf("%+q: found %+q, %v", text, found.L, err)
		}
		if comments, err := Comments("f", file); err != nil || comments != strings.TrimSpace("# "+text)+"\n" {
			t.Fatalf("%+q: found the comments %+q, %v", text, comments, err)
		}
	}
}

func TestMarshaledTextsComeBack(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	pieces := []string{
		"a", "b c", " ", "\t", "\n", "\r\n", "\r", "\x00", "\x1b", "\x7f", "\u0085", "\u00a0", "\u2028", "\u2029", "\ufeff", "\ufffe", "😀", "订", "\xff",
		"?", ":", "#", `"`, "'", `\`, "-", "[", "{", ",", "*", "null", "1", "<<", "---",
	}
	for range 5000 {
		var text string
		for range 1 + random.IntN(4) {
			text += pieces[random.IntN(len(pieces))]
		}
		expected := nested{T: text, S: []nested{{T: text, L: []string{text}}}, M: map[string]string{"k": text}}
		file, err := Marshal(expected)
		if err != nil {
			t.Fatal(err)
		}

		var found nested
		if _, err := Decode("f", file, &found); err != nil || !reflect.DeepEqual(found, expected) {
			t.Errorf("%+q: found %+q in %+q, %v", text, found.T, file, err)
		}
	}
}

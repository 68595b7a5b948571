package yamlfile

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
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
	"{\n  \"t\": \"\\ud83d\\ude00 订😀\",\n  \"s\": [{\"n\":1}, {m: {a: b, c: d}}],\n  l: []\n}\n",
	"%YAML 1.2\n---\nm:\n  ? k\n  : b\n  !!binary YQ==: c\nt: !!binary |\n  YQ==\n...\n",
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

func TestWhatTheLibraryLacksIsRead(t *testing.T) {
	long := strings.Repeat("k ", 1000) + "k"
	for file, expected := range map[string]map[string]string{
		`m: {a: "\/ \\/ \ud83d\ude00", b: '\/ \ud83d\ude00'}`: {"a": `/ \/ 😀`, "b": `\/ \ud83d\ude00`},
		"m: {a: :*:*}":                                                 {"a": ":*:*"},
		"m:\n  a: 'b'\n  \t\n\t# c\n":                                  {"a": "b"},
		"m:\n  a: |\n    \tb\n    \t\n    c\n":                         {"a": "\tb\n\t\nc\n"},
		"m: {path: /a?b=c, b: why?}":                                   {"path": "/a?b=c", "b": "why?"},
		"m:\n  a: x\u0085y\u2028z\n  b: |\n    \x1b[0m\x7f\n":          {"a": "x\u0085y\u2028z", "b": "\x1b[0m\x7f\n"},
		"m: {a: \"\\ufdd00\\ufdd0\", b: \ufdd00\ufdd0}":                {"a": "\ufdd00\ufdd0", "b": "\ufdd00\ufdd0"},
		"m:\n  " + long + ": a\n  " + strconv.Quote("\t"+long) + ": b": {long: "a", "\t" + long: "b"},
		"m:\n  a: |\n    " + long + ": b\n":                            {"a": long + ": b\n"},
	} {
		var found nested
		if _, err := Decode("f", []byte(file), &found); err != nil || !reflect.DeepEqual(found.M, expected) {
			t.Errorf("%.80q: found %.80q, %v", file, found.M, err)
		}
	}
}

// The library names no line for most of these, or that of the enclosing block.
func TestSyntaxErrorsNameTheirLine(t *testing.T) {
	const before, after = "s:\n  - t: a\n    n: 1\n\n  # comment\n  - t: b\n", "\n\n# comment\n  - t: c\n    n: 2\nb: true\n"
	for mistake, says := range map[string]string{
		"   n: 1":          "an item of a list needs a -",
		" n: 1":            "the indentation differs",
		"      n: 1":       "the line is indented too far",
		"    m: a: b":      "needs quotes",
		"    n 1":          "a key needs a colon",
		"    n:1":          "a key needs a colon",
		"\tn: 1":           "indented by a tab",
		"    l: [a, b":     "the closing ] is missing",
		"    m: {a: b":     "the closing } is missing",
		"    l: [a, b]]":   "a quote or bracket ends too early",
		"    l: - a":       "a list must begin in the line below",
		"    m: 'it's'":    "a quote or bracket ends too early",
		"    m: \"open":    "the closing quote is missing",
		`    m: "C:\data"`: "a backslash in double quotes",
		"    m: @profile@": "put it in quotes",
		"    m: *secret":   "expected an anchor for the alias",
		"    m: a\x00":     "control characters",
	} {
		_, err := Decode("f", []byte(before+mistake+after), &nested{})
		if err == nil || !strings.HasPrefix(err.Error(), "f:7: ") || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: expected line 7 and %q, found %v", mistake, says, err)
		}
	}
}

func TestNoPrefixOfAValidFileIsRefused(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	var files [][]byte
	for i := range 1000 {
		file := []byte(randomFile(random))
		if i%10 == 0 {
			file = []byte(encodeUTF16("\ufeff"+string(file), i%20 == 0))
		}
		files = append(files, file)
	}

	for _, file := range testenv.Some(t, files, 150) {
		_, invalid := Decode("f", file, &nested{})
		for n := 4; n <= len(file); n++ {
			if err := CheckPrefix("f", file[:n], &nested{}); err != nil && invalid == nil {
				t.Errorf("%q of %q: %v", file[:n], file, err)
				break
			}
		}
	}
}

package yamlfile

import (
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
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
	"s: [\n  t: a\n  n: 1\n  ]\nm: {\n  a:\n    b\n  }\nt:\n  !!binary\n  YQ==\nl:\n  - |2+\n     a\n  - |\n",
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

func decodeWithLibrary(text string) (value nested, positions Positions, ok bool) {
	file, err := parser.ParseBytes([]byte(text), 0, parser.AllowDuplicateMapKey())
	if err != nil {
		return value, positions, false
	}
	docs := slices.DeleteFunc(file.Docs, func(d *ast.DocumentNode) bool { return d.Body == nil || d.Body.Type() == ast.DirectiveType })
	if len(docs) != 1 {
		return value, positions, false
	}
	d := newDecoder("f", text)
	d.decode(docs[0].Body, "", reflect.ValueOf(&value).Elem())
	return value, d.positions, d.mistakes == nil
}

// tagAtLineEnd matches a tag with a block in the next line. That is valid, but the library refuses it.
var tagAtLineEnd = regexp.MustCompile(`!!binary\s*\n\s*[|>]`)

func TestSameMeaningAsWithTheLibrary(t *testing.T) {
	for _, file := range styles {
		if _, _, ok := decodeWithLibrary(file); !ok {
			t.Errorf("expected a valid file, found %q", file)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		file := randomFile(random)
		expected, expectedPositions, ok := decodeWithLibrary(file)
		if !ok && tagAtLineEnd.MatchString(file) {
			continue
		}
		var found nested
		positions, err := Decode("f", []byte(file), &found)
		if ok != (err == nil) || ok && (!reflect.DeepEqual(found, expected) || !reflect.DeepEqual(positions, expectedPositions)) {
			t.Errorf("%q: expected %v (valid: %t), found %v, %v", file, expected, ok, found, err)
		}
	}
}

func TestNoPrefixOfAValidFileIsRefused(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for i := range 1000 {
		file := []byte(randomFile(random))
		if i%10 == 0 {
			file = []byte(encodeUTF16("\ufeff"+string(file), i%20 == 0))
		}
		_, invalid := Decode("f", file, &nested{})
		for n := 4; n <= len(file); n++ {
			if err := CheckPrefix("f", file[:n], &nested{}); err != nil && invalid == nil {
				t.Errorf("%q of %q: %v", file[:n], file, err)
				break
			}
		}
	}
}

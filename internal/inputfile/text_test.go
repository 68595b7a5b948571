package inputfile

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func TestTextIsTheSameInAllEncodings(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"a", " ", "\t", "\n", "\r\n", "é", "订单", "😀", "\u0085", "x\ufeff"}
	encodings := []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	}
	path := filepath.Join(t.TempDir(), "f")

	for range 50 {
		var expected []byte
		for range random.IntN(1 << random.IntN(16)) {
			expected = append(expected, pieces[random.IntN(len(pieces))]...)
		}
		for _, e := range encodings {
			content, _ := e.NewEncoder().Bytes(expected)
			os.WriteFile(path, content, 0o644)

			if found, err := ReadText(path, MiB); err != nil || !bytes.Equal(found, expected) {
				t.Fatalf("%v: ReadText of %.40q: found %.40q, %v", e, expected, found, err)
			}
			if found, err := Text("f", content); err != nil || found != string(expected) {
				t.Fatalf("%v: Text of %.40q: found %.40q, %v", e, expected, found, err)
			}
		}
	}
}

func TestInvalidUTF8IsNeverReplaced(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	pieces := []string{"a", "\n", "订", "\ufffd", "\xb6\xa9", "\xe9", "\xf0\x9f"}

	for range 1000 {
		var expected string
		for range random.IntN(6) {
			expected += pieces[random.IntN(len(pieces))]
		}
		for _, mark := range []string{"", "\ufeff"} {
			content := []byte(mark + expected)
			if found := ToUTF8(content); string(found) != expected {
				t.Fatalf("ToUTF8 of %q: found %q", content, found)
			}
			if found, err := Text("f", content); (err == nil) != utf8.ValidString(expected) || err == nil && found != expected {
				t.Fatalf("Text of %q: found %q, %v", content, found, err)
			}
		}
	}
}

func TestTextNamesTheCause(t *testing.T) {
	for content, says := range map[string]string{
		"a\n# \xb6\xa9\xb5\xa5\n": "f:2: expected UTF-8, found other bytes, such as those of GBK: save the file as UTF-8",
		"a\x00:\x00":              "f:1: expected text, found a zero byte, as in archives and in UTF-16 without a byte order mark",
		"\xff\xfea":               "f:1: expected UTF-8, found damaged UTF-16",
		"\xff\xfe\x3d\xd8a\x00":   "f:1: expected UTF-8, found damaged UTF-16",
	} {
		if _, err := Text("f", []byte(content)); !strings.Contains(fmt.Sprint(err), says) {
			t.Errorf("%q: expected %s, found %v", content, says, err)
		}
	}
}

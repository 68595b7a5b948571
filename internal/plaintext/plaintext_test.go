package plaintext_test

import (
	"encoding/xml"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"服务 ünï 😀 \ufffd\n\tx":        "服务 ünï 😀 \ufffd\n\tx",
		"\x1b[31mred\x00\a\r\x7f":     `\x1b[31mred\x00\a\r\x7f`,
		"cut \xe6\x9c":                `cut \xe6\x9c`,
		"\u0085 \u202e \u2028 \ufffe": `\u0085 \u202e \u2028 \ufffe`,
		`C:\x1b`:                      `C:\x1b`,
	} {
		if got := plaintext.Escape(text); got != want {
			t.Errorf("%q: expected %s, found %s", text, want, got)
		}
	}
	if got := plaintext.Line("a\nb\tc"); got != `a\nb\tc` {
		t.Errorf("found %s", got)
	}
}

func FuzzEscape(f *testing.F) {
	f.Add("\x1b\xff\ufffe\x00")
	f.Fuzz(func(t *testing.T, text string) {
		escaped := plaintext.Escape(text)
		if again := plaintext.Escape(escaped); again != escaped {
			t.Errorf("escaped again, %q becomes %q", escaped, again)
		}
		if strings.ContainsFunc(escaped, func(r rune) bool { return r < ' ' && r != '\n' && r != '\t' }) {
			t.Errorf("%q holds a control character", escaped)
		}
		if err := xml.Unmarshal([]byte("<a><![CDATA["+strings.ReplaceAll(escaped, "]]>", "")+"]]></a>"), new(string)); err != nil {
			t.Errorf("%q is not allowed in XML: %v", escaped, err)
		}
	})
}

func TestCut(t *testing.T) {
	for text, want := range map[string]string{"": "", "abc": "abc", "日本語": "日本語", "abcd": "ab…", "日本語で": "日本…"} {
		if got := plaintext.Cut(text, 3); got != want {
			t.Errorf("%q: expected %q, found %q", text, want, got)
		}
	}
	if got := plaintext.Cut("\xff\xff\xff\xff", 3); !strings.HasSuffix(got, "…") || utf8.RuneCountInString(got) != 3 {
		t.Errorf("found %q", got)
	}
}

func TestList(t *testing.T) {
	for items, want := range map[string]string{"": "", "a": "a", "a b": "a, b", "a b c d": "a, b and 2 more"} {
		if found := plaintext.List(strings.Fields(items), ", ", 2); found != want {
			t.Errorf("expected %q, found %q", want, found)
		}
	}
}

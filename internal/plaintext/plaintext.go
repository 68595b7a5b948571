// Package plaintext makes texts of users and servers safe for terminals, XML and error messages.
package plaintext

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"al.essio.dev/pkg/shellescape"
)

// Escape writes invisible and invalid characters as Go escapes: control characters, bidirectional marks, invalid UTF-8 and code
// points without a character. It keeps line breaks and tabs.
func Escape(text string) string {
	var b strings.Builder
	for i, r := range text {
		switch {
		case r == utf8.RuneError && !strings.HasPrefix(text[i:], string(utf8.RuneError)):
			fmt.Fprintf(&b, `\x%02x`, text[i])
		case r == '\n' || r == '\t' || strconv.IsGraphic(r):
			b.WriteRune(r)
		default:
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return b.String()
}

// Line is Escape for a single line: it also escapes line breaks and tabs.
func Line(text string) string {
	return strings.NewReplacer("\n", `\n`, "\t", `\t`).Replace(Escape(text))
}

// Continued is Escape for a text that may need several lines, such as a reason with the output of a program. It puts a bar before each
// further line, so that no such line can pass for a line of the report.
func Continued(text string) string {
	return strings.ReplaceAll(Escape(strings.TrimRight(text, "\n")), "\n", "\n| ")
}

// Cut shortens a text to at most that many characters, including the final "…".
func Cut(text string, most int) string {
	count := 0
	for i := range text {
		if count++; count == most {
			if _, size := utf8.DecodeRuneInString(text[i:]); i+size < len(text) {
				return text[:i] + "…"
			}
		}
	}
	return text
}

// List joins the first items, and counts the others: "a, b and 3 more".
func List(items []string, separator string, most int) string {
	if len(items) <= most {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:most], separator), len(items)-most)
}

// Code returns Markdown that shows a text as it is. Otherwise parts of it could be links or HTML, or mention people.
func Code(text string) string {
	return "`" + strings.ReplaceAll(Line(text), "`", "'") + "`"
}

// ShellWord quotes a text so that a shell takes it as one word, even if the text is empty.
func ShellWord(text string) string { return shellescape.Quote(text) }

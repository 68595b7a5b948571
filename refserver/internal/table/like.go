package table

import (
	"strings"
	"unicode/utf8"
)

// Like returns a function that reports whether a text matches a pattern of SQL's LIKE: % stands for any text and _ for any
// character. With escapes, a character after a backslash stands for itself.
func Like(pattern string, escapes bool) func(text string) bool {
	escapes = escapes && strings.Contains(pattern, `\`)
	inner := strings.Trim(pattern, "%")
	if escapes || strings.ContainsAny(inner, "%_") {
		return func(text string) bool { return isLike(text, pattern, escapes) }
	}
	begins := strings.HasPrefix(pattern, "%")
	ends := strings.HasSuffix(pattern, "%")
	switch {
	case begins && ends:
		return func(text string) bool { return strings.Contains(text, inner) }
	case begins:
		return func(text string) bool { return strings.HasSuffix(text, inner) }
	case ends:
		return func(text string) bool { return strings.HasPrefix(text, inner) }
	}
	return func(text string) bool { return text == pattern }
}

// isLike goes back to the last % if the rest does not match.
func isLike(text, pattern string, escapes bool) bool {
	p, t := 0, 0
	percent, resume := -1, 0 // index of the last %, and of the text that is compared with the pattern after it
	for t < len(text) {
		escaped := escapes && p+1 < len(pattern) && pattern[p] == '\\'
		switch {
		case escaped && pattern[p+1] == text[t]:
			p += 2
			t++
		case !escaped && p < len(pattern) && pattern[p] == '%':
			percent = p
			resume = t
			p++
		case !escaped && p < len(pattern) && pattern[p] == '_':
			p++
			t = next(text, t)
		case !escaped && p < len(pattern) && pattern[p] == text[t]:
			p++
			t++
		case percent >= 0:
			resume = next(text, resume)
			p = percent + 1
			t = resume
		default:
			return false
		}
	}
	return strings.Trim(pattern[p:], "%") == ""
}

// next returns the index of the character after the one at i.
func next(text string, i int) int {
	_, size := utf8.DecodeRuneInString(text[i:])
	return i + size
}

package yamlfile

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// masks hides from the library what YAML 1.2, JSON or a snapshot can have, but what the library refuses or reads otherwise. Each such
// piece is replaced by its number between two marks, which is ordinary text in every place, and is put back into the values.
type masks struct {
	pieces  []string
	numbers map[string]int
}

// mark is a noncharacter of Unicode. A file that has it all the same gets it masked.
const mark = "\ufdd0"

// longestKey is a little less than the 1024 characters that the library allows a key.
const longestKey = 1000

var (
	// version matches the directive of YAML 1.2 at the start of a file. The library accepts only that of 1.1.
	version = regexp.MustCompile(`\A(?:[ \t]*(?:#.*)?\r?\n)*%YAML +1\.2`)
	// escape matches those that JSON has and the library lacks, and those of the mark.
	escape = regexp.MustCompile(`\A\\(?:/|u(?i:d[89ab][[:xdigit:]]{2}\\ud[c-f][[:xdigit:]]{2}|fdd0)|U(?i:0000fdd0))`)
	// writtenKey matches a line that begins with a key of metadata as snapshots have it: quoted, plain or binary.
	writtenKey = regexp.MustCompile(`\A +(?:"((?:[^"\\]|\\.)+)"|(?:!!binary )?([\w/+][\w ./@+=-]*)):\s`)
)

func (m *masks) hide(text string) string {
	if directive := version.FindString(text); directive != "" {
		text = strings.TrimSuffix(directive, "2") + "1" + text[len(directive):]
	}
	var masked strings.Builder
	done := 0
	replace := func(start, end int) {
		masked.WriteString(text[done:start])
		masked.WriteString(m.add(text[start:end]))
		done = end
	}
	offset := 0
	for line := range strings.Lines(text) {
		start, end := longKey(line)
		if end > 0 {
			replace(offset+start, offset+end)
		}
		for i := end; i < len(line); {
			length, hidden := nextPiece(line, i)
			if hidden {
				replace(offset+i, offset+i+length)
			}
			i += length
		}
		offset += len(line)
	}
	if done == 0 {
		return text
	}
	masked.WriteString(text[done:])
	return masked.String()
}

// longKey returns the place of a key that is too long for the library, or zeros. Each mask in a key makes it longer.
func longKey(line string) (start, end int) {
	const longestWithMasks = longestKey / 8
	if len(line) < longestWithMasks || !strings.Contains(line[longestWithMasks:], ":") {
		return 0, 0
	}
	places := writtenKey.FindStringSubmatchIndex(line)
	if places == nil || places[1] < longestWithMasks {
		return 0, 0
	}
	return max(places[2], places[4]), max(places[3], places[5])
}

// nextPiece returns the length of the character or escape at a position of a line, and whether it must be masked.
func nextPiece(line string, i int) (length int, hidden bool) {
	switch c := line[i]; {
	case c == '?': // in brackets, the library ends a text without quotes here, as in {path: /a?b}
		return 1, i > 0 && !strings.ContainsRune(" \t\r[{,", rune(line[i-1]))
	case c == ':': // in brackets, the library lets no text begin with a colon, as in {resource: :*:*}
		before := strings.TrimRight(line[max(0, i-4):i], " ")
		beginsValue := strings.HasSuffix(before, "[") || strings.HasSuffix(before, ",") || strings.HasSuffix(line[:i], ": ")
		return 1, beginsValue && i+1 < len(line) && line[i+1] > ' '
	case c == '\\' && strings.HasPrefix(line[i:], `\\`):
		return 2, false
	case c == '\\':
		found := escape.FindString(line[i:min(len(line), i+len(`\ud83d\ude00`))])
		return max(1, len(found)), found != ""
	case c >= ' ' && c <= '~', c == '\t', c == '\n', c == '\r', c == 0: // the library refuses 0, as no text has it
		return 1, false
	}
	r, length := utf8.DecodeRuneInString(line[i:])
	isControl := r < 0xA0 || r == 0xFFFE || r == 0xFFFF
	endsLine := r == '\u2028' || r == '\u2029' // only in YAML 1.1
	return length, isControl || endsLine || r == '\ufeff' || string(r) == mark
}

func (m *masks) add(piece string) string {
	number, known := m.numbers[piece]
	if !known {
		if m.numbers == nil {
			m.numbers = map[string]int{}
		}
		number = len(m.pieces)
		m.numbers[piece] = number
		m.pieces = append(m.pieces, piece)
	}
	return mark + strconv.Itoa(number) + mark
}

// reveal puts the pieces back into a value. In double quotes, it reads their escapes.
func (m *masks) reveal(value string, inDoubleQuotes bool) string {
	if len(m.pieces) == 0 || !strings.Contains(value, mark) {
		return value
	}
	parts := strings.Split(value, mark)
	for i := 1; i < len(parts); i += 2 {
		number, err := strconv.Atoi(parts[i])
		if err != nil || number < 0 || number >= len(m.pieces) { // a prefix can end inside a mask
			continue
		}
		parts[i] = m.pieces[number]
		if inDoubleQuotes {
			parts[i] = unescape(parts[i])
		}
	}
	return strings.Join(parts, "")
}

// unescape reads the escapes of Go, in which snapshots are written, or else those of JSON. YAML has both.
func unescape(piece string) string {
	quoted := `"` + piece + `"`
	if text, err := strconv.Unquote(quoted); err == nil {
		return text
	}
	text := piece
	_ = json.Unmarshal([]byte(quoted), &text) // other pieces stay as they are
	return text
}

package yamlfile

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

var errTooDeep = inputfile.Exceeded("at most %d levels of nesting", maxDepth)

// unfinished explains the messages of the library whose mistake is where a construct begins, not where the library has stopped.
var unfinished = map[string]string{
	"did not find expected ',' or ']'": "a comma or the closing ] is missing",
	"did not find expected ',' or '}'": "a comma or the closing } is missing",
	"found unexpected end of stream":   "the closing quote is missing",
	"could not find expected ':'":      "a key needs a colon and a space after it",
}

// explanations replace other messages of the library that do not say what to change.
var explanations = map[string]string{
	"did not find expected node content":                     "a value or a closing bracket is missing, or a text that begins with a sign needs quotes",
	"did not find expected key":                              "the indentation differs from that of the other keys, or a quote or bracket ends too early",
	"did not find expected '-' indicator":                    "an item of a list needs a - with the same indentation as the others",
	"mapping values are not allowed in this context":         "the line is indented too far, a text with \": \" needs quotes, or the key above lacks \": \"",
	"did not find expected <document start>":                 "more text follows the end of the document",
	"found character that cannot start any token":            "a value cannot begin with a tab, @, ` or %: put it in quotes",
	"found unknown escape character":                         "a backslash in double quotes begins an escape: double it, or use single quotes",
	"found invalid Unicode character escape code":            `an escape is half of a surrogate pair or no character: write the character, or \U and 8 digits`,
	"found incompatible YAML document":                       "only the directive %YAML 1.1 is known: remove the line",
	"block sequence entries are not allowed in this context": "a list must begin in the line below its key",
}

// syntaxError words an error of the library.
func (s *source) syntaxError(err error) error {
	failure, ok := errors.AsType[*yaml.LoadError](err)
	if !ok {
		return fmt.Errorf("%s: %w", s.name, err)
	}

	line := failure.Mark.Line
	switch {
	case strings.HasPrefix(failure.Message, "exceeded max depth"):
		return s.errorAt(line, "%w", errTooDeep)
	case strings.HasPrefix(failure.Message, "unknown anchor"): // the message has the name, which can be a password that begins with *
		return s.errorAt(line, "expected an anchor for the alias, found none: put a text that begins with * in quotes")
	case unfinished[failure.Message] != "":
		line = failure.ContextMark.Line
	}
	line = max(1, min(line, 1+strings.Count(strings.TrimSuffix(s.text, "\n"), "\n"))) // the end of the file counts as a further line
	if s.hint(line) == "" && s.hint(line-1) != "" {
		// A wrong colon or space makes a text of its line, which then goes on in the next one.
		line--
	}
	cause := cmp.Or(unfinished[failure.Message], explanations[failure.Message], failure.Message)
	return s.errorAt(line, "expected YAML, found a mistake: %.200s", cause)
}

func (s *source) errorAt(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %w%s", s.name, line, fmt.Errorf(format, args...), s.hint(line))
}

// lookalike matches the start of a line up to the value. It includes spaces and colons that only look like those of YAML,
// because they were copied from a web page or typed with a Chinese keyboard.
var lookalike = regexp.MustCompile(`^[\s\p{Zs}]*(?:-[\s\p{Zs}]+)*(?:["']?[\w.-]+["']?(?::\p{Zs}|：))?`)

// hint explains a mistake that is caused by invisible differences between characters.
func (s *source) hint(line int) string {
	if s.lines == nil {
		s.lines = strings.Split(s.text, "\n")
	}
	if line < 1 || line > len(s.lines) {
		return ""
	}
	start := lookalike.FindString(fmt.Sprintf("%.1000s", s.lines[line-1]))
	indent := start[:len(start)-len(strings.TrimLeft(start, " \t"))]
	for _, r := range start {
		switch {
		case r == '：':
			return " (the colon after the key is the full-width one, U+FF1A: type an ASCII colon and a space)"
		case r > ' ' && strings.ContainsRune("\u00a0\u3000", r) || r >= '\u2000' && r <= '\u200a' || r == '\u202f':
			return fmt.Sprintf(" (the line has U+%04X in place of a space, which looks like one: type a space)", r)
		}
	}
	if strings.Contains(indent, "\t") {
		return " (the line is indented by a tab: use spaces)"
	}
	return ""
}

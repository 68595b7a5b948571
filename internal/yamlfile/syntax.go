package yamlfile

import (
	"cmp"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

var errTooDeep = inputfile.Exceeded("at most %d levels of nesting", maxDepth)

// Causes of the library that also arise where a text ends too early.
const (
	openList    = "did not find expected ',' or ']'"
	openMapping = "did not find expected ',' or '}'"
	openQuote   = "found unexpected end of stream"
	noValue     = "did not find expected node content"
	noColon     = "could not find expected ':'"
)

// Further causes of the library.
const (
	wrongStart = "found character that cannot start any token"
	afterEnd   = "did not find expected <document start>"
)

// explanations replace the causes of the library that do not say what to change.
var explanations = map[string]string{
	openList:    "a comma or the closing ] is missing",
	openMapping: "a comma or the closing } is missing",
	openQuote:   "the closing quote is missing",
	noValue:     "a value or a closing bracket is missing, or a text that begins with a sign needs quotes",
	noColon:     "a key needs a colon and a space after it",

	"did not find expected key":                      "the indentation differs from that of the other keys, or a quote or bracket ends too early",
	"did not find expected '-' indicator":            "an item of a list needs a - with the same indentation as the others",
	"mapping values are not allowed in this context": "the line is indented too far, a text with \": \" needs quotes, or the key above lacks \": \"",
	afterEnd:                         "more text follows the end of the document",
	wrongStart:                       "a value cannot begin with a tab, @, ` or %: put it in quotes",
	"found unknown escape character": "a backslash in double quotes begins an escape: double it, or use single quotes",
	"block sequence entries are not allowed in this context": "a list must begin in the line below its key",
}

var libraryPrefix = regexp.MustCompile(`^yaml: (line \d+: )?`)

func causeOf(err error) string { return libraryPrefix.ReplaceAllString(err.Error(), "") }

// syntaxError words the error of the library, with the right line.
func (s *source) syntaxError(failed parsed, most int) error {
	cause := causeOf(failed.err)
	if strings.HasPrefix(cause, "exceeded max depth") {
		return s.errorAt(1+strings.Count(s.masked[:failed.read-1], "\n"), "%w", errTooDeep)
	}
	line := s.lineOf(failed, most)
	if strings.HasPrefix(cause, "unknown anchor") { // the cause has the name, which can be a password that begins with *
		return s.errorAt(line, "expected an anchor for the alias, found none: put a text that begins with * in quotes")
	}
	if s.hint(line) == "" && s.hint(line-1) != "" {
		// A wrong colon or space makes a text of its line, which then goes on in the next one.
		line--
	}
	return s.errorAt(line, "expected YAML, found a mistake: %.200s", cmp.Or(explanations[cause], cause))
}

// lineOf finds the line of a mistake, where the library names none or that of the enclosing block. It is the line with which the
// text begins to fail in this way. The search goes back from where the library has stopped, which is mostly within two lines.
func (s *source) lineOf(failed parsed, most int) int {
	var ends []int
	end := 0
	for line := range strings.Lines(s.masked) {
		if end >= failed.read {
			break
		}
		end += len(line)
		ends = append(ends, end)
	}
	slices.Reverse(ends)
	failsOtherwise := func(omitted int) bool {
		err := parse(s.masked[:ends[omitted]], most).err
		return err == nil || err.Error() != failed.err.Error()
	}
	// The text fails alike without its last low lines. Without its last high lines it does not, or nothing is left.
	low := 0
	high := 1
	for high < len(ends) && !failsOtherwise(high) {
		low = high
		high = min(2*high, len(ends))
	}
	omitted := low + sort.Search(high-low-1, func(i int) bool { return failsOtherwise(low + 1 + i) })
	return max(1, len(ends)-omitted)
}

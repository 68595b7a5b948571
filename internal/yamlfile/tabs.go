package yamlfile

import (
	"regexp"
	"strings"
)

// mostTabLines limits the lines that parseWithTabs corrects, because each costs several runs of the library.
const mostTabLines = 100

// tabInBlock is the cause for a text after | whose first line begins with a tab.
const tabInBlock = "found a tab character where an indentation space is expected"

// separation matches the start of a line in which tabs mean no more than spaces: it is empty, a comment, or an item of a list.
var separation = regexp.MustCompile(`\A(?:[ \t]*(?:#|\r?\n|\z)| *-[ \t]+)`)

// parseWithTabs accepts the tabs that YAML allows and the library refuses. They cannot be masked beforehand, because the same line
// can be part of a text, where it must stay as it is.
func (s *source) parseWithTabs(most int) parsed {
	result := parse(s.masked, most)
	for range mostTabLines {
		if result.err == nil || !strings.Contains(s.masked[:result.read], "\t") {
			break
		}
		cause := causeOf(result.err)
		if cause != wrongStart && !strings.Contains(cause, "tab character") {
			break
		}
		lines := strings.SplitAfter(s.masked, "\n")
		number := s.lineOf(result, most)
		line := lines[number-1]
		switch start := separation.FindString(line); {
		case cause == tabInBlock && strings.HasPrefix(line, " "):
			lines[number-1] = strings.Replace(line, "\t", s.masks.add("\t"), 1)
		case strings.Contains(start, "\t"):
			lines[number-1] = strings.ReplaceAll(start, "\t", " ") + line[len(start):]
		default:
			return result
		}
		s.masked = strings.Join(lines, "")
		result = parse(s.masked, most)
	}
	return result
}

package plaintext

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// ClearLine makes a terminal replace the line that it shows last.
const ClearLine = "\r\x1b[K"

// jobCommand matches the start of texts that CI systems run as a command when a job prints them. GitHub Actions takes "::" after any
// white space at the start of a line. It takes "##[" anywhere, as Azure Pipelines does "##vso[".
var jobCommand = regexp.MustCompile(`(?m)^[\s\p{Z}\x{85}]*::|##\w*\[`)

// WithoutCommands escapes one character of each command for a CI system. The escapes are valid in JSON, and keep its values.
func WithoutCommands(text string) string {
	if !strings.Contains(text, "::") && !strings.Contains(text, "##") {
		return text
	}
	return jobCommand.ReplaceAllStringFunc(text, strings.NewReplacer("::", `:\u003a`, "[", `\u005b`).Replace)
}

// control matches the sequences with which nacos-tck clears a line or colours a word, and any other control character except line
// breaks and tabs.
var control = regexp.MustCompile(`\r\x1b\[K|\x1b\[(?:0|3[1-5])m|[\x00-\x08\x0b-\x1f\x7f-\x{9f}]`)

// Console is the last step before stdout or stderr. It escapes control characters and commands for CI systems, whoever has printed
// them. It changes no value of JSON, and no character that a write cuts in two.
//
// It cannot tell the line breaks of a server from those of the program. So a text of a server still needs Line where it is printed,
// or where it enters.
type Console struct {
	// IsTerminal keeps ClearLine and the colours of reports.
	IsTerminal bool

	// line is the end of the unfinished line, where a command may have begun.
	line string
}

// Clean returns what to print for the next piece of the output.
func (c *Console) Clean(text string) string {
	const longestStart = 64

	text = control.ReplaceAllStringFunc(text, c.escapeControl)
	whole := WithoutCommands(c.line + text)
	text = whole[len(c.line):] // only the last character of a command changes, and the line has no whole command

	c.line = whole[strings.LastIndexByte(whole, '\n')+1:]
	if len(c.line) > longestStart {
		c.line = "…" + c.line[len(c.line)-longestStart:]
	}
	return text
}

func (c *Console) escapeControl(found string) string {
	characters := []rune(found)
	if c.IsTerminal && len(characters) > 1 {
		return found
	}

	var b strings.Builder
	for _, r := range characters {
		if unicode.IsControl(r) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

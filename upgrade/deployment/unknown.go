package deployment

import (
	"encoding/hex"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// A value can pass through Compose, Kubernetes, the start script and Spring. So a part that is not known travels inside the text, as
// a marker that none of them splits or expands. The marker has the name of the missing source between two private characters.
const markerStart, markerEnd = "\U0010FFF0", "\U0010FFF1"

var (
	marker = regexp.MustCompile(markerStart + `([0-9a-f]*)` + markerEnd)
	// replacedLater matches the templates of Ansible and Helm, and the encrypted values of Jasypt.
	replacedLater = regexp.MustCompile(`\{\{.*\}\}|^ENC\(.*\)\s*$`)
)

// unknown returns the marker for a text from a source such as "the Secret db".
func unknown(source string) string {
	return markerStart + hex.EncodeToString([]byte(plaintext.Cut(printable(source), 160))) + markerEnd
}

func unknownVariable(name string) string { return unknown("the variable " + name) }

// splitUnknown returns the known parts of a text, and the source of its first unknown part or "".
func splitUnknown(text string) (known, source string) {
	found := marker.FindStringSubmatch(text)
	switch {
	case found != nil:
		name, _ := hex.DecodeString(found[1]) // unknown has encoded the name
		return marker.ReplaceAllString(text, ""), string(name)
	case replacedLater.MatchString(text):
		return "", "a template or an encrypted value"
	}
	return text, ""
}

func isUnknown(text string) bool { return strings.Contains(text, markerStart) }

// printable names the source of each unknown part of a path or a name.
func printable(text string) string {
	return marker.ReplaceAllStringFunc(text, func(part string) string {
		_, source := splitUnknown(part)
		return "<" + source + ">"
	})
}

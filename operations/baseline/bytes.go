package baseline

import (
	"strconv"
	"unicode/utf8"
)

// readable escapes a content that is no text. JSON would give all its invalid bytes one replacement, and so hide that a server has
// damaged them. Earlier editions have stored such replacements.
func (r Reader) readable(content string) string {
	isEarlier := r.For != nil && r.For.Rules.Edition < edition4
	if isEarlier || utf8.ValidString(content) {
		return content
	}
	return "bytes " + strconv.QuoteToASCII(content)
}

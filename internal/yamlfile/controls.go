package yamlfile

import (
	"cmp"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v4"
)

// The substitutes of control characters. There are several times as many as needed.
const firstPrivate, lastPrivate = 0x10F000, 0x10F0FF

// isControl reports whether the library refuses a character, skips it, or takes it for a line break although it is not CR or LF.
func isControl(r rune) bool {
	if r < ' ' {
		return r != '\t' && r != '\n' && r != '\r' && r != 0
	}
	return r >= 0x7F && r < 0xA0 || r == '\u2028' || r == '\u2029' || r == '\ufeff' || r == 0xFFFE || r == 0xFFFF
}

// replaceControls is for the expectations files of releases up to 0.9.0, which wrote control characters without escapes. It replaces
// each by a character for private use that the text lacks. restore puts them back, and is nil if there are none.
func replaceControls(text string) (replaced string, restore *strings.Replacer) {
	if !strings.ContainsFunc(text, isControl) {
		return text, nil
	}

	var pairs []string
	substitutes := map[rune]rune{}
	upper := strings.ToUpper(text)
	isUsed := func(r rune) bool {
		return strings.ContainsRune(text, r) || strings.Contains(upper, fmt.Sprintf(`\U%08X`, r))
	}
	next := rune(firstPrivate)
	replaced = strings.Map(func(r rune) rune {
		if !isControl(r) {
			return r
		}
		for ; substitutes[r] == 0 && next <= lastPrivate; next++ {
			if !isUsed(next) {
				substitutes[r] = next
				pairs = append(pairs, string(next), string(r))
			}
		}
		return cmp.Or(substitutes[r], r)
	}, text)
	return replaced, strings.NewReplacer(pairs...)
}

func restoreControls(nodes []*yaml.Node, restore *strings.Replacer) {
	for _, n := range nodes {
		for _, text := range []*string{&n.Value, &n.HeadComment, &n.LineComment, &n.FootComment} {
			*text = restore.Replace(*text)
		}
		restoreControls(n.Content, restore)
	}
}

// quoteControls makes the library escape all control characters. Otherwise it writes U+2028 and U+2029 as line breaks. All other quoted
// texts get double quotes too, as the manual shows them.
func quoteControls(n *yaml.Node) {
	if n.Style == yaml.SingleQuotedStyle || strings.ContainsFunc(n.Value, isControl) {
		n.Style = yaml.DoubleQuotedStyle
	}
	for _, child := range n.Content {
		quoteControls(child)
	}
}

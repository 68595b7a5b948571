package reports

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

var (
	// proseToken matches a word, a route, or a quotation in backticks, with the punctuation around it.
	proseToken = regexp.MustCompile("([(\"]*)(`[^`]+`|(?:GET|POST|PUT|PATCH|DELETE) /[^ ]*?|[^ ]+?)([)\".,:;]*)(?: +|$)")
	// plainWord matches the words and numbers that mean nothing to Markdown.
	plainWord = regexp.MustCompile(`^(\pL[\pL\d]*(['-]\pL+)*|\d+([-.,:]\d+)*|%)$`)
	// commitID matches the words that GitHub turns into links.
	commitID = regexp.MustCompile(`[0-9a-fA-F]{7}`)
	// listMarker matches the beginning of a numbered list.
	listMarker = regexp.MustCompile(`^(\d+)([.)]( |$))`)
)

// prose returns Markdown for a sentence that can contain texts of a server. All but plain words is code, so that nothing is a link,
// HTML or the name of a user.
func prose(sentence string) string {
	var words []string
	for _, token := range proseToken.FindAllStringSubmatch(plaintext.Line(sentence), -1) {
		word := token[2]
		switch {
		case len(word) > 2 && word[0] == '`' && word[len(word)-1] == '`':
			word = plaintext.Code(word[1 : len(word)-1])
		case !plainWord.MatchString(word) || commitID.MatchString(word):
			word = plaintext.Code(word)
		}
		words = append(words, token[1]+word+token[3])
	}
	return listMarker.ReplaceAllString(strings.Join(words, " "), `$1\$2`)
}

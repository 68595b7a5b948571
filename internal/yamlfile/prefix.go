package yamlfile

import (
	"reflect"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// CheckPrefix returns the mistakes that every file with this prefix has. It uses only the type of into.
func CheckPrefix(name string, prefix []byte, into any) error {
	text, err := prefixText(name, prefix)
	if err != nil {
		return err
	}
	d := newDecoder(name, withoutLastWord(text))
	d.prefix = true
	result := d.parseWithTabs(mostDocuments)
	// An error at the end of a prefix may be gone in the whole file, unless the document was complete before it.
	if result.err != nil && (!result.sawEnd || causeOf(result.err) == afterEnd && len(result.documents) > 0) {
		return d.syntaxError(result, mostDocuments)
	}
	documents := completed(d.masked, result)
	if _, err := d.finish(documents, 0, map[*yaml.Node]int{}); err != nil {
		return err
	}
	if len(documents) == 0 || !dropLastValue(documents[len(documents)-1].Content[0]) {
		return nil
	}
	return d.decodeDocuments(documents, reflect.New(reflect.TypeOf(into).Elem()).Elem())
}

// withoutLastWord cuts off what can still change its meaning, as - does in -5.
func withoutLastWord(text string) string {
	end := strings.LastIndexAny(text, " \t\r\n,") + 1
	if len(text)-end > longestKey {
		return text
	}
	return text[:end]
}

// completed returns the documents of a prefix with its open quotes and brackets closed, or nil if that fails. Each costs another
// run of the library, so it is done only for short prefixes: they are enough to refuse a large file of other JSON.
func completed(prefix string, result parsed) []*yaml.Node {
	const mostClosings = 12
	closings := map[string]string{openList: "]", openMapping: "}", openQuote: `"`, noValue: " x", noColon: ": x"}
	for i := 0; result.err != nil; i++ {
		closing, isOpen := closings[causeOf(result.err)]
		if !isOpen || i == mostClosings || len(prefix) > inputfile.MiB {
			return nil
		}
		prefix += closing
		result = parse(prefix, mostDocuments)
	}
	return result.documents
}

// dropLastValue removes the innermost last item or pair of a tree, which may go on after the prefix. It returns false if the whole
// tree is a text that may be the start of the first key.
func dropLastValue(n *yaml.Node) bool {
	if len(n.Content) == 0 {
		return n.Kind != yaml.ScalarNode || len(n.Value) > longestKey
	}
	last := n.Content[len(n.Content)-1]
	switch {
	case len(last.Content) > 0:
		dropLastValue(last)
	case n.Kind == yaml.MappingNode:
		n.Content = n.Content[:len(n.Content)-2]
	default:
		n.Content = n.Content[:len(n.Content)-1]
	}
	return true
}

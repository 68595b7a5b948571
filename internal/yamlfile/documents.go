package yamlfile

import (
	"errors"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Documents returns the trees of a file that belongs to another program, and so can have several documents, anchors and any keys.
// It leaves out empty documents. Errors have no values of the file.
func Documents(name, text string) ([]*yaml.Node, error) {
	documents, err := newSource(name, text).documents(len(text) + 1)
	var roots []*yaml.Node
	for _, document := range documents {
		roots = append(roots, document.Content[0])
	}
	return roots, err
}

// source is the text of a file.
type source struct {
	name, text string
	lines      []string // of text, from the first mistake on

	// masked is what the library reads. It has the same lines as text.
	masked string
	masks  masks
}

func newSource(name, text string) *source {
	s := &source{name: name, text: text}
	s.masked = s.masks.hide(text)
	return s
}

// documents returns the first documents that are not empty.
func (s *source) documents(most int) ([]*yaml.Node, error) {
	result := s.parseWithTabs(most)
	if result.err != nil {
		return nil, s.syntaxError(result, most)
	}

	_, err := s.finish(result.documents, 0, map[*yaml.Node]int{})
	return result.documents, err
}

// finish restores what was masked in some trees, limits their depth, and returns the depth of their deepest node. An alias counts with
// the levels below its anchor, which levelsBelow has for each anchor so far.
func (s *source) finish(nodes []*yaml.Node, depth int, levelsBelow map[*yaml.Node]int) (deepest int, _ error) {
	for _, n := range nodes {
		own := depth + levelsBelow[n.Alias]
		if own > maxDepth {
			return 0, s.errorAt(n.Line, "%w", errTooDeep)
		}
		n.Value = s.masks.reveal(n.Value, n.Style&yaml.DoubleQuotedStyle != 0)

		inner, err := s.finish(n.Content, depth+1, levelsBelow)
		if err != nil {
			return 0, err
		}
		if n.Anchor != "" {
			levelsBelow[n] = max(own, inner) - depth
		}
		deepest = max(deepest, own, inner)
	}
	return deepest, nil
}

// parsed is the result of the library.
type parsed struct {
	documents []*yaml.Node
	err       error
	// read is the number of bytes that the library has asked for. If sawEnd is false, no further text would change the result.
	read   int
	sawEnd bool
}

func parse(text string, most int) parsed {
	var result parsed
	// The errors of the library name the line where a construct begins, unless that is the first line. An empty line comes first so
	// that they are the same for a text and for its prefixes.
	input := &lineReader{rest: text}
	decoder := yaml.NewDecoder(io.MultiReader(strings.NewReader("\n"), input))
	for len(result.documents) < most {
		document := &yaml.Node{}
		if err := decoder.Decode(document); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			result.err = err
			break
		}
		if root := document.Content[0]; root.Tag != nullTag || root.Value != "" {
			moveUp(document)
			result.documents = append(result.documents, document)
		}
	}
	result.read = len(text) - len(input.rest)
	result.sawEnd = input.sawEnd
	return result
}

// moveUp takes the empty first line out of the line numbers of a tree.
func moveUp(n *yaml.Node) {
	n.Line--
	for _, child := range n.Content {
		moveUp(child)
	}
}

// lineReader returns at most one line at a time, which shows how far the library has come.
type lineReader struct {
	rest   string
	sawEnd bool
}

func (r *lineReader) Read(p []byte) (int, error) {
	if r.rest == "" {
		r.sawEnd = true
		return 0, io.EOF
	}
	part := r.rest[:min(len(p), len(r.rest))]
	if end := strings.IndexByte(part, '\n'); end >= 0 {
		part = part[:end+1]
	}
	r.rest = r.rest[len(part):]
	return copy(p, part), nil
}

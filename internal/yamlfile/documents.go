package yamlfile

import (
	"errors"
	"io"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Documents returns the trees of a file that belongs to another program, and so can have several documents, anchors and any keys.
// It leaves out empty documents. Errors have no values of the file.
func Documents(name, text string) ([]*yaml.Node, error) {
	documents, err := (&source{name: name, text: text}).documents(len(text) + 1)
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
}

// documents returns the first documents that are not empty.
func (s *source) documents(most int) (documents []*yaml.Node, _ error) {
	text, restore := replaceControls(s.text)
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for len(documents) < most {
		document := &yaml.Node{}
		if err := decoder.Decode(document); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, s.syntaxError(err)
		}
		if root := document.Content[0]; root.Tag != nullTag || root.Value != "" {
			documents = append(documents, document)
		}
	}

	if _, err := s.checkDepth(documents, 0, map[*yaml.Node]int{}); err != nil {
		return nil, err
	}
	if restore != nil {
		restoreControls(documents, restore)
	}
	return documents, nil
}

// checkDepth limits the depth of some trees, and returns that of their deepest node. An alias counts with the levels below its anchor,
// which levelsBelow has for each anchor so far.
func (s *source) checkDepth(nodes []*yaml.Node, depth int, levelsBelow map[*yaml.Node]int) (deepest int, _ error) {
	for _, n := range nodes {
		own := depth + levelsBelow[n.Alias]
		if own > maxDepth {
			return 0, s.errorAt(n.Line, "%w", errTooDeep)
		}

		inner, err := s.checkDepth(n.Content, depth+1, levelsBelow)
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

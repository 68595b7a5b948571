package yamlfile

import (
	"errors"
	"slices"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Documents returns the trees of a file that belongs to another program, and so can have several documents, anchors and any keys.
// It needs quadratic time for the keys of a mapping: the caller limits the size. Errors have no values of the file.
func Documents(name, text string) ([]ast.Node, error) {
	d := newDecoder(name, text)
	tokens, err := d.tokens()
	if err != nil {
		return nil, err
	}
	var roots []ast.Node
	for _, document := range splitDocuments(tokens) {
		root, err := d.parse(document)
		if y, hasPlace := errors.AsType[yaml.Error](err); hasPlace && y.GetToken() != nil {
			return nil, d.syntaxError(y.GetToken().Position.Line, y.GetMessage())
		} else if err != nil {
			return nil, err
		}
		roots = append(roots, root)
	}
	return roots, nil
}

// splitDocuments returns the tokens of the documents that are not empty.
func splitDocuments(tokens token.Tokens) []token.Tokens {
	documents := []token.Tokens{nil}
	for _, t := range tokens {
		if t.Type == token.DocumentHeaderType || t.Type == token.DocumentEndType {
			documents = append(documents, nil)
		} else {
			documents[len(documents)-1] = append(documents[len(documents)-1], t)
		}
	}
	return slices.DeleteFunc(documents, func(d token.Tokens) bool { return len(d) == 0 || d[0].Type == token.DirectiveType })
}

// parse builds the tree twice: first with the limit of depth, then with the library, which keeps anchors.
func (d *decoder) parse(document token.Tokens) (ast.Node, error) {
	grouped, err := parser.CreateGroupedTokens(document)
	if err != nil {
		return nil, err
	}
	for _, group := range grouped {
		if _, err := d.tree(group.Group.Tokens); err != nil {
			return nil, err
		}
	}
	file, err := parser.Parse(document, 0)
	if err != nil {
		return nil, err
	}
	return file.Docs[0].Body, nil
}

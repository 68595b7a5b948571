package yamlfile

import (
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// key returns the node of "key:", "? key" or "? key :".
func (b *builder) key(t *parser.Token) ast.MapKeyNode {
	name := t.Group.First()
	if name.Type() == token.MappingKeyType {
		if name.Group != nil {
			t = name
		}
		return b.leaf(t.Group.Last())
	}
	raw := name.RawToken()
	written := strings.TrimLeft(raw.Origin, " \r\n")
	switch {
	case raw.Type == token.TagType && name.Group == nil:
		return emptyTag(raw)
	case b.flow > 0:
		if raw.Type == token.StringType && name.Line()+countLineBreaks(strings.TrimRight(written, " \r\n")) != t.Group.Last().Line() {
			b.fail(name, "map key definition includes an implicit line break")
		}
	case (raw.Type == token.StringType || raw.Indicator == token.QuotedScalarIndicator) && countLineBreaks(written) > 0:
		b.fail(name, "unexpected key name")
	}
	return b.leaf(name)
}

func countLineBreaks(s string) int {
	return strings.Count(s, "\n") + strings.Count(s, "\r") - strings.Count(s, "\r\n")
}

func emptyTag(t *token.Token) *ast.TagNode {
	tag := ast.Tag(t)
	tag.Value = ast.String(token.String("", "", t.Position))
	return tag
}

// leaf returns the node of a token that is a whole value.
func (b *builder) leaf(t *parser.Token) ast.MapKeyNode {
	raw := t.RawToken()
	switch t.GroupType() {
	case parser.TokenGroupNone:
		if n := scalarNode(raw); n != nil {
			return n
		}
	case parser.TokenGroupAnchor, parser.TokenGroupAnchorName, parser.TokenGroupAlias:
		return ast.Anchor(raw) // the decoder refuses them all
	case parser.TokenGroupScalarTag:
		tag := ast.Tag(raw)
		tag.Value = b.leaf(t.Group.Last())
		return tag
	case parser.TokenGroupLiteral, parser.TokenGroupFolded:
		if len(t.Group.Tokens) == 1 {
			return ast.String(token.String("", "", raw.Position))
		}
		if content, ok := b.leaf(t.Group.Last()).(*ast.StringNode); ok {
			content.Token = raw // mistakes name the line of | or >
			return content
		}
	}
	b.fail(t, "unexpected "+strconv.Quote(shorten(raw.Value)))
	return ast.Null(raw)
}

func scalarNode(t *token.Token) ast.MapKeyNode {
	switch t.Type {
	case token.StringType, token.SingleQuoteType, token.DoubleQuoteType:
		return ast.String(t)
	case token.IntegerType, token.BinaryIntegerType, token.OctetIntegerType, token.HexIntegerType:
		return ast.Integer(t)
	case token.FloatType:
		return ast.Float(t)
	case token.InfinityType:
		return ast.Infinity(t)
	case token.NanType:
		return ast.Nan(t)
	case token.BoolType:
		return ast.Bool(t)
	case token.NullType:
		return ast.Null(t)
	case token.MergeKeyType:
		return ast.MergeKey(t)
	}
	return nil
}

package yamlfile

import (
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// builder makes the tree of a document from the grouped tokens of the YAML library. It takes the place of parser.Parse, which has
// no limit of depth and needs quadratic time for many keys, empty values and levels. A test compares the two.
type builder struct {
	file  *decoder
	rest  []*parser.Token
	depth int
	flow  int   // the number of open brackets
	err   error // the first mistake; no tokens are left after it
}

// cutOff stands for the value at which a prefix ends.
type cutOff struct{ *ast.NullNode }

func (d *decoder) tree(tokens []*parser.Token) (ast.Node, error) {
	b := &builder{file: d, rest: tokens}
	root := b.node()
	if t := b.peek(); t != nil {
		b.fail(t, "value is not allowed in this context")
	}
	return root, b.err
}

// peek returns nil at the end. The methods of a token accept that.
func (b *builder) peek() *parser.Token {
	if len(b.rest) == 0 {
		return nil
	}
	return b.rest[0]
}

func (b *builder) next() *parser.Token {
	t := b.rest[0]
	b.rest = b.rest[1:]
	return t
}

func (b *builder) fail(at *parser.Token, message string) {
	if b.err == nil {
		b.err = b.file.syntaxError(at.Line(), message)
		b.rest = nil
	}
}

func isKey(t *parser.Token) bool {
	return t.GroupType() == parser.TokenGroupMapKey || t.GroupType() == parser.TokenGroupMapKeyValue
}

func (b *builder) node() ast.Node {
	t := b.peek()
	b.depth++
	defer func() { b.depth-- }()
	switch {
	case b.depth > maxDepth:
		b.err = b.file.errorAt(t.Line(), "%w", inputfile.Exceeded("at most %d levels of nesting", maxDepth))
		b.rest = nil
		return nil
	case isKey(t):
		return b.blockMapping()
	case t.Type() == token.SequenceEntryType:
		return b.blockSequence()
	case t.Type() == token.MappingStartType:
		mapping := ast.Mapping(t.RawToken(), true)
		b.brackets(token.MappingEndType, "'}'", func() { mapping.Values = append(mapping.Values, b.flowPair()) })
		return mapping
	case t.Type() == token.SequenceStartType:
		sequence := ast.Sequence(t.RawToken(), true)
		b.brackets(token.SequenceEndType, "']'", func() { sequence.Values = append(sequence.Values, b.node()) })
		return sequence
	case t.GroupType() == parser.TokenGroupAnchorName:
		b.value(b.next(), b.atDelimiter())
		return ast.Anchor(t.RawToken())
	case t.Type() == token.TagType && t.Group == nil:
		tag := emptyTag(b.next().RawToken())
		if b.peek().Type() != token.CollectEntryType {
			tag.Value = b.value(t, false)
		}
		return tag
	}
	return b.leaf(b.next())
}

// value reads what follows a key, dash, tag or anchor.
func (b *builder) value(after *parser.Token, empty bool) ast.Node {
	switch {
	case b.peek() == nil && b.file.prefix:
		return cutOff{ast.Null(after.RawToken())}
	case b.peek() == nil || empty:
		return ast.Null(after.RawToken())
	}
	return b.node()
}

// outside reports whether the next token is indented too little to be the value of a key or dash in this column.
func (b *builder) outside(column int) bool {
	t := b.peek()
	return t.Column() < column || t.Column() == column && t.Type() == token.TagType
}

func (b *builder) blockSequence() ast.Node {
	column := b.peek().Column()
	atDash := func() bool { return b.peek().Type() == token.SequenceEntryType && b.peek().Column() == column }
	sequence := ast.Sequence(b.peek().RawToken(), false)
	for atDash() {
		sequence.Values = append(sequence.Values, b.value(b.next(), atDash() || b.outside(column)))
	}
	return sequence
}

func (b *builder) blockMapping() ast.Node {
	column := b.peek().Column()
	mapping := ast.Mapping(b.peek().RawToken(), false)
	for t := b.peek(); t != nil && t.Column() == column; t = b.peek() {
		switch {
		case isKey(t):
			mapping.Values = append(mapping.Values, b.blockPair())
		case b.flow > 0 && b.atDelimiter() && t.Type() != token.CollectEntryType:
			return mapping
		default:
			b.fail(t, "non-map value is specified")
		}
	}
	return mapping
}

func (b *builder) blockPair() *ast.MappingValueNode {
	key, next := b.next(), b.peek()
	switch {
	case next == nil:
	case key.GroupType() == parser.TokenGroupMapKeyValue:
		if next.Column() > key.Column() && (b.flow == 0 || !b.atDelimiter()) {
			b.fail(next, "value is not allowed in this context. map key-value is pre-defined")
		}
	case next.Line() == key.Line() && next.Type() == token.SequenceEntryType:
		b.fail(next, "block sequence entries are not allowed in this context")
	case next.Line() == key.Line() && isKey(next):
		b.fail(next, "mapping value is not allowed in this context")
	}
	atSibling := next.Column() == key.Column() && (isKey(next) || next.Type() == token.MappingStartType)
	return b.pair(key, atSibling || b.outside(key.Column()))
}

// pair reads a key with its value. A scalar in the same line is part of the token.
func (b *builder) pair(t *parser.Token, empty bool) *ast.MappingValueNode {
	if t.GroupType() == parser.TokenGroupMapKeyValue {
		return ast.MappingValue(t.RawToken(), b.key(t.Group.First()), b.leaf(t.Group.Last()))
	}
	return ast.MappingValue(t.RawToken(), b.key(t), b.value(t, empty))
}

func (b *builder) flowPair() *ast.MappingValueNode {
	t := b.next()
	if isKey(t) {
		return b.pair(t, b.atDelimiter())
	}
	if !b.atDelimiter() {
		b.fail(t, "could not find flow map content")
	}
	return ast.MappingValue(t.RawToken(), b.leaf(t), ast.Null(t.RawToken()))
}

func (b *builder) atDelimiter() bool {
	t := b.peek().Type()
	return t == token.CollectEntryType || t == token.MappingEndType || t == token.SequenceEndType
}

// brackets calls item for each item up to the closing bracket.
func (b *builder) brackets(end token.Type, endName string, item func()) {
	start := b.next()
	b.flow++
	defer func() { b.flow-- }()
	if end == token.MappingEndType && b.peek().Type() == token.CollectEntryType {
		b.next() // the library accepts {, a: b}
	}
	for b.peek() != nil {
		if b.peek().Type() == end {
			b.next()
			return
		}
		item()
		if t := b.peek(); t.Type() == token.CollectEntryType {
			b.next()
		} else if t != nil && t.Type() != end {
			b.fail(t, "',' or "+endName+" must be specified")
		}
	}
	if !b.file.prefix {
		b.fail(start, "could not find the closing "+endName)
	}
}

package heap

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Tags of the format HPROF. Source: OpenJDK src/hotspot/share/services/heapDumper.cpp
const (
	symbolRecord  = 0x01
	classRecord   = 0x02
	dumpRecord    = 0x0c // a whole heap, from Java 8
	segmentRecord = 0x1c
	endRecord     = 0x2c

	classDump     = 0x20
	instanceDump  = 0x21
	arrayDump     = 0x22
	primitiveDump = 0x23

	referenceKind = 2
)

// afterRoot has the number of ids and of further bytes that follow the object of each kind of root.
var afterRoot = map[byte]struct{ ids, bytes int64 }{
	0xff: {0, 0}, 0x01: {1, 0}, 0x02: {0, 8}, 0x03: {0, 8}, 0x04: {0, 4}, 0x05: {0, 0}, 0x06: {0, 4}, 0x07: {0, 0}, 0x08: {0, 8},
}

// kinds has the name of the arrays of each kind of value, and its size in the heap.
var kinds = [256]struct {
	array string
	bytes int64
}{
	referenceKind: {"", 4}, 4: {"[Z", 1}, 5: {"[C", 2}, 6: {"[F", 4}, 7: {"[D", 8}, 8: {"[B", 1}, 9: {"[S", 2}, 10: {"[I", 4}, 11: {"[J", 8},
}

const (
	objectHeader = 12
	arrayHeader  = 16

	// mostObjects and mostReferences keep the graph below about 2 GB. An idle Nacos has a million objects.
	mostObjects    = 10_000_000
	mostReferences = 4 * mostObjects
	longestSymbol  = 1 << 16
)

// parser reads a dump in one pass. It keeps its first error, after which all values are 0.
type parser struct {
	in     *bufio.Reader
	offset int64
	idSize int64
	err    error

	graph   graph
	symbols map[uint64]string
	classes map[uint64]*class
	arrays  [256]*class // of primitives, by their kind
}

func parse(ctx context.Context, dump io.Reader) (*graph, error) {
	p := &parser{in: bufio.NewReaderSize(dump, 1<<16), symbols: map[uint64]string{}, classes: map[uint64]*class{}}
	p.graph.places = map[uint64]int32{}
	p.readHeader()

	for isComplete := false; !isComplete && p.err == nil; {
		isComplete = p.readRecord(ctx)
	}
	return &p.graph, p.err
}

func (p *parser) fail(format string, args ...any) {
	if p.err == nil {
		p.err = fmt.Errorf("at byte %d: %w", p.offset, fmt.Errorf(format, args...))
	}
}

func (p *parser) failToRead(err error) {
	if errors.Is(err, io.EOF) {
		p.fail("expected more data, found the end of the file: make room in the temporary directory")
	} else if err != nil {
		p.fail("%w", err)
	}
}

func (p *parser) skip(bytes int64) {
	for ; bytes > 0 && p.err == nil; bytes -= longestSymbol {
		skipped, err := p.in.Discard(int(min(bytes, longestSymbol)))
		p.offset += int64(skipped)
		p.failToRead(err)
	}
}

// take returns bytes that are valid until the next read.
func (p *parser) take(count int64) []byte {
	if p.err != nil {
		return nil
	}

	bytes, err := p.in.Peek(int(count))
	p.failToRead(err)
	p.skip(count)
	return bytes
}

func (p *parser) number(bytes int64) (value int64) {
	for _, b := range p.take(bytes) {
		value = value<<8 | int64(b)
	}
	return value
}

func (p *parser) id() uint64 { return uint64(p.number(p.idSize)) }
func (p *parser) tag() byte  { return byte(p.number(1)) }

func (p *parser) kind() byte {
	kind := p.tag()
	if kinds[kind].bytes == 0 {
		p.fail("expected the kind of a value, found %d", kind)
	}
	return kind
}

// value returns the id in a reference. It skips any other value, and returns 0 as for null.
func (p *parser) value(kind byte) uint64 {
	if kind == referenceKind {
		return p.id()
	}

	p.skip(kinds[kind].bytes)
	return 0
}

func (p *parser) readHeader() {
	headers := []string{"JAVA PROFILE 1.0.1\x00", "JAVA PROFILE 1.0.2\x00"}
	if !slices.Contains(headers, string(p.take(int64(len(headers[0]))))) {
		p.fail("expected the format HPROF, found another header")
	}

	p.idSize = p.number(4)
	if p.idSize != 4 && p.idSize != 8 {
		p.fail("expected ids of 4 or 8 bytes, found %d", p.idSize)
	}
	p.skip(8) // the time
}

// readRecord reports whether the heap is complete.
func (p *parser) readRecord(ctx context.Context) (isComplete bool) {
	tag := p.tag()
	p.skip(4) // the time
	length := p.number(4)
	end := p.offset + length

	switch tag {
	case symbolRecord:
		id := p.id()
		p.symbols[id] = string(p.take(min(max(0, length-p.idSize), longestSymbol)))
	case classRecord:
		p.skip(4) // its number
		id := p.id()
		p.skip(4) // a stack trace
		p.classes[id] = newClass(p.symbols[p.id()])
	case dumpRecord, segmentRecord:
		for p.offset < end && p.err == nil {
			p.readPart()
			p.err = cmp.Or(p.err, ctx.Err())
		}
	}

	if p.offset > end {
		p.fail("expected a record that ends at byte %d", end)
	}
	p.skip(end - p.offset)
	return tag == dumpRecord || tag == endRecord
}

func newClass(symbol string) *class {
	name := nameInDump(symbol)
	return &class{name: name, isOfJDK: IsOfJDK(name), isContainer: container.MatchString(name), isPool: pool.MatchString(name)}
}

func (p *parser) class() *class {
	id := p.id()
	if p.classes[id] == nil {
		p.fail("expected a class that the dump has named, found %#x", id)
		return &class{}
	}
	return p.classes[id]
}

func (p *parser) readPart() {
	switch tag := p.tag(); tag {
	case classDump:
		p.readClass()
	case instanceDump:
		p.readInstance()
	case arrayDump:
		p.readArray()
	case primitiveDump:
		p.readPrimitives()
	default:
		rest, isRoot := afterRoot[tag]
		if !isRoot {
			p.fail("expected an object or a root, found the tag %#x", tag)
		}

		p.graph.roots = append(p.graph.roots, p.id())
		p.skip(rest.ids*p.idSize + rest.bytes)
	}
}

func (p *parser) readClass() {
	c := p.class()
	p.skip(4) // a stack trace
	c.super = p.id()
	p.skip(5*p.idSize + 4) // its loader, signers, protection domain, two reserved ids and a size

	for range p.number(2) { // constants
		p.skip(2)
		p.value(p.kind())
	}

	for range p.number(2) {
		name := p.symbols[p.id()]
		to := p.value(p.kind())
		if strings.HasPrefix(name, "<") { // the JVM has added it, as for the constants in the code
			p.graph.roots = append(p.graph.roots, to)
		} else if to != 0 {
			p.graph.statics = append(p.graph.statics, static{class: c, name: name, to: to})
		}
	}

	for range p.number(2) {
		f := &field{name: p.symbols[p.id()]}
		f.kind = p.kind()
		f.isWeak = c.name == "java.lang.ref.Reference" && (f.name == "referent" || f.name == "discovered")
		f.pointsBack = backReference.MatchString(f.name)
		c.declared = append(c.declared, f)
	}
}

// layOut needs all superclasses. The JVM writes its classes before its instances.
func (p *parser) layOut(c *class) {
	const mostSuperclasses = 1000 // a damaged dump can have a cycle

	c.isLaidOut = true
	for next, depth := c, 0; next != nil && depth < mostSuperclasses; depth++ {
		c.fields = append(c.fields, next.declared...)
		next = p.classes[next.super]
	}
}

func (p *parser) readInstance() {
	id := p.id()
	p.skip(4) // a stack trace
	c := p.class()
	length := p.number(4)
	if !c.isLaidOut {
		p.layOut(c)
	}

	start := p.offset
	bytes := int64(objectHeader)
	for _, f := range c.fields {
		p.addReference(p.value(f.kind), f)
		bytes += kinds[f.kind].bytes
	}

	if p.offset-start != length {
		p.fail("expected %d bytes for the fields of %.200s, found %d", p.offset-start, c.name, length)
	}
	p.addObject(id, c, bytes)
}

func (p *parser) readArray() {
	id := p.id()
	p.skip(4) // a stack trace
	length := p.number(4)
	c := p.class()
	c.isContainer = true

	for i := int64(0); i < length && p.err == nil; i++ {
		p.addReference(p.id(), nil)
	}
	p.addObject(id, c, arrayHeader+length*kinds[referenceKind].bytes)
}

func (p *parser) readPrimitives() {
	id := p.id()
	p.skip(4) // a stack trace
	length := p.number(4)
	kind := p.kind()
	if p.arrays[kind] == nil {
		p.arrays[kind] = newClass(kinds[kind].array)
	}

	p.skip(length * kinds[kind].bytes)
	p.addObject(id, p.arrays[kind], arrayHeader+length*kinds[kind].bytes)
}

func (p *parser) addReference(to uint64, f *field) {
	if len(p.graph.references) == mostReferences {
		p.fail("expected at most %d references, found more", mostReferences)
	} else if to != 0 {
		p.graph.references = append(p.graph.references, reference{to: to, field: f})
	}
}

func (p *parser) addObject(id uint64, c *class, bytes int64) {
	const alignment = 8
	g := &p.graph
	if len(g.objects) == mostObjects {
		p.fail("expected at most %d objects, found more", mostObjects)
	}

	c.instances++
	g.places[id] = int32(len(g.objects))
	g.objects = append(g.objects, object{class: c, bytes: (bytes + alignment - 1) / alignment * alignment, end: len(g.references)})
}

package routes

import (
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"
)

// This file reads the declarations of a class file, and skips its code. Source: The Java Virtual Machine Specification, chapter 4.

// declaration is a class, a field or a method.
type declaration struct {
	name, descriptor string
	flags            int
	// signature has the type arguments, and is empty without generics.
	signature string
	// annotations are by the name of their class.
	annotations map[string]annotation
	// defaultValue is for the methods of an annotation.
	defaultValue []string
}

// annotation has the values of each element. A class stands for its simple name, and a constant of an enum for its name.
type annotation map[string][]string

// class has names with slashes: "java/lang/Object".
type class struct {
	declaration
	super      string
	interfaces []string
	methods    []declaration
}

const (
	classMagic   = "\xca\xfe\xba\xbe"
	flagBridge   = 0x0040
	flagAbstract = 0x0400
)

// The tags of the constants that the reader needs.
const (
	tagText    = 1
	tagInteger = 3
	tagFloat   = 4
	tagLong    = 5
	tagDouble  = 6
	tagClass   = 7
)

// constantSizes are in bytes, by tag. A text states its own size.
var constantSizes = [256]int{
	tagInteger: 4, tagFloat: 4, tagLong: 8, tagDouble: 8, tagClass: 2, 8: 2, 9: 4, 10: 4, 11: 4, 12: 4, 15: 3, 16: 2, 17: 4, 18: 4, 19: 2, 20: 2,
}

type constant struct {
	tag   int
	bytes []byte
}

// classReader returns zero values after its first error.
type classReader struct {
	rest      []byte
	constants []constant
	err       error
}

func parseClass(content []byte) (*class, error) {
	r := &classReader{rest: content}
	if string(r.take(4)) != classMagic {
		return nil, errors.New("it is no class file")
	}

	r.take(4) // the version
	r.readConstants()

	c := &class{}
	c.flags = r.number(2)
	c.name = r.className()
	c.super = r.className()
	for range r.entries {
		c.interfaces = append(c.interfaces, r.className())
	}

	r.members() // the fields
	c.methods = r.members()
	r.readAttributes(&c.declaration)
	return c, r.err
}

func (r *classReader) fail(format string, args ...any) {
	if r.err == nil {
		r.err = fmt.Errorf(format, args...)
	}
}

func (r *classReader) take(size int) []byte {
	if size < 0 || size > len(r.rest) {
		r.fail("it ends too early")
	}
	if r.err != nil {
		return nil
	}

	taken := r.rest[:size]
	r.rest = r.rest[size:]
	return taken
}

func (r *classReader) number(size int) int { return bigEndian(r.take(size)) }

func bigEndian(bytes []byte) (n int) {
	for _, b := range bytes {
		n = n<<8 | int(b)
	}
	return n
}

// entries reads the length of a table, and yields once for each of its entries.
func (r *classReader) entries(yield func() bool) {
	for range r.number(2) {
		if r.err != nil || !yield() {
			return
		}
	}
}

func (r *classReader) readConstants() {
	r.constants = make([]constant, r.number(2))
	for i := 1; i < len(r.constants) && r.err == nil; i++ {
		tag := r.number(1)
		size := constantSizes[tag]
		if tag == tagText {
			size = r.number(2)
		} else if size == 0 {
			r.fail("it has a constant with the unknown tag %d", tag)
		}

		r.constants[i] = constant{tag, r.take(size)}
		if tag == tagLong || tag == tagDouble { // these constants take two places
			i++
		}
	}
}

func (r *classReader) constantAt(index, tag int) []byte {
	if index >= len(r.constants) || r.constants[index].tag != tag {
		r.fail("its constant %d lacks the tag %d", index, tag)
		return nil
	}
	return r.constants[index].bytes
}

// text returns valid UTF-8, so that a text is the same after it was stored as JSON.
func (r *classReader) text() string {
	return strings.ToValidUTF8(string(r.constantAt(r.number(2), tagText)), "?")
}

// className returns "" for the superclass of a class that has none.
func (r *classReader) className() string {
	index := r.number(2)
	if index == 0 {
		return ""
	}
	return string(r.constantAt(bigEndian(r.constantAt(index, tagClass)), tagText))
}

// typeName reads a descriptor such as "Ljava/lang/Object;".
func (r *classReader) typeName() string {
	return strings.TrimSuffix(strings.TrimPrefix(r.text(), "L"), ";")
}

func (r *classReader) members() (all []declaration) {
	for range r.entries {
		var d declaration
		d.flags = r.number(2)
		d.name = r.text()
		d.descriptor = r.text()
		r.readAttributes(&d)
		all = append(all, d)
	}
	return all
}

func (r *classReader) readAttributes(d *declaration) {
	for range r.entries {
		name := r.text()
		content := r.take(r.number(4))
		attribute := classReader{rest: content, constants: r.constants, err: r.err}

		switch name {
		case "Signature":
			d.signature = attribute.text()
		case "AnnotationDefault":
			d.defaultValue = attribute.values(0)
		case "RuntimeVisibleAnnotations":
			d.annotations = map[string]annotation{}
			for range attribute.entries {
				kind := attribute.typeName()
				d.annotations[kind] = attribute.elements(0)
			}
		}
		r.err = attribute.err
	}
}

func (r *classReader) elements(depth int) annotation {
	a := annotation{}
	for range r.entries {
		name := r.text()
		a[name] = r.values(depth)
	}
	return a
}

// numberTags has the tag of the constant for each kind of number in an annotation.
var numberTags = map[int]int{'B': tagInteger, 'C': tagInteger, 'I': tagInteger, 'S': tagInteger, 'F': tagFloat, 'J': tagLong, 'D': tagDouble}

// values reads the value of an element. Only an array can have more or less than one value.
func (r *classReader) values(depth int) (all []string) {
	const deepest = 32
	if depth > deepest {
		r.fail("its annotations are nested more than %d levels deep", deepest)
	}

	kind := r.number(1)
	switch kind {
	case '[':
		for range r.entries {
			all = append(all, r.values(depth+1)...)
		}
		return all
	case 's':
		return []string{r.text()}
	case 'e':
		r.typeName()
		return []string{r.text()}
	case 'c':
		return []string{simpleName(r.typeName())}
	case '@':
		r.typeName()
		return []string{fmt.Sprint(r.elements(depth + 1))}
	case 'Z':
		return []string{strconv.FormatBool(bigEndian(r.constantAt(r.number(2), tagInteger)) != 0)}
	}

	if numberTags[kind] == 0 {
		r.fail("it has a value of the unknown kind %d", kind)
	}
	return []string{fmt.Sprintf("%#x", r.constantAt(r.number(2), numberTags[kind]))}
}

// simpleName leaves out the package and the outer classes.
func simpleName(name string) string {
	name = path.Base(name)
	return name[strings.LastIndex(name, "$")+1:]
}

// Package routestest writes class files and jars for tests, so that they need no Java compiler.
package routestest

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// The names of annotations.
const (
	Web     = "org/springframework/web/bind/annotation/"
	Secured = "com/alibaba/nacos/auth/annotation/Secured"
)

// Elements are the values of an annotation.
type Elements map[string][]string

// Annotations are by the names of their classes.
type Annotations map[string]Elements

// Class is a class without code.
type Class struct {
	Name, Super, Signature string
	Flags                  int
	Annotations            Annotations
	Methods                []Method
}

// Method has a default only in an annotation.
type Method struct {
	Name, Descriptor string
	Annotations      Annotations
	Default          []string
}

// Controller returns a controller with a route of GET for each path. An empty action stands for no permission.
func Controller(name string, actions map[string]string) Class {
	c := Class{Name: name, Annotations: Annotations{Web + "RestController": nil}}
	for _, path := range slices.Sorted(maps.Keys(actions)) {
		m := Method{Name: "get", Descriptor: path, Annotations: Annotations{Web + "GetMapping": {"value": {path}}}}
		if actions[path] != "" {
			m.Annotations[Secured] = Elements{"action": {actions[path]}}
		}
		c.Methods = append(c.Methods, m)
	}
	return c
}

// pool has the constants of a class.
type pool [][]byte

func short(n int) []byte { return binary.BigEndian.AppendUint16(nil, uint16(n)) }

func table(entries [][]byte) []byte { return append(short(len(entries)), slices.Concat(entries...)...) }

func (p *pool) add(tag byte, content []byte) (index []byte) {
	*p = append(*p, append([]byte{tag}, content...))
	return short(len(*p))
}

func (p *pool) text(s string) []byte { return p.add(1, append(short(len(s)), s...)) }

// array writes the values of an action or a method as constants of an enum.
func (p *pool) array(element string, values []string) []byte {
	var all [][]byte
	for _, value := range values {
		kind := []byte("s")
		if element == "action" || element == "method" {
			kind = append([]byte("e"), p.text("LEnum;")...)
		}
		all = append(all, append(kind, p.text(value)...))
	}
	return append([]byte("["), table(all)...)
}

func (p *pool) attribute(name string, content []byte) []byte {
	return append(binary.BigEndian.AppendUint32(p.text(name), uint32(len(content))), content...)
}

func (p *pool) annotations(annotations Annotations) []byte {
	var all [][]byte
	for _, name := range slices.Sorted(maps.Keys(annotations)) {
		var elements [][]byte
		for _, element := range slices.Sorted(maps.Keys(annotations[name])) {
			elements = append(elements, append(p.text(element), p.array(element, annotations[name][element])...))
		}
		all = append(all, append(p.text("L"+name+";"), table(elements)...))
	}
	return p.attribute("RuntimeVisibleAnnotations", table(all))
}

// Bytes returns the class file.
func (c Class) Bytes() []byte {
	const classTag = 7
	p := &pool{{5, 0, 0, 0, 0, 0, 0, 0, 1}, nil} // a long takes two places

	var methods [][]byte
	for _, m := range c.Methods {
		attributes := [][]byte{p.attribute("Code", []byte("skipped")), p.annotations(m.Annotations), p.attribute("AnnotationDefault", p.array(m.Name, m.Default))}
		methods = append(methods, slices.Concat(short(0), p.text(m.Name), p.text(m.Descriptor), table(attributes)))
	}

	attributes := [][]byte{p.annotations(c.Annotations), p.attribute("Signature", p.text(c.Signature))}
	names := slices.Concat(p.add(classTag, p.text(c.Name)), p.add(classTag, p.text(c.Super)))
	body := slices.Concat(short(c.Flags), names, table(nil), table(nil), table(methods), table(attributes))
	return slices.Concat([]byte("\xca\xfe\xba\xbe\x00\x00\x00\x3d"), short(len(*p)+1), slices.Concat(*p...), body)
}

// Files returns the entries of a jar with some classes.
func Files(classes ...Class) map[string][]byte {
	files := map[string][]byte{}
	for _, c := range classes {
		files[c.Name+".class"] = c.Bytes()
	}
	return files
}

// Zip returns an archive whose entries have a method of package zip.
func Zip(files map[string][]byte, method uint16) []byte {
	var content bytes.Buffer // writes to it cannot fail
	w := zip.NewWriter(&content)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		entry, _ := w.CreateHeader(&zip.FileHeader{Name: name, Method: method})
		_, _ = entry.Write(files[name])
	}

	_ = w.Close()
	return content.Bytes()
}

// Save writes a jar to a temporary file, and returns its path.
func Save(t testing.TB, content []byte) string {
	path := filepath.Join(t.TempDir(), "some.jar")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// Jar returns the path of a jar with some classes.
func Jar(t testing.TB, classes ...Class) string { return Save(t, Zip(Files(classes...), zip.Store)) }

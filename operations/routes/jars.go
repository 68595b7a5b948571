package routes

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

const (
	packedClasses   = "BOOT-INF/classes/"
	packedLibraries = "BOOT-INF/lib/"

	largestClass   = 16 << 20
	largestLibrary = 256 << 20
)

// classPath finds classes as Java does: the first jar with a name wins.
type classPath struct {
	files  map[string]*zip.File
	parsed map[string]*class
	// candidates are the names of the classes that may have routes.
	candidates []string
	// err is the first error of find.
	err error
}

// Read returns the routes of some jars, which are in the order of the class path. A jar of Spring Boot includes its libraries.
func Read(jars []string) (*List, error) {
	p := &classPath{files: map[string]*zip.File{}, parsed: map[string]*class{}}
	for _, name := range jars {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer file.Close()

		if err := p.addJar(file); err != nil {
			return nil, fmt.Errorf("expected a jar in %s: %w", name, err)
		}
	}

	list := p.list()
	if p.err != nil {
		return nil, p.err
	}
	return list, nil
}

func (p *classPath) addJar(file *os.File) error {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	jar, err := zip.NewReader(file, info.Size())
	if err != nil {
		return err
	}

	p.addClasses(jar, true)
	for _, entry := range jar.File {
		if !strings.HasPrefix(entry.Name, packedLibraries) || !strings.HasSuffix(entry.Name, ".jar") {
			continue
		}

		library, err := openLibrary(file, entry)
		if err != nil {
			return fmt.Errorf("%s: %w", entry.Name, err)
		}
		p.addClasses(library, slices.ContainsFunc(library.File, mentionsNacos))
	}
	return nil
}

// openLibrary reads a jar in place, unless the outer jar has compressed it.
func openLibrary(outer io.ReaderAt, entry *zip.File) (*zip.Reader, error) {
	if entry.Method != zip.Store {
		content, err := readEntry(entry, largestLibrary)
		if err != nil {
			return nil, err
		}
		return zip.NewReader(bytes.NewReader(content), int64(len(content)))
	}

	offset, err := entry.DataOffset()
	if err != nil {
		return nil, err
	}
	size := int64(entry.CompressedSize64)
	return zip.NewReader(io.NewSectionReader(outer, offset, size), size)
}

func readEntry(entry *zip.File, limit uint64) ([]byte, error) {
	if entry.UncompressedSize64 > limit {
		return nil, fmt.Errorf("it has more than %d bytes", limit)
	}

	reader, err := entry.Open()
	if err != nil {
		return nil, err
	}
	defer reader.Close()
	return io.ReadAll(reader)
}

// mentionsNacos reports whether an entry shows its library to be a module of Nacos, or to depend on such a module.
func mentionsNacos(entry *zip.File) bool {
	if strings.Contains(entry.Name, "nacos") {
		return true
	}
	if !strings.HasSuffix(entry.Name, "/pom.xml") {
		return false
	}

	pom, _ := readEntry(entry, largestClass) // Java does not need the file
	return bytes.Contains(pom, []byte("nacos"))
}

// addClasses takes candidates from other libraries only by their names, because it takes seconds to unpack all their classes.
func (p *classPath) addClasses(jar *zip.Reader, isOfServer bool) {
	for _, entry := range jar.File {
		name, isClass := strings.CutSuffix(strings.TrimPrefix(entry.Name, packedClasses), ".class")
		isMetadata := strings.HasPrefix(name, "META-INF/") || strings.Contains(name, ".") // such as the files "._Name.class" of macOS
		if !isClass || isMetadata || p.files[name] != nil {
			continue
		}
		p.files[name] = entry

		isNamedAsHandler := strings.Contains(name, "Controller") || strings.Contains(name, "RequestHandler")
		if (isOfServer || isNamedAsHandler) && !strings.HasPrefix(name, spring) {
			p.candidates = append(p.candidates, name)
		}
	}
}

// find returns nil for a class that the jars lack, such as the classes of Java itself.
func (p *classPath) find(name string) *class {
	if p.parsed[name] != nil || p.files[name] == nil {
		return p.parsed[name]
	}

	var c *class
	content, err := readEntry(p.files[name], largestClass)
	if err == nil {
		c, err = parseClass(content)
	}
	if err != nil {
		p.err = cmp.Or(p.err, fmt.Errorf("cannot read the class %s: %w", name, err))
		return nil
	}

	p.parsed[name] = c
	return c
}

// reachable returns a class and all classes that a relation leads to, the nearest first.
func (p *classPath) reachable(c *class, related func(*class) []string) []*class {
	all := []*class{c}
	for i := 0; i < len(all); i++ {
		for _, name := range related(all[i]) {
			if found := p.find(name); found != nil && !slices.Contains(all, found) {
				all = append(all, found)
			}
		}
	}
	return all
}

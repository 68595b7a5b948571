// Package architecture tests the rules for layers, imports, printing and versions.
package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
)

const module = "github.com/nacos-tck/nacos-tck"

// root is the folder of the module.
const root = "../../.."

// parsed has the Go files of the module by their paths, so that all tests share one pass of the parser.
var parsed struct {
	sync.Mutex
	files map[string]*ast.File
}

// eachFile visits all Go files of the module. The visitor must not change a file. Tools are a separate module.
func eachFile(t *testing.T, visit func(file string, source *ast.File)) {
	t.Helper()
	for file, source := range sources(t) {
		visit(file, source)
	}
}

func sources(t *testing.T) map[string]*ast.File {
	t.Helper()
	parsed.Lock()
	defer parsed.Unlock()
	if parsed.files != nil {
		return parsed.files
	}

	files := map[string]*ast.File{}
	for name, text := range repository.Files(t, root, ".go") {
		file, err := filepath.Rel(root, name)
		if err != nil {
			t.Fatal(err)
		}
		file = filepath.ToSlash(file)
		if strings.HasPrefix(file, "tools/") || strings.Contains(file, "/testdata/") {
			continue
		}
		files[file], err = parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
	}

	parsed.files = files
	return files
}

func imports(source *ast.File) []string {
	var all []string
	for _, spec := range source.Imports {
		if p, err := strconv.Unquote(spec.Path.Value); err == nil {
			all = append(all, p)
		}
	}
	return all
}

// isIn reports whether a file or a package is in one of the folders, or below it.
func isIn(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(name+"/", folder+"/") })
}

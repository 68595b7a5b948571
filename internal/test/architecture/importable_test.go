package architecture

import (
	"go/ast"
	"path"
	"slices"
	"strings"
	"testing"
)

// forUsers are the packages that only programs of users import from outside their folder.
var forUsers = []string{"conformance/specs", "fixtures/container"}

// TestPackagesOfOneFolderAreInternal: a reader of the tree sees what a folder offers to the others.
func TestPackagesOfOneFolderAreInternal(t *testing.T) {
	importable := map[string]bool{}
	isUsedOutside := map[string]bool{}
	eachFile(t, func(file string, source *ast.File) {
		isLibrary := source.Name.Name != "main" && !strings.HasSuffix(file, "_test.go") && len(source.Decls) > 0
		if isLibrary && !strings.Contains("/"+file, "/internal/") {
			importable[path.Dir(file)] = true
		}

		folder, _, _ := strings.Cut(file, "/")
		for _, name := range imports(source) {
			if pkg, isOurs := strings.CutPrefix(name, module+"/"); isOurs && !isIn(pkg, folder) {
				isUsedOutside[pkg] = true
			}
		}
	})

	for pkg := range importable {
		if !isUsedOutside[pkg] && !slices.Contains(forUsers, pkg) {
			t.Errorf("only its own folder uses %s: make it internal to that folder", pkg)
		}
	}
}

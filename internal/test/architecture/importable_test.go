package architecture

import (
	"go/ast"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// TestImportablePackagesAreListed: what users can import must stay compatible, so no package becomes importable by accident.
func TestImportablePackagesAreListed(t *testing.T) {
	text, err := os.ReadFile("importable.txt")
	if err != nil {
		t.Fatal(err)
	}
	listed, found := strings.Fields(string(text)), map[string]bool{}
	eachFile(t, func(file string, source *ast.File) {
		if source.Name.Name != "main" && !strings.HasSuffix(file, "_test.go") && !strings.Contains("/"+file, "/internal/") {
			found[path.Dir(file)] = true
		}
	})
	for pkg := range found {
		if !slices.Contains(listed, pkg) {
			t.Errorf("%s is a new importable package: make it internal, or add it to importable.txt if a guide imports it", pkg)
		}
	}
	for _, pkg := range listed {
		if !found[pkg] {
			t.Errorf("expected the package %s of importable.txt, found none: keep it, with deprecated forwarders", pkg)
		}
	}
}

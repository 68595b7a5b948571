package architecture

import (
	"go/ast"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"
)

// TestConformanceDoesNotKnowTheReferenceServer also covers tests: they get the reference server from fixtures, like any other target.
// Only the tests of conformance/selftest give it settings. The list of mutants is data, which a plan shows for each check.
func TestConformanceDoesNotKnowTheReferenceServer(t *testing.T) {
	eachFile(t, func(file string, source *ast.File) {
		if path.Dir(file) == "conformance/selftest" {
			return
		}
		for _, imported := range imports(source) {
			if isIn(file, "conformance") && isIn(imported, module+"/refserver") && imported != module+"/refserver/mutants" {
				t.Errorf("%s imports %s: get targets from fixtures", file, imported)
			}
		}
	})
}

// TestImportersStayLight: programs that embed the reference server or the suites link all their dependencies.
func TestImportersStayLight(t *testing.T) {
	heavy := []string{
		"github.com/spf13/cobra", "github.com/testcontainers/", "github.com/docker/", "github.com/moby/",
		"github.com/tsenart/vegeta", "github.com/HdrHistogram/", "github.com/nacos-group/",
		"github.com/go-echarts/", "gonum.org/v1/plot", "github.com/chromedp/", module + "/bench",
	}
	for _, dependency := range dependencies(t, "./refserver/...", "./conformance/...") {
		for _, h := range heavy {
			if strings.HasPrefix(dependency, h) {
				t.Errorf("refserver or conformance links %s", dependency)
			}
		}
	}
}

// dependencies returns all packages that the packages link, without those of tests.
func dependencies(t *testing.T, packages ...string) []string {
	t.Helper()
	list := exec.Command("go", append([]string{"list", "-deps"}, packages...)...)
	list.Dir, list.Stderr = root, os.Stderr
	out, err := list.Output()
	if err != nil {
		t.Fatalf("list the dependencies: %v", err)
	}
	return strings.Fields(string(out))
}

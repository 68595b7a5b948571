// Package architecture tests the rules for imports and printing.
package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/repository"
)

const module = "github.com/nacos-tck/nacos-tck"

// httpArea lists the imports that are allowed in each area of the HTTP API.
var httpArea = []string{
	"refserver", "refserver/internal/httpapi/jackson", "refserver/internal/httpapi/spring", "refserver/internal/httpapi/tomcat",
	"refserver/internal/httpapi/web", "wire",
}

// mayImport lists the groups of packages that the code of a group may import, except in tests. A package belongs to the longest
// entry that is its folder or a folder above it. Every group may import itself and the helpers in "internal", which import no
// other group.
var mayImport = map[string][]string{
	"bench": {"fixtures", "fixtures/nacossdk", "internal/session", "internal/yamlfile", "reports", "wire"},
	"chaos": {
		"chaos/cluster", "chaos/journal", "conformance/engine", "doctor", "fixtures", "internal/members", "internal/session",
		"internal/snapshot", "internal/spring", "internal/yamlfile", "reports", "wire",
	},
	"chaos/cluster":           {"chaos/journal", "fixtures", "internal/launch", "internal/process", "wire"},
	"chaos/cluster/inprocess": {"chaos/cluster", "fixtures", "internal/launch", "refserver", "wire"},
	"chaos/journal":           {},
	"chaos/netswitch":         {},
	"cmd": {
		"bench", "chaos", "chaos/cluster", "chaos/cluster/inprocess", "chaos/journal", "conformance", "conformance/engine",
		"conformance/requirements", "doctor", "fixtures", "fixtures/nacossdk", "fixtures/target", "internal/benchdiff", "internal/benchrun",
		"internal/exit", "internal/help", "internal/listing", "internal/nacosbench", "internal/savedrun", "internal/serving",
		"internal/snapshot", "internal/snapshotting", "internal/upgrading", "refserver", "reports", "wire",
	},
	"conformance":              {"conformance/engine", "conformance/requirements", "fixtures", "internal/mutants", "internal/session", "reports", "wire"},
	"conformance/engine":       {"reports"},
	"conformance/requirements": {"fixtures"},
	"doctor": {
		"conformance/requirements", "fixtures", "internal/members", "internal/session", "internal/spring", "internal/yamlfile", "reports", "wire",
	},
	"fixtures":                    {"internal/members", "internal/process", "internal/session", "internal/yamlfile", "reports", "wire"},
	"fixtures/clients/golang":     {"refserver"},
	"fixtures/container":          {"fixtures", "internal/launch"},
	"fixtures/embedded":           {"fixtures", "fixtures/internal/reference", "refserver", "wire"},
	"fixtures/internal/reference": {"internal/mutants", "refserver", "wire"},
	"fixtures/nacossdk":           {"fixtures", "wire"},
	"fixtures/target": {
		"chaos/cluster", "chaos/cluster/inprocess", "fixtures", "fixtures/embedded", "internal/launch", "internal/process", "internal/yamlfile",
	},
	"internal":           {},
	"internal/benchdiff": {"bench", "internal/exit", "reports"},
	"internal/benchrun":  {"bench", "fixtures/target", "internal/exit", "reports"},
	"internal/exit":      {"reports"},
	"internal/help":      {"internal/exit", "reports"},
	"internal/launch": {
		"chaos/cluster", "chaos/journal", "chaos/netswitch", "fixtures", "internal/members", "internal/process", "reports", "wire",
	},
	"internal/listing": {
		"conformance", "conformance/engine", "conformance/requirements", "fixtures", "fixtures/nacossdk", "internal/exit", "internal/mutants",
		"refserver", "refserver/behaviour/decisions", "reports",
	},
	"internal/members":      {"wire"},
	"internal/mutants":      {"refserver", "reports"},
	"internal/nacosbench":   {"bench", "internal/exit"},
	"internal/process":      {"wire"},
	"internal/savedrun":     {"chaos", "conformance", "conformance/engine", "fixtures", "internal/exit", "reports"},
	"internal/serving":      {"fixtures", "fixtures/embedded", "internal/exit", "refserver", "reports", "wire"},
	"internal/session":      {"wire"},
	"internal/snapshot":     {"fixtures", "internal/members", "refserver", "wire"},
	"internal/snapshotting": {"fixtures", "internal/exit", "internal/listing", "internal/snapshot", "reports"},
	"internal/spring":       {"internal/yamlfile"},
	"internal/upgrading": {
		"chaos", "chaos/cluster", "fixtures", "fixtures/target", "internal/exit", "internal/launch", "internal/snapshot",
		"refserver",
	},
	"internal/yamlfile":             {},
	"refserver/behaviour/decisions": {"internal/mutants", "refserver"},
	"refserver": {
		"internal/yamlfile", "refserver/internal/httpapi", "refserver/internal/httpapi/coreapi", "refserver/internal/httpapi/tomcat",
		"refserver/internal/statuspage", "wire",
	},
	"refserver/internal/httpapi": {
		"refserver", "refserver/internal/httpapi/authapi", "refserver/internal/httpapi/configapi", "refserver/internal/httpapi/coreapi", "refserver/internal/httpapi/mcpapi",
		"refserver/internal/httpapi/namingapi", "refserver/internal/httpapi/web", "wire",
	},
	"refserver/internal/httpapi/authapi":   httpArea,
	"refserver/internal/httpapi/configapi": httpArea,
	"refserver/internal/httpapi/coreapi":   httpArea,
	"refserver/internal/httpapi/mcpapi":    httpArea,
	"refserver/internal/httpapi/namingapi": httpArea,
	"refserver/internal/httpapi/web": {
		"refserver", "refserver/internal/httpapi/jackson", "refserver/internal/httpapi/spring", "refserver/internal/httpapi/tomcat", "wire",
	},
	"refserver/internal/httpapi/jackson": {"refserver"},
	"refserver/internal/httpapi/spring":  {"refserver"},
	"refserver/internal/httpapi/tomcat":  {"refserver"},
	"refserver/internal/statuspage":      {"refserver", "reports"},
	"reports":                            {},
	"wire":                               {},
}

func TestImportsRunOneWay(t *testing.T) {
	eachFile(t, func(file string, source *ast.File) {
		if strings.HasSuffix(file, "_test.go") {
			return
		}
		group := groupOf(path.Dir(file))
		allowed, known := mayImport[group]
		if !known {
			t.Errorf("%s: expected its folder in mayImport: add it", file)
		}
		if file == "fixtures/deprecated.go" { // StartEmbedded of the first release
			allowed = slices.Concat(allowed, []string{"fixtures/internal/reference", "internal/mutants", "refserver"})
		}
		for _, imported := range imports(source) {
			inside, ours := strings.CutPrefix(imported, module+"/")
			if to := groupOf(inside); ours && to != group && to != "internal" && !slices.Contains(allowed, to) {
				t.Errorf("%s imports %s: %s may import only %v", file, inside, group, allowed)
			}
		}
	})
}

// TestConformanceDoesNotKnowTheReferenceServer also covers tests: they get the reference server from fixtures, like any other target.
// Only the tests of conformance/selftest give it settings.
func TestConformanceDoesNotKnowTheReferenceServer(t *testing.T) {
	eachFile(t, func(file string, source *ast.File) {
		if path.Dir(file) == "conformance/selftest" {
			return
		}
		for _, imported := range imports(source) {
			if strings.HasPrefix(file, "conformance/") && strings.HasPrefix(imported, module+"/refserver") {
				t.Errorf("%s imports %s: get targets from fixtures", file, imported)
			}
		}
	})
}

// TestClientsDoNotLinkTheReferenceServer: package fixtures links it for StartEmbedded, the packages below fixtures do not.
func TestClientsDoNotLinkTheReferenceServer(t *testing.T) {
	for _, dependency := range dependencies(t, "./conformance/engine", "./conformance/match", "./reports/...", "./wire/...") {
		if strings.HasPrefix(dependency, module+"/refserver") {
			t.Errorf("engine, match, reports or wire links %s: get targets from fixtures", dependency)
		}
	}
}

// TestOnlyCommandsAndReportsPrint: other packages return values or log.
func TestOnlyCommandsAndReportsPrint(t *testing.T) {
	terminal := map[string][]string{
		"fmt": {"Print", "Printf", "Println"},
		"os":  {"Stdout", "Stderr"},
		"log": {"Print", "Printf", "Println", "Fatal", "Fatalf", "Fatalln"},
	}
	eachFile(t, func(file string, source *ast.File) {
		if group := groupOf(path.Dir(file)); group == "cmd" || group == "reports" || strings.HasSuffix(file, "_test.go") {
			return
		}
		ast.Inspect(source, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if pkg, ok := s.X.(*ast.Ident); ok && slices.Contains(terminal[pkg.Name], s.Sel.Name) {
					t.Errorf("%s uses %s.%s: only cmd and reports print", file, pkg.Name, s.Sel.Name)
				}
			}
			return true
		})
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

// TestOnlyBehaviourKnowsVersions: differences between release lines are decisions of package behaviour. Other packages of the
// reference server name no line, except the default one, and compare no versions.
func TestOnlyBehaviourKnowsVersions(t *testing.T) {
	version := regexp.MustCompile(`^"(1\.4|2\.[0-5]|3\.\d)(\.\d+)?"$`)
	eachFile(t, func(file string, source *ast.File) {
		if !strings.HasPrefix(file, "refserver/") || strings.HasPrefix(file, "refserver/behaviour/") || isTest(file) {
			return
		}
		ast.Inspect(source, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BasicLit:
				if version.MatchString(n.Value) {
					t.Errorf("%s holds the version %s: make it a decision of package behaviour", file, n.Value)
				}
			case *ast.SelectorExpr:
				if pkg, ok := n.X.(*ast.Ident); ok && pkg.Name == "behaviour" && strings.HasPrefix(n.Sel.Name, "Line") && n.Sel.Name != "Line" &&
					!(file == "refserver/server.go" && n.Sel.Name == "Line25") {
					t.Errorf("%s names behaviour.%s: make what depends on it a decision of package behaviour", file, n.Sel.Name)
				}
			case *ast.BinaryExpr:
				for _, operand := range []ast.Expr{n.X, n.Y} {
					if s, ok := operand.(*ast.SelectorExpr); ok && s.Sel.Name == "Version" && isServer(s.X) {
						t.Errorf("%s compares the version of the server: make what depends on it a decision of package behaviour", file)
					}
				}
			}
			return true
		})
	})
}

// isTest reports whether only tests use a file.
func isTest(file string) bool {
	return strings.HasSuffix(file, "_test.go") || strings.HasPrefix(file, "refserver/internal/httpapi/internal/apitest/")
}

func isServer(x ast.Expr) bool {
	s, ok := x.(*ast.SelectorExpr)
	return ok && s.Sel.Name == "Server"
}

// root is the folder of the module.
const root = "../.."

// groupOf returns the group that a package belongs to, or its folder if it belongs to none.
func groupOf(pkg string) string {
	for group := pkg; group != "."; group = path.Dir(group) {
		if _, known := mayImport[group]; known {
			return group
		}
	}
	return pkg
}

// eachFile parses all Go files of the module. Tools are a separate module.
func eachFile(t *testing.T, visit func(file string, source *ast.File)) {
	t.Helper()
	for name, text := range repository.Files(t, root, ".go") {
		file, err := filepath.Rel(root, name)
		if err != nil {
			t.Fatal(err)
		}
		file = filepath.ToSlash(file)
		if strings.HasPrefix(file, "tools/") || strings.Contains(file, "/testdata/") {
			continue
		}
		source, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		visit(file, source)
	}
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

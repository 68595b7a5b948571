package architecture

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestOnlyCommandsAndReportsPrint: other packages return values or log.
func TestOnlyCommandsAndReportsPrint(t *testing.T) {
	terminal := map[string][]string{
		"fmt": {"Print", "Printf", "Println"},
		"os":  {"Stdout", "Stderr"},
		"log": {"Print", "Printf", "Println", "Fatal", "Fatalf", "Fatalln"},
	}
	eachFile(t, func(file string, source *ast.File) {
		if isIn(file, "cmd", "reports") || source.Name.Name == "main" || strings.HasSuffix(file, "_test.go") {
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

// TestOnlyBehaviourKnowsVersions: differences between release lines are decisions of package behaviour. Other packages of the
// reference server name no line, except the default one, and compare no versions.
func TestOnlyBehaviourKnowsVersions(t *testing.T) {
	version := regexp.MustCompile(`^"(1\.4|2\.[0-5]|3\.\d)(\.\d+)?"$`)
	eachFile(t, func(file string, source *ast.File) {
		if !strings.HasPrefix(file, "refserver/") || isIn(file, "refserver/behaviour", "refserver/mutants") || isTest(file) {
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

// TestAssignmentsAreShort: in a long parallel assignment, a reader must count to find the value of a variable.
func TestAssignmentsAreShort(t *testing.T) {
	eachFile(t, func(file string, source *ast.File) {
		if isTest(file) {
			return
		}
		ast.Inspect(source, func(n ast.Node) bool {
			if a, ok := n.(*ast.AssignStmt); ok && len(a.Rhs) > 2 {
				t.Errorf("%s assigns %d values at once, the first to %s: write one a line", file, len(a.Rhs), types.ExprString(a.Lhs[0]))
			}
			return true
		})
	})
}

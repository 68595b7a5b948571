package architecture

import (
	"go/ast"
	"go/build"
	"go/types"
	"path/filepath"
	"regexp"
	"testing"
)

// TestErrorNumbersAreComparedInOnePlace: on Windows, no socket returns a constant such as syscall.ECONNREFUSED.
func TestErrorNumbersAreComparedInOnePlace(t *testing.T) {
	errorNumber := regexp.MustCompile(`^syscall\.E[A-Z]+$`)
	windows := build.Default
	windows.GOOS = "windows"

	eachFile(t, func(file string, source *ast.File) {
		isBuilt, err := windows.MatchFile(filepath.Split(filepath.Join(root, file)))
		if err != nil {
			t.Fatal(err)
		}
		if !isBuilt || isTest(file) {
			return
		}

		for node := range ast.Preorder(source) {
			for _, operand := range comparedIn(node) {
				if errorNumber.MatchString(types.ExprString(operand)) {
					t.Errorf("%s compares with %s, which fails on Windows: use neterror.Is", file, types.ExprString(operand))
				}
			}
		}
	})
}

func comparedIn(node ast.Node) []ast.Expr {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		return []ast.Expr{n.X, n.Y}
	case *ast.CaseClause:
		return n.List
	case *ast.CallExpr:
		if types.ExprString(n.Fun) == "errors.Is" {
			return n.Args
		}
	}
	return nil
}

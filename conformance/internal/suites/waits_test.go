package suites_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"testing"
)

// TestEveryAwaitHasACondition keeps sleeps recognisable: AwaitVisible without conditions sleeps, although its name does not say so.
func TestEveryAwaitHasACondition(t *testing.T) {
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		for _, line := range awaitsWithoutCondition(t, read(t, path)) {
			t.Errorf("%s:%d: expected a condition for AwaitVisible, or WaitOutVisibilityLimit in its place", path, line)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestAwaitsWithoutConditionAreFound(t *testing.T) {
	const source = `package p
func run() {
	s.AwaitVisible()
	s.AwaitVisible(listed)
	s.AwaitVisible(maybeNone...)
	s.WaitOutVisibilityLimit()
}`
	if found, want := awaitsWithoutCondition(t, source), []int{3, 5}; !slices.Equal(found, want) {
		t.Errorf("expected the lines %v, found %v", want, found)
	}
}

// awaitsWithoutCondition returns the lines of the calls of AwaitVisible that have no condition, or a slice that may be empty.
func awaitsWithoutCondition(t *testing.T, source string) (lines []int) {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(file) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall {
			continue
		}
		method, isMethod := call.Fun.(*ast.SelectorExpr)
		if isMethod && method.Sel.Name == "AwaitVisible" && (len(call.Args) == 0 || call.Ellipsis.IsValid()) {
			lines = append(lines, positions.Position(call.Pos()).Line)
		}
	}
	return lines
}

package checkid

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

// TestReasonCodes collects the strings that the source gives to a field, variable, parameter or result with the name "code".
func TestReasonCodes(t *testing.T) {
	s := codeSearch{constants: map[string][]ast.Expr{}, parameters: map[string]int{}}
	files := parseSources(t, "conformance", "chaos", "upgrade/watch", "clients/internal", "decision", "reports", "operations/readback")
	for _, visit := range []func(ast.Node){s.declare, s.collect} {
		for _, file := range files {
			s.pkg = file.Name.Name
			for node := range ast.Preorder(file) {
				visit(node)
			}
		}
	}

	s.codes = append(s.codes, codesOfCatalogue(t)...)
	slices.Sort(s.codes)
	golden.Check(t, "codes.txt", []byte(strings.Join(slices.Compact(s.codes), "\n")+"\n"))
}

// codesOfCatalogue returns the codes in the rules for chaos runs. It reads the files, because their package imports this package.
func codesOfCatalogue(t *testing.T) (codes []string) {
	files, _ := filepath.Glob("../../conformance/requirements/*.yaml")
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		for _, match := range regexp.MustCompile(`(?m)^ +- code: ([a-z-]+)$`).FindAllSubmatch(content, -1) {
			codes = append(codes, string(match[1]))
		}
	}
	return codes
}

func parseSources(t *testing.T, folders ...string) (files []*ast.File) {
	for _, folder := range folders {
		err := filepath.WalkDir(filepath.Join("../..", folder), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}

			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
			files = append(files, file)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return files
}

type codeSearch struct {
	pkg string
	// constants has the values by package and name. parameters has the position of the code by the name of the function.
	constants  map[string][]ast.Expr
	parameters map[string]int
	codes      []string
}

var (
	quotedCode   = regexp.MustCompile(`^"[a-z0-9]+(-[a-z0-9]+)*"$`)
	codeFunction = regexp.MustCompile(`^code[A-Z]|Code$`)
)

func (s *codeSearch) declare(node ast.Node) {
	switch n := node.(type) {
	case *ast.ValueSpec:
		for i, value := range n.Values {
			if _, isLiteral := value.(*ast.BasicLit); isLiteral {
				name := s.pkg + "." + n.Names[i].Name
				s.constants[name] = append(s.constants[name], value)
			}
		}
	case *ast.FuncDecl:
		if at := positionOfCode(n.Type.Params); at >= 0 {
			s.parameters[s.qualify(n.Name.Name)] = at
		}
	}
}

func (s *codeSearch) collect(node ast.Node) {
	switch n := node.(type) {
	case *ast.GenDecl:
		isDocumented := n.Tok == token.CONST && strings.Contains(strings.ToLower(n.Doc.Text()), "reason code")
		for _, spec := range n.Specs {
			if v, isValue := spec.(*ast.ValueSpec); isValue && (isDocumented || nameOf(v.Type) == "Symptom") {
				s.add(v.Values, 0)
			}
		}
	case *ast.KeyValueExpr:
		if isCode(n.Key) {
			s.add([]ast.Expr{n.Value}, 0)
		}
	case *ast.AssignStmt:
		s.add(n.Rhs, slices.IndexFunc(n.Lhs, isCode))
	case *ast.CallExpr:
		if at, takesCode := s.parameters[s.qualify(nameOf(n.Fun))]; takesCode {
			s.add(n.Args, at)
		}
	case *ast.FuncDecl:
		at := positionOfCode(n.Type.Results)
		if codeFunction.MatchString(n.Name.Name) {
			at = 0
		}
		for inner := range ast.Preorder(n) {
			if statement, isReturn := inner.(*ast.ReturnStmt); isReturn {
				s.add(statement.Results, at)
			}
		}
	}
}

// qualify keeps the unexported functions of different packages apart.
func (s *codeSearch) qualify(function string) string {
	if ast.IsExported(function) {
		return function
	}
	return s.pkg + "." + function
}

// add notes the value at a position, if it is a constant string.
func (s *codeSearch) add(values []ast.Expr, at int) {
	if at < 0 || at >= len(values) {
		return
	}

	switch v := values[at].(type) {
	case *ast.BasicLit:
		if quotedCode.MatchString(v.Value) {
			s.codes = append(s.codes, strings.Trim(v.Value, `"`))
		}
	case *ast.CallExpr: // a conversion, or a default in cmp.Or
		if name := nameOf(v.Fun); name == "string" || name == "Or" {
			s.add(v.Args, len(v.Args)-1)
		}
	case *ast.Ident:
		s.add(s.constants[s.pkg+"."+v.Name], 0)
	case *ast.SelectorExpr:
		s.add(s.constants[nameOf(v.X)+"."+v.Sel.Name], 0)
	}
}

func positionOfCode(fields *ast.FieldList) int {
	if fields == nil {
		return -1
	}

	var names []*ast.Ident
	for _, field := range fields.List {
		names = append(names, field.Names...)
	}
	return slices.IndexFunc(names, func(name *ast.Ident) bool { return isCode(name) })
}

func isCode(e ast.Expr) bool { return strings.EqualFold(nameOf(e), "code") }

func nameOf(e ast.Expr) string {
	switch n := e.(type) {
	case *ast.Ident:
		return n.Name
	case *ast.SelectorExpr:
		return n.Sel.Name
	}
	return ""
}

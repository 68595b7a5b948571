package architecture

import (
	"encoding/json"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// withSymptoms are the packages whose order of steps and of assertions decides which symptom a failure has.
var withSymptoms = []string{"./conformance/internal/suites/...", "./conformance/internal/match", "./clients/internal/suite/..."}

// TestNoSymptomDependsOnTheOrderOfAMap: the first assertion that fails is the symptom, and an expectations file excuses only that one.
func TestNoSymptomDependsOnTheOrderOfAMap(t *testing.T) {
	packages := listCompiled(t, withSymptoms)
	files := token.NewFileSet()
	imports := importer.ForCompiler(files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(packages[path].Export) })

	for _, p := range packages {
		if p.DepOnly {
			continue
		}

		for _, at := range unorderedIn(t, files, imports, p.parse(t, files)...) {
			t.Errorf("%s: expected a fixed order, found the order of a map: use a slice, or slices.Sorted(maps.Keys(…))", at)
		}
	}
}

func TestOrdersOfMapsAreRecognized(t *testing.T) {
	const declarations = "package p; type named map[string]int; var m, other named; var s []int;" +
		"type tools struct{}; var maps, slices tools; func (tools) Keys(named) []string; func (tools) Sorted([]string) []string;"

	for statement, isUnordered := range map[string]bool{
		`for k := range m { print(k) }`:              true,
		`for _, v := range m { s = append(s, v) }`:   true,
		`for _, k := range maps.Keys(m) { _ = k }`:   true,
		`for k, v := range m { other[k] = v }`:       false,
		`for _, v := range s { print(v) }`:           false,
		`for range slices.Sorted(maps.Keys(m)) { } `: false,
	} {
		g := NewWithT(t)
		files := token.NewFileSet()
		source, err := parser.ParseFile(files, "", declarations+"func f() {"+statement+"}", 0)
		g.Expect(err).To(Succeed())

		g.Expect(len(unorderedIn(t, files, nil, source)) > 0).To(Equal(isUnordered), statement)
	}
}

// compiledPackage is an entry of "go list".
type compiledPackage struct {
	ImportPath, Dir, Export string
	GoFiles                 []string
	DepOnly                 bool
}

// listCompiled returns some packages and all that they import, by their import paths.
func listCompiled(t *testing.T, patterns []string) map[string]compiledPackage {
	g := NewWithT(t)
	arguments := append([]string{"list", "-export", "-deps", "-json=ImportPath,Dir,Export,GoFiles,DepOnly"}, patterns...)
	list := exec.CommandContext(t.Context(), "go", arguments...)
	list.Dir = "../../.."
	output, err := list.Output()
	g.Expect(err).To(Succeed())

	packages := map[string]compiledPackage{}
	for entries := json.NewDecoder(strings.NewReader(string(output))); entries.More(); {
		var p compiledPackage
		g.Expect(entries.Decode(&p)).To(Succeed())
		packages[p.ImportPath] = p
	}
	return packages
}

func (p compiledPackage) parse(t *testing.T, files *token.FileSet) (sources []*ast.File) {
	for _, name := range p.GoFiles {
		source, err := parser.ParseFile(files, filepath.Join(p.Dir, name), nil, 0)
		NewWithT(t).Expect(err).To(Succeed())
		sources = append(sources, source)
	}
	return sources
}

// unorderedIn returns the places at which a package goes through a map in the order of that map.
func unorderedIn(t *testing.T, files *token.FileSet, imports types.Importer, sources ...*ast.File) (places []token.Position) {
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	_, err := (&types.Config{Importer: imports}).Check("", files, sources, info)
	NewWithT(t).Expect(err).To(Succeed())

	for _, source := range sources {
		ast.Inspect(source, func(n ast.Node) bool {
			if isCallOf(n, "slices.Sorted", "slices.SortedFunc") {
				return false
			}

			loop, isLoop := n.(*ast.RangeStmt)
			isLoopOverMap := isLoop && isMap(info, loop.X) && !fillsOnlyMaps(info, loop.Body)
			if isLoopOverMap || isCallOf(n, "maps.Keys", "maps.Values", "maps.All") {
				places = append(places, files.Position(n.Pos()))
			}
			return true
		})
	}
	return places
}

func isCallOf(n ast.Node, functions ...string) bool {
	call, isCall := n.(*ast.CallExpr)
	return isCall && slices.Contains(functions, types.ExprString(call.Fun))
}

func isMap(info *types.Info, x ast.Expr) bool {
	_, is := info.TypeOf(x).Underlying().(*types.Map)
	return is
}

// fillsOnlyMaps reports whether each statement of a block sets an entry of a map, which keeps no order.
func fillsOnlyMaps(info *types.Info, block *ast.BlockStmt) bool {
	return !slices.ContainsFunc(block.List, func(s ast.Stmt) bool {
		assignment, isAssignment := s.(*ast.AssignStmt)
		if !isAssignment {
			return true
		}

		entry, isEntry := assignment.Lhs[0].(*ast.IndexExpr)
		return !isEntry || !isMap(info, entry.X)
	})
}

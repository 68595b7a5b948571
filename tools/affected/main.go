// Command affected prints the packages whose tests can notice a change of some packages. Its arguments are patterns, such as ./doctor/...
package main

import (
	"context"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

func main() { host.Main(run) }

func run(ctx context.Context, patterns []string, out io.Writer) int {
	paths, err := affectedBy(ctx, patterns)
	if err != nil {
		fmt.Fprintln(os.Stderr, "affected:", err)
		return 1
	}

	fmt.Fprintln(out, strings.Join(paths, " "))
	return 0
}

func affectedBy(ctx context.Context, patterns []string) ([]string, error) {
	changed, err := load(ctx, patterns...)
	if err != nil {
		return nil, err
	}
	importers, err := readImporters(ctx)
	if err != nil {
		return nil, err
	}

	var paths []string
	for _, p := range changed {
		paths = append(paths, p.PkgPath)
	}
	return importers.reach(paths), nil
}

func load(ctx context.Context, patterns ...string) ([]*packages.Package, error) {
	loaded, err := packages.Load(&packages.Config{Context: ctx, Mode: packages.NeedName | packages.NeedFiles}, patterns...)
	if err != nil {
		return nil, err
	}
	if len(loaded) == 0 {
		return nil, fmt.Errorf("expected packages, such as ./doctor/..., found none for %q", patterns)
	}

	for _, p := range loaded {
		for _, problem := range p.Errors {
			err = errors.Join(err, problem)
		}
	}
	return loaded, err
}

// importer is a package that imports another package.
type importer struct {
	path string
	// passesOn is false if the import does not concern the importers of this package. That holds for imports of tests.
	passesOn bool
}

// graph has the importers of each package.
type graph map[string][]importer

func readImporters(ctx context.Context) (graph, error) {
	all, err := load(ctx, "./...")
	if err != nil {
		return nil, err
	}

	g := graph{}
	for _, p := range all {
		entries, err := os.ReadDir(p.Dir)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if err := g.addFile(p, entry.Name()); err != nil {
				return nil, err
			}
		}
	}
	return g, nil
}

func (g graph) addFile(p *packages.Package, name string) error {
	if filepath.Ext(name) != ".go" {
		return nil
	}
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.ImportsOnly)
	if err != nil {
		return err
	}

	passesOn := !strings.HasSuffix(name, "_test.go")
	for _, spec := range file.Imports {
		imported := strings.Trim(spec.Path.Value, `"`)
		g[imported] = append(g[imported], importer{path: p.PkgPath, passesOn: passesOn})
	}
	return nil
}

// reach returns some packages and their dependants, the nearest first. So the tests of a changed package are the first to run.
func (g graph) reach(changed []string) []string {
	reached := slices.Clone(changed)
	passing := slices.Clone(changed)
	for next := 0; next < len(passing); next++ {
		for _, i := range g[passing[next]] {
			if !slices.Contains(reached, i.path) {
				reached = append(reached, i.path)
			}
			if i.passesOn && !slices.Contains(passing, i.path) {
				passing = append(passing, i.path)
			}
		}
	}
	return reached
}

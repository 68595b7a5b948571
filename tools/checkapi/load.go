package main

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// load returns the API of the module in a directory. It compiles only the dependencies, which are mostly in the build cache. Of the
// module itself it checks the declarations, so a commit costs about a second.
func load(ctx context.Context, dir string) (*api, error) {
	const mode = packages.NeedName | packages.NeedFiles | packages.NeedModule | packages.NeedImports | packages.NeedDeps
	listed, err := packages.Load(&packages.Config{Context: ctx, Dir: dir, Mode: mode}, "./...")
	if err != nil {
		return nil, fmt.Errorf("list the packages in %s: %w", dir, err)
	}
	listed = slices.DeleteFunc(listed, func(p *packages.Package) bool { return !isImportable(p) })
	if len(listed) == 0 {
		return nil, fmt.Errorf("expected a module with importable packages in %s, found none", dir)
	}
	var own []*packages.Package // each after its imports
	for p := range packages.Postorder(listed) {
		if isOwn(p) {
			own = append(own, p)
		}
	}
	known, err := loadDependencies(ctx, dir, own)
	if err != nil {
		return nil, fmt.Errorf("expected the dependencies of %s to compile: %w", dir, err)
	}
	for _, p := range own {
		if p.Types, err = checkDeclarations(p, known); err != nil {
			return nil, fmt.Errorf("expected the packages in %s to compile: %w", dir, err)
		}
		known[p.PkgPath] = p.Types
	}
	return newAPI(own), nil
}

func isOwn(p *packages.Package) bool { return p.Module != nil && p.Module.Main }

func isImportable(p *packages.Package) bool {
	return isOwn(p) && p.Name != "main" && len(p.GoFiles) > 0 && !strings.Contains(p.PkgPath+"/", "/internal/")
}

// importer has packages by their paths.
type importer map[string]*types.Package

func (i importer) Import(path string) (*types.Package, error) {
	if p := i[path]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("found no package %s", path)
}

// loadDependencies returns the packages outside the module that its own packages import.
func loadDependencies(ctx context.Context, dir string, own []*packages.Package) (importer, error) {
	paths := map[string]bool{}
	for _, p := range own {
		for path, imported := range p.Imports {
			if !isOwn(imported) {
				paths[path] = true
			}
		}
	}
	known := importer{}
	if len(paths) == 0 {
		return known, nil // without a path, Load would take the package in the directory
	}
	config := &packages.Config{Context: ctx, Dir: dir, Mode: packages.NeedName | packages.NeedTypes}
	loaded, err := packages.Load(config, slices.Sorted(maps.Keys(paths))...)
	if err != nil {
		return nil, err
	}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		known[p.PkgPath] = p.Types
	}
	return known, nil
}

func checkDeclarations(p *packages.Package, known importer) (*types.Package, error) {
	if len(p.Errors) > 0 {
		return nil, p.Errors[0]
	}
	positions := token.NewFileSet()
	var files []*ast.File
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{Importer: known, IgnoreFuncBodies: true}
	return config.Check(p.PkgPath, positions, files, nil)
}

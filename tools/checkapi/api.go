package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// load returns the importable packages of the module in a directory. Their types come from the build cache.
func load(ctx context.Context, dir string) (*apidiff.Module, error) {
	config := &packages.Config{Context: ctx, Dir: dir, Mode: packages.NeedName | packages.NeedFiles | packages.NeedModule}
	all, err := packages.Load(config, "./...")
	if err != nil {
		return nil, fmt.Errorf("list the packages in %s: %w", dir, err)
	}
	module := &apidiff.Module{}
	var paths []string
	for _, p := range all {
		if p.Module != nil && p.Name != "main" && len(p.GoFiles) > 0 && !strings.Contains(p.PkgPath+"/", "/internal/") {
			module.Path, paths = p.Module.Path, append(paths, p.PkgPath)
		}
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("expected a module with importable packages in %s, found none", dir)
	}
	config.Mode = packages.NeedName | packages.NeedTypes | packages.NeedImports
	if all, err = packages.Load(config, paths...); err != nil {
		return nil, fmt.Errorf("load the packages in %s: %w", dir, err)
	}
	for p := range packages.Postorder(all) {
		if len(p.Errors) > 0 {
			return nil, fmt.Errorf("expected the packages in %s to compile: %w", dir, p.Errors[0])
		}
	}
	for _, p := range all {
		module.Packages = append(module.Packages, p.Types)
	}
	return module, nil
}

// incompatibleChanges returns the messages of apidiff, sorted and without the path of the module.
func incompatibleChanges(before, after *apidiff.Module) []string {
	// apidiff prints debugging text when it has two messages for one name. Its report has the second one.
	defer func(stdout *os.File) { os.Stdout = stdout }(os.Stdout)
	os.Stdout = nil
	var found []string
	for _, change := range apidiff.ModuleChanges(before, after).Changes {
		if !change.Compatible {
			found = append(found, strings.TrimPrefix(strings.ReplaceAll(change.Message, before.Path+"/", ""), "./"))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

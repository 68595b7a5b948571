package main

import (
	"fmt"
	"go/types"
	"os"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// incompatibleChanges returns a sorted line for each change that can break a program.
func incompatibleChanges(before, after *api) []string {
	found := slices.Concat(changedDeclarations(before, after), mergedTypes(before, after))
	found = summarizeRemovedPackages(found, before, after)
	for i, line := range found {
		found[i] = before.readable(line)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func changedDeclarations(before, after *api) []string {
	// apidiff prints debugging text when it has two messages for one name. Its report has the second one.
	defer func(stdout *os.File) { os.Stdout = stdout }(os.Stdout)
	os.Stdout = nil
	var found []string
	for _, change := range apidiff.Changes(before.joined, after.joined).Changes {
		if !change.Compatible {
			found = append(found, change.Message)
		}
	}
	return found
}

// mergedTypes finds different types that have become one. apidiff allows that, but a type switch with both no longer compiles.
func mergedTypes(before, after *api) []string {
	var found, earlier []string
	for _, name := range before.joined.Scope().Names() {
		was := before.typeNamed(name)
		is := after.typeNamed(name)
		if was == nil || is == nil {
			continue // not a type, or a change that apidiff reports
		}
		if isBasic(is) && !isBasic(was) {
			found = append(found, fmt.Sprintf("%s: now the same type as %s", name, is))
		}
		for _, other := range earlier {
			if types.Identical(is, after.typeNamed(other)) && !types.Identical(was, before.typeNamed(other)) {
				found = append(found, fmt.Sprintf("%s: now the same type as %s", name, other))
			}
		}
		earlier = append(earlier, name)
	}
	return found
}

func isBasic(t types.Type) bool {
	_, is := t.(*types.Basic)
	return is
}

// summarizeRemovedPackages replaces the lines for the names of a removed package by one line.
func summarizeRemovedPackages(lines []string, before, after *api) []string {
	for path, names := range before.names {
		if _, exists := after.names[path]; exists {
			continue
		}
		lines = slices.DeleteFunc(lines, func(line string) bool { return slices.Contains(names, strings.TrimSuffix(line, ": removed")) })
		lines = append(lines, fmt.Sprintf("package %s: removed", path))
	}
	return lines
}

// packageOfMethod matches the package that apidiff writes before a receiver, whose joined name has the package already.
var packageOfMethod = regexp.MustCompile(`^\S+?\.(\(\*)?` + exportedPrefix)

// readable returns a line with the names that a programmer knows, without the path of the module.
func (a *api) readable(line string) string {
	line = packageOfMethod.ReplaceAllString(line, "$1")
	return strings.NewReplacer(exportedPrefix, "", a.modulePath+"/", "").Replace(line)
}

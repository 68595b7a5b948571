package checkid

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

// checks has the ids of all checks, oldest first. Lines are only appended, by make generate, so their number identifies a version
// of the catalogue.
//
//go:embed checks.txt
var checks string

var ordered = sync.OnceValue(func() []string { return strings.Fields(checks) })

// Unversioned is the version of the catalogue for expectations that name none: the last one before they did.
const Unversioned = 1223

// Version returns the current version of the catalogue.
func Version() int { return len(ordered()) }

// Since returns the ids of the checks that a version of the catalogue does not have. Version 0 has none.
func Since(version int) []string { return slices.Clone(ordered()[min(version, Version()):]) }

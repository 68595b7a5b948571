package checkid

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/reports"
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

// ExcuseNewer returns an expectation for each of the checks that a version of the catalogue lacks, so that an update of nacos-tck
// breaks no build.
func ExcuseNewer(version int, ids []string) (expectations []reports.Expectation) {
	newer := Since(version)
	for _, id := range ids {
		if slices.Contains(newer, id) {
			expectations = append(expectations, reports.Expectation{
				Check: id, Excuse: reports.ExcuseNewCheck, Reason: reports.ReasonNewCheck, MayPass: true,
			})
		}
	}
	return expectations
}

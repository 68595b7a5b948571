package conformance

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/operations"
)

// Operations describes the routes of a fork or a plugin; see docs/reference/operations.md.
type Operations struct{ area *operations.Area }

// ReadOperations reads a file for Options.Operations. The error has a line for each mistake.
func ReadOperations(path string) (*Operations, error) {
	content, err := inputfile.Read(path, inputfile.MiB/4)
	if err != nil {
		return nil, err
	}

	area, err := operations.ParseCustom(path, content)
	if err != nil {
		return nil, err
	}
	return &Operations{area}, nil
}

// hasOwnStorage reports whether the source is a single server whose data ends with the run.
func hasOwnStorage(source fixtures.Source, shown harm.Deployment) bool {
	if !source.IsDisposable() || isCluster(source.Target(), shown) {
		return false
	}

	var isOfUser, isOfRun bool
	if started, knows := source.(interface {
		Database() (isOfUser, isOfRun bool)
	}); knows {
		isOfUser, isOfRun = started.Database()
	}

	// A command or an image can name a database in a way that only the server shows.
	hasOtherDatabase := isOfUser || (shown.EmbeddedStorage == harm.No && !isOfRun)
	return hasStorage(source) && !hasOtherDatabase
}

// areBelow reports whether each id begins with one of some selectors. It needs no plan, which would lack the checks of a user's file.
func areBelow(ids, selectors []string) bool {
	selectors = strings.Split(strings.Join(selectors, ","), ",")
	for id := range strings.SplitSeq(strings.Join(ids, ","), ",") {
		words := strings.Split(id, ".")
		isOfSweep := words[0] == operations.CustomArea || slices.Index(words, sweep.Area) == 1

		covers := func(selector string) bool {
			return strings.HasPrefix(id+".", selector+".") || (selector == sweep.Area && isOfSweep)
		}
		if !slices.ContainsFunc(selectors, covers) {
			return false
		}
	}
	return true
}

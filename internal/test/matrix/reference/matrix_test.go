package reference

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// TestMain keeps the journals of the runs out of the cache directory of the user. It also lets the runs take a Raft snapshot on a
// line of each version of the API; on the other lines they must warn.
func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "nacos-tck-matrix-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	defer os.RemoveAll(dir)
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		os.Setenv(variable, dir)
	}
	harm.CompactedReleases = []string{"2.0.4", "2.5.1", "3.2.2"}
	m.Run()
}

// imitatedStorage returns the storage that the reference servers of a cell show. Their clusters of 1.4 have no Raft group for
// configurations, because real clusters of 1.4.8 start only with a database.
func imitatedStorage(cell plan.Cell) plan.Storage {
	if cell.Size == plan.Cluster && fixtures.LineOf(cell.Release) == string(behaviour.Line14) {
		return plan.MySQL
	}
	return cell.Storage
}

func TestEveryCellIsRight(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	cells := plan.Reference().Cells()
	writing := plan.Reference().WritingCells()
	if testing.Short() {
		cells = plan.Sample(cells)
		writing = slices.DeleteFunc(writing, func(c plan.Cell) bool { return c.Release != "2.5.1" })
	}
	for _, cell := range testenv.Some(t, slices.Concat(cells, writing), 1) {
		cell.Storage = imitatedStorage(cell)
		t.Run(cell.Name(), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				result := matrix.Run(t.Context(), cell, deploy(t, cell), func(string) {})
				if result.Error != "" {
					t.Fatal(result.Error)
				}
				for _, step := range result.Steps(cell) {
					if step.IsRight() {
						continue
					}
					for _, reason := range step.Reasons {
						t.Errorf("%s: %s: %s", step.Name, step.Grade, reason)
					}
				}
			})
		})
	}
}

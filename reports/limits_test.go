package reports

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "report.json", func(path string) error {
		_, err := ReadRun(path, Assemble)
		return err
	})
	inputtest.RefusesJunk(t, "events.ndjson", func(path string) error {
		_, err := ReadRun(path, Assemble)
		return err
	})
}

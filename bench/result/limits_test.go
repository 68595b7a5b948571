package result

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "result.json", func(path string) error {
		_, err := Read(path)
		return err
	})
}

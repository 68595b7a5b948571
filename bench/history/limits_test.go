package history

import (
	"path/filepath"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "all.jsonl", func(path string) error {
		_, err := Read(filepath.Dir(path))
		return err
	})
}

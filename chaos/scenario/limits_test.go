package scenario

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "s.yaml", func(path string) error {
		_, err := Find(path)
		return err
	})
}

package record

import (
	"os"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "latency.hlog", func(path string) error {
		_, err := readFile(path)
		return err
	})
}

func readFile(path string) (tags int, err error) {
	file, _ := os.Open(path)
	defer file.Close()
	all, err := ReadHistograms(file)
	return len(all), err
}

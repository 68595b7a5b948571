package merge

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "worker.log", func(path string) error {
		_, err := ReadLog(path)
		return err
	})
}

// TestResultsAreFoundAnywhere: also across blocks of the reader, and in the UTF-16 of Windows PowerShell.
func TestResultsAreFoundAnywhere(t *testing.T) {
	random, path := rand.New(rand.NewPCG(1, 2)), filepath.Join(t.TempDir(), "worker.log")
	for i := range 40 {
		histograms := strings.Repeat("h", random.IntN(200_000))
		line := `{"result":{"schema":1},"histograms":"` + histograms + `"}`
		log := strings.Repeat("x", 64*inputfile.KiB-i/2) + line + "\r\n订单\r\npod " + line
		if i%2 == 0 {
			log, _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(log)
		}
		os.WriteFile(path, []byte(log), 0o644)
		if parts, err := ReadLog(path); len(parts) != 2 || parts[0].Histograms != histograms || parts[1].Histograms != histograms {
			t.Fatalf("log %d: found %d parts, %v", i, len(parts), err)
		}
		os.WriteFile(path, []byte(log[:len(log)-2]), 0o644)
		if _, err := ReadLog(path); !strings.Contains(fmt.Sprint(err), "worker.log:3: the result is not complete") {
			t.Fatalf("truncated log %d: found %v", i, err)
		}
	}
}

package seed

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
)

func TestJunkIsRefused(t *testing.T) {
	inputtest.RefusesJunk(t, "seed.yaml", func(path string) error {
		_, err := Read(path)
		return err
	})
}

func TestLargeDumpOpensWhole(t *testing.T) {
	var s Seed
	for i := range 3000 {
		s.Configs = append(s.Configs, Config{DataID: fmt.Sprint(i), Content: strings.Repeat("订单: [\n", 1+i%60)})
	}
	var dump bytes.Buffer
	s.Write(&dump)
	path := filepath.Join(t.TempDir(), "dump.yaml")
	os.WriteFile(path, dump.Bytes(), 0o644)
	if found, err := Read(path); err != nil || !reflect.DeepEqual(found.Configs, s.Configs) {
		t.Errorf("found %d configurations, %v", len(found.Configs), err)
	}
}

func TestLimitsOfContentFiles(t *testing.T) {
	dir := t.TempDir()
	os.WriteFile(filepath.Join(dir, "large"), nil, 0o644)
	for size, count := range map[int64]int{maxContent + 1: 1, maxContent: maxSeed/maxContent + 1} {
		os.Truncate(filepath.Join(dir, "large"), size)
		text := "configs:\n" + strings.Repeat("- {dataId: a, file: large}\n", count)
		if _, err := Parse("f", []byte(text), os.DirFS(dir)); !errors.Is(err, inputfile.ErrLimit) {
			t.Errorf("%d files of %d bytes: found %v", count, size, err)
		}
	}
}

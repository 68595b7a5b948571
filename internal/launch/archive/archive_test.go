package archive

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

type member struct{ name, content, link string }

var formats = map[string]func(...member) []byte{"zip": zipOf, "tar": tarOf, "tar.gz": tarGzOf}

func zipOf(members ...member) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, m := range members {
		h := &zip.FileHeader{Name: m.name}
		if h.SetMode(0o755); m.link != "" {
			h.SetMode(fs.ModeSymlink)
		}
		f, _ := w.CreateHeader(h)
		f.Write([]byte(m.content + m.link))
	}
	w.Close()
	return b.Bytes()
}

func tarOf(members ...member) []byte {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, m := range members {
		h := &tar.Header{Name: m.name, Mode: 0o755, Size: int64(len(m.content)), Linkname: m.link}
		if m.link != "" {
			h.Typeflag = tar.TypeSymlink
		}
		w.WriteHeader(h)
		w.Write([]byte(m.content))
	}
	w.Close()
	return b.Bytes()
}

func tarGzOf(members ...member) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	w.Write(tarOf(members...))
	w.Close()
	return b.Bytes()
}

func extract(ctx context.Context, t *testing.T, content []byte) (dir string, err error) {
	base, _ := filepath.EvalSymlinks(t.TempDir())
	path, dir := filepath.Join(base, "download"), filepath.Join(base, "1", "2", "3", "out")
	os.WriteFile(path, content, 0o644)
	err = Extract(ctx, path, dir)
	filepath.WalkDir(base, func(name string, _ fs.DirEntry, _ error) error {
		resolved, err := filepath.EvalSymlinks(name)
		if err == nil && name != path && !strings.HasPrefix(dir, name) && !strings.HasPrefix(resolved, dir) {
			t.Errorf("%s is or leads outside the directory", name)
		}
		return nil
	})
	return dir, err
}

func TestFormats(t *testing.T) {
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for name, pack := range formats {
		content := pack(member{name: "./nacos/start", link: "bin/startup.sh"}, member{name: `nacos\bin\startup.sh`, content: "java"})
		dir, err := extract(t.Context(), t, content)
		start := filepath.Join(dir, "nacos", "start")
		if found, _ := os.ReadFile(start); err != nil || string(found) != "java" {
			t.Fatalf("%s: found %q, %v", name, found, err)
		}
		if info, _ := os.Stat(start); info.Mode()&0o100 == 0 {
			t.Errorf("%s: expected an executable, found %v", name, info.Mode())
		}
		if _, err := extract(t.Context(), t, content[:len(content)/3]); !strings.Contains(fmt.Sprint(err), "download it again") {
			t.Errorf("%s, truncated: found %v", name, err)
		}
		if _, err := extract(cancelled, t, content); !errors.Is(err, context.Canceled) {
			t.Errorf("%s, cancelled: found %v", name, err)
		}
	}
}

func TestOtherFiles(t *testing.T) {
	wrongSum := tarGzOf(member{name: "a"})
	wrongSum[len(wrongSum)-6]++
	for _, content := range [][]byte{nil, []byte("<html>Not found"), make([]byte, 4096), wrongSum} {
		if _, err := extract(t.Context(), t, content); !strings.Contains(fmt.Sprint(err), "archive, found") {
			t.Errorf("%.20q: found %v", content, err)
		}
	}
}

func TestLimits(t *testing.T) {
	var largeTar, largeZip bytes.Buffer
	tar.NewWriter(&largeTar).WriteHeader(&tar.Header{Name: "a", Size: maxSize + 1})
	w := zip.NewWriter(&largeZip)
	w.CreateRaw(&zip.FileHeader{Name: "a", UncompressedSize64: maxSize + 1})
	w.Close()
	many := slices.Repeat([]member{{name: "a/"}}, maxEntries+1)
	for name, content := range map[string][]byte{
		"size of tar": largeTar.Bytes(), "size of zip": largeZip.Bytes(), "entries of tar": tarOf(many...), "entries of zip": zipOf(many...),
		"depth": tarOf(member{name: strings.Repeat("a/", maxDepth) + "b"}),
		"index": zipOf(slices.Repeat([]member{{name: strings.Repeat("a", 1000)}}, 9000)...),
	} {
		if _, err := extract(t.Context(), t, content); !errors.Is(err, inputfile.ErrLimit) {
			t.Errorf("%s: found %v", name, err)
		}
	}
}

// TestNothingLeavesTheDirectory: extract checks it, for random names and links.
func TestNothingLeavesTheDirectory(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	name := func() string {
		parts := make([]string, 1+random.IntN(3))
		for i := range parts {
			parts[i] = []string{"a", "b", "c", ".", ".."}[random.IntN(5)]
		}
		return strings.Join(parts, "/")
	}
	for range 150 {
		members := []member{{name: name(), link: name()}, {name: name(), link: name()}, {name: name(), content: "x"}}
		for _, pack := range formats {
			extract(t.Context(), t, pack(members...))
		}
	}
}

package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestInputIsWholeOrRefused(t *testing.T) {
	source := rand.NewChaCha8([32]byte{1})
	random, path := rand.New(source), filepath.Join(t.TempDir(), "f")
	for range 100 {
		content := make([]byte, 1+random.IntN(1<<random.IntN(22)))
		source.Read(content)
		content = bytes.ReplaceAll(content, []byte("\n"), []byte(" "))
		os.WriteFile(path, content, 0o644)
		limit := int64(len(content) - 1 + random.IntN(3))
		expect := func(found []byte, err error) {
			t.Helper()
			if fits := int64(len(content)) <= limit; fits != bytes.Equal(found, content) || fits == errors.Is(err, ErrLimit) {
				t.Fatalf("%d bytes, limit %d: found %d bytes, %v", len(content), limit, len(found), err)
			}
		}
		expect(Read(path, limit))
		expect(ReadFS(os.DirFS(filepath.Dir(path)), "f", limit))
		expect(readAll(Limit(bytes.NewReader(content), "pipe", limit), 0))
		expect(ReadLine(bufio.NewReader(bytes.NewReader(content)), limit))
	}
}

func TestEndlessPipe(t *testing.T) {
	r, w, _ := os.Pipe()
	defer r.Close()
	defer w.Close()
	go func() {
		for block, err := make([]byte, MiB), error(nil); err == nil; {
			_, err = w.Write(block)
		}
	}()
	if n, err := io.Copy(io.Discard, limitFile(r, "pipe", GiB)); !errors.Is(err, ErrLimit) || n > maxPipe {
		t.Errorf("found %d bytes, %v", n, err)
	}
}

func TestDecodeJSONNamesThePlace(t *testing.T) {
	for text, says := range map[string]string{"{\n  oops": "line 2, column 3", "{} {}": "column 4", strings.Repeat("[", 20_000): "depth"} {
		if err := DecodeJSON([]byte(text), &struct{}{}); !strings.Contains(fmt.Sprint(err), says) {
			t.Errorf("%.20q: expected %s, found %v", text, says, err)
		}
	}
}

func TestJoin(t *testing.T) {
	long := errors.New(strings.Repeat("x", MiB))
	err := Join(slices.Repeat([]error{long}, 1000))
	if text := err.Error(); !errors.Is(err, long) || strings.Count(text, "\n") != MaxMistakes || len(text) > MiB {
		t.Errorf("found %d bytes", len(text))
	}
}

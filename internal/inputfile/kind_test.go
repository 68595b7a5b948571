package inputfile

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEachReaderNamesABinaryFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f")
	for _, kind := range binaryKinds {
		content := strings.Repeat("x", kind.offset) + kind.signature
		os.WriteFile(path, []byte(content), 0o644)

		_, checked := ReadChecked(path, MiB, CheckJSON)
		_, tooLarge := Read(path, 1)
		_, line := ReadLine(bufio.NewReader(strings.NewReader(content)), MiB, CheckJSON)
		for _, err := range []error{checked, tooLarge, line} {
			if !strings.Contains(fmt.Sprint(err), "found "+kind.name) {
				t.Errorf("expected %s, found %v", kind.name, err)
			}
		}

		if _, err := Read(path, MiB); err != nil {
			t.Errorf("expected that %s can be read as bytes, found %v", kind.name, err)
		}
	}
}

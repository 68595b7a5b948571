package yamlfile

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

func numbered(format string, n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, format, i)
	}
	return b.String()
}

func TestLimits(t *testing.T) {
	files := []string{"", "s: " + strings.Repeat("[", maxDepth+1) + strings.Repeat("]", maxDepth+1)}
	for i := range maxDepth + 1 {
		files[0] += strings.Repeat(" ", i) + "s:\n"
	}
	for _, part := range []string{"[", "{s: ", "[{s: ", "[s: ", "- "} {
		files = append(files, "s:\n "+strings.Repeat(part, 20_000)+"x")
	}
	for _, file := range files {
		if _, err := Decode("f", []byte(file), &nested{}); !errors.Is(err, inputfile.ErrLimit) {
			t.Errorf("%.30q: found %v", file, err)
		}
	}
}

func TestAnAliasCountsWithItsLevels(t *testing.T) {
	for anchors, isRefused := range map[int]bool{maxDepth - 2: false, maxDepth - 1: true} {
		file := "a0: &a0 x\n"
		for i := range anchors {
			file += fmt.Sprintf("a%d: &a%[1]d [*a%d]\n", i+1, i)
		}
		if _, err := Documents("f", file); errors.Is(err, inputfile.ErrLimit) != isRefused {
			t.Errorf("%d anchors: found %v", anchors, err)
		}
	}
}

func TestBracketsInTextsAreNoNesting(t *testing.T) {
	brackets := strings.Repeat("[{", 100_000)
	var found nested
	_, err := Decode("f", fmt.Appendf(nil, "l:\n- '%s'\n- |-\n  %[1]s\n- a%[1]s # %[1]s\n", brackets), &found)
	if err != nil || len(found.L) != 3 || found.L[1] != brackets {
		t.Errorf("found %d items, %v", len(found.L), err)
	}
}

func TestOtherFilesAreRefused(t *testing.T) {
	for _, line := range []string{"%d INFO started\n", "%d INFO: started\n", "[%d] started\n", "{\"n\":%d}\n", "- %d\n", "k%d=v\n", "@%d\n"} {
		_, err := Decode("f", []byte(numbered(line, 2000)), &nested{})
		if err == nil || strings.Count(err.Error(), "\n") > inputfile.MaxMistakes {
			t.Errorf("%q: expected a limited list of mistakes, found %.200v", line, err)
		}
	}
}

// BenchmarkDecode: the speed must not depend on the size.
func BenchmarkDecode(b *testing.B) {
	for _, shape := range []struct{ name, start, item, end string }{
		{"map", "m:\n", "  k%06d: v\n", ""}, {"flow", "m: {", "k%06d: v, ", "}"}, {"list", "s:\n", "- t: k%06d\n", ""},
	} {
		for _, n := range []int{2000, 20_000, 200_000} {
			b.Run(fmt.Sprint(shape.name, "/", n), func(b *testing.B) {
				file := []byte(shape.start + numbered(shape.item, n) + shape.end)
				b.SetBytes(int64(len(file)))
				for b.Loop() {
					if _, err := Decode("f", file, &nested{}); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}

func TestADocumentOnOneLongLineIsRefusedAtOnce(t *testing.T) {
	var into struct {
		Items []string `yaml:"items"`
	}
	text := `{"items": [` + strings.Repeat(`"a",`, MaxSize/4) + `"a"]}`

	if _, err := Decode("f.json", []byte(text), &into); !errors.Is(err, inputfile.ErrLimit) {
		t.Errorf("expected an error about the limit, found %v", err)
	}
}

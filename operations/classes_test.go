package operations

import (
	"archive/zip"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

func TestGeneratedArchives(t *testing.T) {
	g := NewWithT(t)
	p := &Parameter{Class: ArchiveClass, Ordinary: new("{id}/MAIN.md|{id}"), MostFiles: 5, MostBytes: 600_000, Filler: "f#"}
	a := &Area{Parameters: map[string]*Parameter{"file": p}}

	archives := map[string]string{}
	for _, value := range p.GeneratedValues() {
		archives[value.Description] = archive(a.value("file", Variables{"id": "own", "file": value.Template}))
	}

	for name, want := range map[string][2]string{
		"files that are no text":                {"own/assets/a.wav", allBytes()},
		"6 files":                               {"f5", "x"},
		"a tree of folders":                     {"own/sub/b/c/a.md", "sub/b/c/a.md"},
		"the name of the main file in a folder": {"own/sub/MAIN.md", "sub/MAIN.md"},
		"an empty file and an empty folder":     {"own/sub/empty.md", ""},
	} {
		files, _ := compare.Unzip(archives[name])
		g.Expect(files).To(And(HaveKeyWithValue("own/MAIN.md", "own"), HaveKeyWithValue(want[0], want[1])), name)
	}

	type size struct{ files, bytes int }
	for name, want := range map[string]size{
		"5 files": {5, 7}, "6 files": {6, 8}, "600000 unpacked bytes": {5, 600_000}, "600001 unpacked bytes": {5, 600_001},
	} {
		r, err := zip.NewReader(strings.NewReader(archives[name]), int64(len(archives[name])))
		g.Expect(err).To(Succeed())

		found := size{files: len(r.File)}
		for _, file := range r.File {
			found.bytes += int(file.UncompressedSize64)
		}
		g.Expect(found).To(Equal(want), name)
	}
}

func TestEachClassOfTheDescriptionHasValues(t *testing.T) {
	for _, areas := range [][]*Area{Load().Areas, LoadUnrecorded()} {
		for _, a := range areas {
			for key, p := range a.Parameters {
				if p.Class != "" && len(p.GeneratedValues()) == 0 {
					t.Errorf("%s, %s: expected a known class, found %q", a.Name, key, p.Class)
				}
			}
		}
	}
}

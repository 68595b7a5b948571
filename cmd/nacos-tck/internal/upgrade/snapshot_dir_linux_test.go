package upgrade

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheSnapshotGoesToAPrivateDirectoryOutsideTheResults(t *testing.T) {

	// All paths are below the directory of the test, in which link leads to results.
	for name, c := range map[string]struct{ cache, temp, out, want string }{
		"the cache":                  {"cache", "temp", "results", "cache"},
		"without --out":              {"cache", "temp", "", "cache"},
		"no cache":                   {"", "temp", "results", "temp"},
		"a cache that is a file":     {"file", "temp", "results", "temp"},
		"a cache in the results":     {"results/.cache", "temp", "results", "temp"},
		"a link into the results":    {"link/.cache", "temp", "results", "temp"},
		"everything in the results":  {"cache", "temp", ".", ""},
		"no directory to write into": {"file", "file", "results", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			root := t.TempDir()
			at := func(path string) string {
				if path == "" {
					return ""
				}
				return filepath.Join(root, path)
			}
			g.Expect(os.Mkdir(at("temp"), 0o777)).To(Succeed())
			g.Expect(os.MkdirAll(at("results"), 0o777)).To(Succeed())
			g.Expect(os.MkdirAll(at("cache/nacos-tck/backups"), 0o777)).To(Succeed())
			g.Expect(os.WriteFile(at("file"), nil, 0o600)).To(Succeed())
			g.Expect(os.Symlink(at("results"), at("link"))).To(Succeed())
			t.Setenv("HOME", "")
			t.Setenv("XDG_CACHE_HOME", at(c.cache))
			t.Setenv("TMPDIR", at(c.temp))

			dir, err := snapshotDir(at(c.out))
			if c.want == "" {
				g.Expect(err).To(MatchError(ContainSubstring("expected a private directory")))
				return
			}
			g.Expect(dir, err).To(HavePrefix(at(c.want) + "/"))
			g.Expect(os.Stat(dir)).To(HaveField("Mode()", os.ModeDir|0o700))
		})
	}
}

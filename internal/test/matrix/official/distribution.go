//go:build linux

package official

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Distribution is an unpacked release.
type Distribution struct {
	Version string
	// Dir has the folders conf and target.
	Dir string
}

var archiveName = regexp.MustCompile(`(?i)\.(zip|tar\.gz|tgz)$`)

// Find returns the distributions in a folder by their versions. It unpacks archives below temp. notify receives a line for each entry that is left out.
func Find(ctx context.Context, folder, temp string, notify func(string)) (map[string]Distribution, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	found := map[string]Distribution{}
	for _, entry := range entries {
		if entry.Type().IsRegular() && !archiveName.MatchString(entry.Name()) {
			continue
		}
		d, err := unpack(ctx, filepath.Join(folder, entry.Name()), filepath.Join(temp, entry.Name()))
		if err != nil {
			notify(fmt.Sprintf("%s is left out: %v", entry.Name(), err))
			continue
		}
		found[d.Version] = d
	}
	return found, ctx.Err()
}

func unpack(ctx context.Context, path, temp string) (Distribution, error) {
	if err := os.MkdirAll(temp, 0o755); err != nil {
		return Distribution{}, err
	}
	opened, err := dist.Open(ctx, path, temp)
	if err != nil {
		return Distribution{}, err
	}
	for _, root := range []string{path, temp} {
		for _, pattern := range []string{"conf", "*/conf", "*/nacos/conf"} {
			if folders, _ := fs.Glob(os.DirFS(root), pattern); len(folders) == 1 {
				dir, err := filepath.Abs(filepath.Join(root, folders[0], ".."))
				return Distribution{Version: releaseOf(opened.Version), Dir: dir}, err
			}
		}
	}
	return Distribution{}, fmt.Errorf("expected the folder conf in Nacos %s", opened.Version)
}

// releaseOf returns the name of a release. Nacos 2.0.4 calls itself 2.1.0-SNAPSHOT.
func releaseOf(version string) string {
	if known, _ := release.Find(version); known.Reports == version {
		return known.Version
	}
	return version
}

func (d Distribution) conf(name string) string { return filepath.Join(d.Dir, "conf", name) }

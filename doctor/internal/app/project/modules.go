package project

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
)

// Applications returns the modules below the root of a project that have files such as application.yml. It returns none if root is
// a file, or the folder of an application.
func Applications(root string) []string {
	isProject := slices.ContainsFunc(append([]string{pomFile}, gradleFiles...), func(name string) bool {
		return exists(filepath.Join(root, name))
	})
	if hasSettings(resourcesOf(root)) || !isProject && hasSettings(root) {
		return nil
	}
	var modules []string
	_ = filepath.WalkDir(root+string(filepath.Separator), func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() { // a folder that cannot be read has no application
			return nil
		}
		if below, _ := filepath.Rel(root, dir); below != "." && hasNoModules(below) {
			return filepath.SkipDir
		}
		if hasSettings(resourcesOf(dir)) {
			modules = append(modules, filepath.Clean(dir))
		}
		return nil
	})
	return modules
}

// hasNoModules reports whether a folder, relative to the root, need not be searched.
func hasNoModules(dir string) bool {
	const deepest = 6
	name := filepath.Base(dir)
	return strings.HasPrefix(name, ".") || slices.Contains([]string{"src", "target", "build", "node_modules"}, name) ||
		strings.Count(dir, string(filepath.Separator)) >= deepest
}

func resourcesOf(module string) string { return filepath.Join(module, "src", "main", "resources") }

// hasSettings reports whether a folder, or its folder config, has files of Spring.
func hasSettings(dir string) bool {
	entries, _ := os.ReadDir(dir) // most places do not exist
	below, _ := os.ReadDir(filepath.Join(dir, "config"))
	return slices.ContainsFunc(append(entries, below...), func(e fs.DirEntry) bool { return springboot.IsUsualName(e.Name()) })
}

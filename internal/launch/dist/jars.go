package dist

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Jars returns the jars of the plugins and then the jar of the server, because a class of a plugin hides a packed class of the same name.
func (d *Distribution) Jars() (jars []string) {
	for _, pattern := range []string{"plugins/*.jar", "plugins/*/*.jar"} {
		names, _ := fs.Glob(os.DirFS(d.dir), pattern) // the patterns are valid
		for _, name := range names {
			if !strings.Contains(name, "/._") { // archives of macOS have such a file beside each jar
				jars = append(jars, filepath.Join(d.dir, name))
			}
		}
	}
	return append(jars, d.jar())
}

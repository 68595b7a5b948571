package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

type entry struct {
	name     string
	mode     fs.FileMode
	target   string // of a link
	hardLink bool
	content  io.Reader
}

// directory is where entries are written.
type directory struct {
	root     *os.Root
	symlinks []entry
}

func openDirectory(dir string) (*directory, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	return &directory{root: root}, err
}

func (d *directory) close() { _ = d.root.Close() }

func (d *directory) add(e entry) error {
	if err := d.write(e); err != nil {
		return fmt.Errorf("entry %.100q: %w", e.name, err)
	}
	return nil
}

// clean also accepts backslashes, which some programs on Windows write into archives.
func clean(name string) string { return path.Clean(strings.ReplaceAll(name, `\`, "/")) }

func (d *directory) write(e entry) error {
	isDir := e.mode.IsDir() || strings.HasSuffix(e.name, `\`)
	e.name = clean(e.name)
	e.target = clean(e.target)
	switch {
	case max(len(e.name), len(e.target)) > maxName || strings.Count(e.name, "/") >= maxDepth:
		return inputfile.Exceeded("a path of at most %d levels and %s", maxDepth, inputfile.Size(maxName))
	case !filepath.IsLocal(e.name):
		return errors.New("expected a path inside the archive, found one that leaves it: do not use this archive")
	case isDir:
		return d.root.MkdirAll(e.name, 0o755)
	}
	if err := d.root.MkdirAll(path.Dir(e.name), 0o755); err != nil {
		return err
	}
	switch {
	case e.mode&fs.ModeSymlink != 0:
		if path.IsAbs(e.target) || filepath.VolumeName(e.target) != "" || !filepath.IsLocal(path.Join(path.Dir(e.name), e.target)) {
			return fmt.Errorf("expected a link inside the archive, found one to %.100q: replace it with a copy", e.target)
		}
		d.symlinks = append(d.symlinks, entry{name: e.name, target: e.target})
		return nil
	case e.hardLink:
		return d.root.Link(e.target, e.name)
	case !e.mode.IsRegular():
		return errors.New("expected a file, directory or link, found a device or pipe: remove it from the archive")
	}
	file, err := d.root.OpenFile(e.name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, e.mode&0o755|0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, e.content)
	return errors.Join(err, file.Close())
}

// createSymlinks comes last, when the parents of all links are real directories. So a chain of links cannot lead outside either.
func (d *directory) createSymlinks() error {
	for _, e := range d.symlinks {
		if err := d.root.Symlink(filepath.FromSlash(e.target), e.name); err != nil {
			return err
		}
	}
	return nil
}

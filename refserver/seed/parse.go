package seed

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

const (
	maxSeed    = 2 * inputfile.GiB // of the file, which can be the dump of a large server, and of its other files together
	maxContent = 128 * inputfile.MiB
)

// document is the format of a seed file. The contents of configurations can be in other files.
type document struct {
	Seed
	Configs []configEntry `yaml:"configs,omitempty"`
}

type configEntry struct {
	Config
	Content *string `yaml:"content,omitempty"`
	File    *string `yaml:"file,omitempty"`
}

// Read reads a seed from a file, and contents from files in the same directory or below. The error has a line for each mistake.
func Read(file string) (Seed, error) {
	text, err := inputfile.Read(file, maxSeed)
	// The error for the size of a file has its own advice.
	if _, isOfSystem := errors.AsType[syscall.Errno](err); isOfSystem {
		return Seed{}, fmt.Errorf("expected a seed that can be read: %w: correct the name", err)
	} else if err != nil {
		return Seed{}, err
	}
	dir, err := os.OpenRoot(filepath.Dir(file))
	if err != nil {
		return Seed{}, fmt.Errorf("read the directory of the seed: %w", err)
	}
	defer dir.Close()
	return Parse(file, text, dir.FS())
}

// Parse reads a seed from YAML. Errors use the name file. The other files with contents are in beside, which can be nil.
func Parse(file string, text []byte, beside fs.FS) (Seed, error) {
	s, err := decode(file, text, beside)
	if s.Snapshot != nil { // a real server can hold what Check rejects, and it can still be compared
		return s, err
	}
	return s, errors.Join(err, s.Check())
}

func decode(file string, text []byte, beside fs.FS) (Seed, error) {
	var doc document
	positions, err := yamlfile.Decode(file, text, &doc)
	if err != nil {
		return Seed{}, err
	}
	if doc.sizeOfFiles(beside) > maxSeed {
		return Seed{}, fmt.Errorf("%s: %w", file, inputfile.Exceeded("at most %s of contents in other files", inputfile.Size(maxSeed)))
	}
	s := doc.Seed
	s.positions = positions
	s.Configs = slices.Grow(s.Configs, len(doc.Configs))
	var problems []error
	for i, entry := range doc.Configs {
		content, err := entry.content(beside)
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", positions.Of(fmt.Sprintf("configs[%d]", i)), err))
		}
		entry.Config.Content = content
		s.Configs = append(s.Configs, entry.Config)
	}
	return s, inputfile.Join(problems)
}

// sizeOfFiles adds up the files with contents. It leaves out those that will be refused when they are read.
func (d document) sizeOfFiles(beside fs.FS) (size int64) {
	for _, c := range d.Configs {
		if c.File == nil || beside == nil || !fs.ValidPath(*c.File) {
			continue
		}
		if info, err := fs.Stat(beside, *c.File); err == nil && info.Size() <= maxContent {
			size += info.Size()
		}
	}
	return size
}

func (c configEntry) content(beside fs.FS) (string, error) {
	switch {
	case c.ContentHash != "" && c.Content == nil && c.File == nil:
		return "", nil
	case c.ContentHash != "":
		return "", errors.New("expected a content or contentHash, found both: remove the hash")
	case c.Content != nil && c.File != nil:
		return "", errors.New("expected content or file, found both: remove one")
	case c.Content != nil:
		return *c.Content, nil
	case c.File == nil:
		return "", errors.New("expected the key \"content\" or \"file\", found neither: add one")
	case beside == nil:
		return "", errors.New("expected content, found a file, but this seed has no directory: write the content into the seed")
	case !fs.ValidPath(*c.File):
		return "", fmt.Errorf("expected a file in the directory of the seed or below, such as configs/app.yaml, found %q", *c.File)
	}
	text, err := inputfile.ReadFS(beside, *c.File, maxContent)
	if err != nil {
		return "", fmt.Errorf("read the content: %w", err)
	}
	return string(text), nil
}

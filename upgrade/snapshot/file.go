package snapshot

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Read reads a snapshot, or any other seed.
func Read(file string) (Snapshot, error) {
	s, err := seed.Read(file)

	unopened, _ := errors.AsType[*fs.PathError](err)
	isUnreadable := errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission)
	if isUnreadable && unopened != nil && unopened.Path == file {
		err = fmt.Errorf("expected a snapshot that can be read: %w: correct the name, or write the file with nacos-tck snapshot", unopened)
	}

	return Snapshot{Seed: s}, err
}

// Save writes a file that only its owner can read.
func (s Snapshot) Save(file string) error {
	head := "# State of a Nacos server, for nacos-tck snapshot diff, snapshot restore and serve --snapshot.\n"
	if s.IsBackup() {
		head = "# Only the items that a restore has overwritten or deleted. nacos-tck snapshot restore puts them back.\n"
	} else if statement := s.CountingSQL(); statement != "" {
		head += "# No API lists the following data, so this file lacks it. To count it in the database of the server:\n# " + statement + "\n"
	}

	return atomicfile.Write(file, 0o600, func(w io.Writer) error {
		if _, err := io.WriteString(w, head); err != nil {
			return err
		}
		return s.WithoutAIRegistry(nil).Write(w)
	})
}

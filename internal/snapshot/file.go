package snapshot

import (
	"io"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Read reads a snapshot, or any other seed.
func Read(file string) (Snapshot, error) {
	s, err := seed.Read(file)
	return Snapshot{Seed: s}, err
}

// Save writes a file that only its owner can read.
func (s Snapshot) Save(file string) error {
	return atomicfile.Write(file, 0o600, func(w io.Writer) error {
		if _, err := io.WriteString(w, "# State of a Nacos server, for nacos-tck snapshot diff, snapshot restore and serve --seed.\n"); err != nil {
			return err
		}
		return s.WithoutAIRegistry(nil).Write(w)
	})
}

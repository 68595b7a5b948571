package serve

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// State names the files with the state at the start and at the end.
type State struct {
	Seed, Dump string
}

func (o *Options) stateOptions() ([]refserver.Option, error) {
	if err := o.State.checkDump(); err != nil {
		return nil, err
	}
	if o.State.Seed == "" {
		return nil, nil
	}
	seed, err := refserver.ReadSeed(o.State.Seed)
	if err != nil {
		return nil, exit.Usage("%w", err)
	}
	_, lacks := seed.Applicable()
	for _, sentence := range lacks {
		fmt.Fprintln(o.Stderr, sentence)
	}
	return []refserver.Option{refserver.WithSeed(seed)}, nil
}

// checkDump returns an error if the dump could not be written when the server ends.
func (o *State) checkDump() error {
	if o.Dump == "" {
		return nil
	}
	if atomicfile.IsSame(o.Seed, o.Dump) {
		return exit.Usage("--dump: expected a file beside that of --snapshot, found the same (%s): "+
			"choose another, so that what you wrote there stays", o.Dump)
	}
	if err := atomicfile.Check(o.Dump); err != nil {
		return exit.Usage("--dump: expected a file that can be written: %w: choose another", err)
	}
	return nil
}

// write writes the dump of a server that has ended, completely or not at all. Only the owner can read it, because it contains
// password hashes.
func (o *State) write(server *refserver.Server) error {
	if o.Dump == "" {
		return nil
	}
	if err := atomicfile.Write(o.Dump, 0o600, server.Dump); err != nil {
		return fmt.Errorf("--dump: write the state to %s: %w", o.Dump, err)
	}
	return nil
}

package serve

import (
	"fmt"
	"io"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// State names the files with the state at the start and at the end.
type State struct {
	Seed, Dump string

	// origin is nil unless the state is the copy of a protected server.
	origin *seed.Snapshot
}

func (o *Options) stateOptions() ([]refserver.Option, error) {
	if err := o.State.checkDump(); err != nil {
		return nil, err
	}

	data, err := o.readSeed()
	if err != nil {
		return nil, err
	}
	if err := o.findOrigin(data); err != nil {
		return nil, err
	}
	o.protectCopy(&data)

	return []refserver.Option{refserver.WithSeed(data)}, nil
}

// readSeed returns an empty seed without --snapshot.
func (o *Options) readSeed() (seed.Seed, error) {
	if o.State.Seed == "" {
		return seed.Seed{}, nil
	}

	data, err := refserver.ReadSeed(o.State.Seed)
	if err != nil {
		return data, exit.Usage("%w", err)
	}

	_, lacks := data.Applicable()
	for _, sentence := range lacks {
		fmt.Fprintln(o.Stderr, sentence)
	}
	return data, nil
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

	write := func(w io.Writer) error {
		if o.origin != nil {
			if err := dumpHeader(o.origin, server.Addr(), server.Behaviour().Server.Version).Write(w); err != nil {
				return err
			}
		}
		return server.Dump(w)
	}
	if err := atomicfile.Write(o.Dump, 0o600, write); err != nil {
		return fmt.Errorf("--dump: write the state to %s: %w", o.Dump, err)
	}
	return nil
}

package main

import (
	"fmt"
	"os"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// stateFlags are the files with the state at the start and at the end.
type stateFlags struct {
	seed, dump string
}

func (f *stateFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.seed, "seed", "", "start with the state in a YAML `file`, as --dump writes it")
	flags.StringVar(&f.dump, "dump", "", "write the state to a YAML `file` when the server ends")
}

func (f *stateFlags) options() ([]refserver.Option, error) {
	if err := f.checkDump(); err != nil {
		return nil, err
	}
	if f.seed == "" {
		return nil, nil
	}
	seed, err := refserver.ReadSeed(f.seed)
	if err != nil {
		return nil, exit.Usage("%w", err)
	}
	return []refserver.Option{refserver.WithSeed(seed)}, nil
}

// checkDump returns an error if the dump could not be written when the server ends.
func (f *stateFlags) checkDump() error {
	if f.dump == "" {
		return nil
	}
	if same(f.seed, f.dump) {
		return exit.Usage("--dump: expected a file beside that of --seed, found the same (%s): choose another, so that what you wrote there stays", f.dump)
	}
	if err := atomicfile.Check(f.dump); err != nil {
		return exit.Usage("--dump: expected a file that can be written: %w: choose another", err)
	}
	return nil
}

func same(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// write writes the dump of a server that has ended, completely or not at all. Only the owner can read it, because it contains
// password hashes.
func (f *stateFlags) write(server *refserver.Server) error {
	if f.dump == "" {
		return nil
	}
	if err := atomicfile.Write(f.dump, 0o600, server.Dump); err != nil {
		return fmt.Errorf("--dump: write the state to %s: %w", f.dump, err)
	}
	return nil
}

package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// TempDir is a private directory. If the run is killed, the next one removes it.
type TempDir struct {
	Path    string
	journal *teardown.Journal
}

// NewTempDir makes a directory, also for a user who has no cache directory for the journal.
func NewTempDir(ctx context.Context) (d *TempDir, err error) {
	const deployment = "processes"
	_, _ = teardown.RecoverOf(ctx, deployment) // nacos-tck chaos undo reports what cannot be removed
	d = &TempDir{journal: teardown.New(deployment)}
	if d.Path, err = d.journal.TempDir(); err != nil {
		if d.Path, err = os.MkdirTemp("", "nacos-tck-"); err != nil {
			return nil, errors.Join(fmt.Errorf("make a temporary directory: %w", err), d.journal.Close())
		}
	}
	return d, nil
}

// Close removes the directory.
func (d *TempDir) Close() error { return cmp.Or(d.journal.Close(), os.RemoveAll(d.Path)) }

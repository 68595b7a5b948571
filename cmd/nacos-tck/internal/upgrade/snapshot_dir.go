package upgrade

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// snapshotDir returns a private directory for the data from before a watched upgrade. A user without a cache directory, as in some
// containers, gets a temporary one. Neither may lie in the directory of --out, which CI publishes; out is empty without that flag.
func snapshotDir(out string) (string, error) {
	dir, cacheErr := restore.BackupsDir()
	if cacheErr == nil {
		cacheErr = prepareDir(dir, out)
	}
	if cacheErr == nil {
		return dir, nil
	}

	tempErr := checkOutside(os.TempDir(), out)
	if tempErr == nil {
		dir, tempErr = os.MkdirTemp("", "nacos-tck-backups-")
	}
	if tempErr != nil {
		return "", fmt.Errorf("expected a private directory to save your data in before the upgrade; "+
			"set XDG_CACHE_HOME (on Linux) or TMPDIR to a directory that you can write to:\n%w", errors.Join(cacheErr, tempErr))
	}
	return dir, nil
}

// prepareDir creates a directory that only its owner can enter, and tries to write there.
func prepareDir(dir, out string) error {
	if err := checkOutside(dir, out); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := os.Chmod(dir, 0o700); err != nil {
		return err
	}

	trial, err := os.MkdirTemp(dir, "")
	if err != nil {
		return err
	}
	return os.Remove(trial)
}

// checkOutside compares files and not their names, because either path can lead through a link.
func checkOutside(dir, out string) error {
	if out == "" {
		return nil
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	published, err := os.Stat(out)
	if err != nil {
		return err
	}

	at, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	for parent := ""; at != parent; at = filepath.Dir(at) {
		if resolved, err := filepath.EvalSymlinks(at); err == nil {
			at = resolved
		}
		if info, err := os.Stat(at); err == nil && os.SameFile(info, published) {
			return fmt.Errorf("%s lies in the directory of --out", dir)
		}
		parent = at
	}
	return nil
}

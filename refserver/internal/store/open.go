package store

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// File is the name of the data file in its directory.
const File = "state.db"

// format is the version of the file format. Older files are upgraded, newer ones rejected.
//
//   - 1 has naming, and may lack the buckets that were added later.
//   - 2 also has configurations, accounts and the last number of the history.
const format = 2

const bucketAbout = "about"

// The keys of the bucket about. The format is a byte, the model a string.
var (
	keyFormat = []byte("format")
	keyModel  = []byte("model")
	keyLedger = []byte("ledger")
)

// lockTimeout is how long Open waits for another process to close the file.
const lockTimeout = time.Second

// pageSize is the same on all machines, so that files can be moved between them.
const pageSize = 4096

// Open opens the data file of a directory and checks it for damage. It creates the directory and the file if they are missing,
// and rejects a file of another data model.
func Open(dir, model string) (*Store, error) {
	path := filepath.Join(dir, File)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("expected a directory to keep the state in: %w", err)
	}
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if err := create(dir, path, model, os.Link); err != nil {
			return nil, fmt.Errorf("create the data file %s: %w", path, err)
		}
	case err != nil:
		return nil, fmt.Errorf("check the data file: %w", err)
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("expected a data file, found a %s at %s: choose another directory or move it away", info.Mode().Type(), path)
	case info.Size() == 0:
		// bbolt would initialize it as a new file, but create never leaves an empty one.
		return nil, &DamageError{Path: path, Cause: errors.New("it is empty")}
	}
	return openFile(path, model)
}

// create initializes a file under another name and then renames it, so that the data file is always complete.
func create(dir, path, model string, link func(draft, path string) error) (err error) {
	draft, err := os.CreateTemp(dir, File+".*.draft")
	if err != nil {
		return err
	}
	defer os.Remove(draft.Name())
	if err := draft.Close(); err != nil {
		return err
	}
	db, err := bolt.Open(draft.Name(), 0o600, &bolt.Options{Timeout: lockTimeout, PageSize: pageSize})
	if err != nil {
		return err
	}
	if err := errors.Join(db.Update(func(tx *bolt.Tx) error { return initialize(tx, model) }), db.Close()); err != nil {
		return err
	}
	// A link fails if the name exists, so two processes that start at the same time use one file.
	if err := link(draft.Name(), path); err != nil && !errors.Is(err, fs.ErrExist) {
		if err := renameNew(draft.Name(), path); err != nil {
			return err
		}
	}
	return syncDir(dir)
}

// renameNew renames a file unless the new name exists, for file systems without hard links.
func renameNew(draft, path string) error {
	if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(draft, path)
}

func initialize(tx *bolt.Tx, model string) error {
	return cmp.Or(upgrade(tx), putAbout(tx, keyModel, []byte(model)), (&ledger{}).save(tx))
}

// upgrade changes a new file, or one of an older format, to the current format.
func upgrade(tx *bolt.Tx) error {
	buckets := []string{bucketAbout}
	for _, kind := range kinds {
		buckets = append(buckets, kind.bucket)
	}
	for _, name := range buckets {
		if _, err := tx.CreateBucketIfNotExists([]byte(name)); err != nil {
			return err
		}
	}
	return putAbout(tx, keyFormat, []byte{format})
}

// syncDir makes a new name in the directory durable. Windows refuses to sync a directory; NTFS has the name in its journal.
func syncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}

	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

func openFile(path, model string) (*Store, error) {
	// On Windows, bbolt extends a file that it opens for writing. That would change a damaged file, and hide that it was cut.
	if runtime.GOOS == "windows" {
		if err := examineReadOnly(path, model); err != nil {
			return nil, err
		}
	}

	db, err := openBolt(path, false)
	if err != nil {
		return nil, err
	}
	found, err := examine(db, model)
	if err != nil {
		return nil, errors.Join(openError(path, err), db.Close())
	}
	if found < format {
		if err := db.Update(upgrade); err != nil {
			return nil, errors.Join(fmt.Errorf("upgrade the data file %s from format %d to %d: %w", path, found, format, err), db.Close())
		}
	}
	s := &Store{path: path, db: db, proposals: make(chan *proposal, maxBatch), ended: make(chan struct{})}
	go s.run()
	return s, nil
}

func examineReadOnly(path, model string) error {
	db, err := openBolt(path, true)
	if err != nil {
		return err
	}

	if _, err := examine(db, model); err != nil {
		return errors.Join(openError(path, err), db.Close())
	}
	return db.Close()
}

// openBolt opens the file. If bbolt panics on a damaged file, openBolt closes it.
func openBolt(path string, readOnly bool) (db *bolt.DB, err error) {
	var file *os.File
	options := &bolt.Options{
		Timeout: lockTimeout, PageSize: pageSize, FreelistType: bolt.FreelistMapType, ReadOnly: readOnly,
		OpenFile: func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
			file, err = os.OpenFile(name, flag&^os.O_CREATE, mode)
			return file, err
		},
	}
	err = recovered(func() (err error) {
		db, err = bolt.Open(path, 0o600, options)
		return err
	})
	switch {
	case err == nil:
		return db, nil
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, fmt.Errorf("the data file %s is in use by another process: stop it, or choose another directory", path)
	case errors.Is(err, fs.ErrPermission), errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("open the data file: %w", err)
	}
	if file != nil {
		file.Close()
	}
	return nil, &DamageError{Path: path, Cause: cmp.Or(checkPages(path), err)}
}

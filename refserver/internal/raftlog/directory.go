package raftlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/fxamacker/cbor/v2"
	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
)

// File is the name of the log in the data directory of a member. Snapshots are in a folder beside it.
const File = "raft.db"

const (
	progressFile   = "raft.applied"
	snapshotFolder = "snapshots" // Raft chooses this name
)

// format is the version of the directory. Later ones are rejected.
const format = "1"

var (
	bucketAbout  = []byte("about")
	bucketLog    = []byte("log")
	bucketStable = []byte("stable")
)

// IsMember reports whether a directory has the data of a member of a cluster.
func IsMember(dir string) bool {
	if dir == "" {
		return false
	}
	_, err := os.Stat(filepath.Join(dir, File))
	return err == nil
}

// HasLog reports whether the directory of a member has entries.
func HasLog(dir, model string) (bool, error) {
	if !IsMember(dir) {
		return false, nil
	}
	d, err := OpenDirectory(dir, model, slog.New(slog.DiscardHandler))
	if err != nil {
		return false, err
	}
	defer d.Close()
	return raft.HasExistingState(d.logs, d.stable, d.snapshots)
}

// OpenDirectory opens the data directory of a member, which is created if it is missing. Model is the data model of its
// release line.
func OpenDirectory(dir, model string, log *slog.Logger) (*Disk, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("expected a directory to keep the state in: %w", err)
	}
	path := filepath.Join(dir, File)
	db, err := bolt.Open(path, 0o600, &bolt.Options{Timeout: time.Second, FreelistType: bolt.FreelistMapType, NoFreelistSync: true})
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, fmt.Errorf("the data file %s is in use by another process: stop it, or choose another directory", path)
	case errors.Is(err, fs.ErrPermission):
		return nil, fmt.Errorf("open the data file: %w", err)
	case err != nil:
		return nil, fmt.Errorf("the data file %s is damaged: %w; remove the directory of this member, which then gets the state from the others", path, err)
	}
	if err := db.Update(func(tx *bolt.Tx) error { return checkAbout(tx, model) }); err != nil {
		return nil, errors.Join(fmt.Errorf("the data file %s %w", path, err), db.Close())
	}
	logger := hclog.FromStandardLogger(slog.NewLogLogger(log.Handler(), slog.LevelDebug), &hclog.LoggerOptions{Level: hclog.Info})
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(dir, 1, logger)
	if err == nil { // Raft would let everybody read these files, which have all data
		err = os.Chmod(filepath.Join(dir, snapshotFolder), 0o700)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open the snapshots: %w", err), db.Close())
	}
	applied, err := os.OpenFile(filepath.Join(dir, progressFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return &Disk{
		logs: fileLog{db}, stable: fileStable{db}, snapshots: snapshots, applied: fileProgress{applied},
		close: sync.OnceValue(func() error { return errors.Join(applied.Close(), db.Close()) }),
	}, nil
}

// Erase removes the data of a member from a directory that is not open, and nothing else.
func Erase(dir string) (problems error) {
	for _, name := range []string{progressFile, store.File, snapshotFolder, File} {
		problems = errors.Join(problems, os.RemoveAll(filepath.Join(dir, name)))
	}
	return problems
}

// fileProgress implements progress. It is not synced, and errors are ignored: the leader tells the member what it has forgotten.
type fileProgress struct{ file *os.File }

// Store writes the index and its complement, by which Load recognizes damage.
func (f fileProgress) Store(index uint64) {
	_, _ = f.file.WriteAt(binary.BigEndian.AppendUint64(keyOf(index), ^index), 0)
}

func (f fileProgress) Load() uint64 {
	var data [16]byte
	_, err := f.file.ReadAt(data[:], 0)
	if index := binary.BigEndian.Uint64(data[:]); err == nil && index == ^binary.BigEndian.Uint64(data[8:]) {
		return index
	}
	return 0
}

// checkAbout initializes a new file, and rejects one that this version or line cannot use.
func checkAbout(tx *bolt.Tx, model string) error {
	for _, name := range [][]byte{bucketAbout, bucketLog, bucketStable} {
		if _, err := tx.CreateBucketIfNotExists(name); err != nil {
			return err
		}
	}
	about := tx.Bucket(bucketAbout)
	for _, fact := range []struct{ name, value, help string }{
		{"format", format, "use the version that wrote it"},
		{"model", model, "start a line with the same data model"},
	} {
		found := about.Get([]byte(fact.name))
		if found == nil {
			if err := about.Put([]byte(fact.name), []byte(fact.value)); err != nil {
				return err
			}
		} else if string(found) != fact.value {
			return fmt.Errorf("has the %s %q, expected %q: %s, or choose another directory", fact.name, found, fact.value, fact.help)
		}
	}
	return nil
}

// fileLog implements raft.LogStore. Keys are big-endian, so that bbolt keeps their order.
type fileLog struct{ db *bolt.DB }

func keyOf(index uint64) []byte { return binary.BigEndian.AppendUint64(nil, index) }

func (f fileLog) end(move func(*bolt.Cursor) (key, value []byte)) (index uint64, err error) {
	err = f.db.View(func(tx *bolt.Tx) error {
		if key, _ := move(tx.Bucket(bucketLog).Cursor()); key != nil {
			index = binary.BigEndian.Uint64(key)
		}
		return nil
	})
	return index, err
}

// FirstIndex implements raft.LogStore.
func (f fileLog) FirstIndex() (uint64, error) { return f.end((*bolt.Cursor).First) }

// LastIndex implements raft.LogStore.
func (f fileLog) LastIndex() (uint64, error) { return f.end((*bolt.Cursor).Last) }

// GetLog implements raft.LogStore.
func (f fileLog) GetLog(index uint64, l *raft.Log) error {
	return f.db.View(func(tx *bolt.Tx) error {
		data := tx.Bucket(bucketLog).Get(keyOf(index))
		if data == nil {
			return raft.ErrLogNotFound
		}
		return cbor.Unmarshal(data, l)
	})
}

// StoreLog implements raft.LogStore.
func (f fileLog) StoreLog(l *raft.Log) error { return f.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore.
func (f fileLog) StoreLogs(logs []*raft.Log) error {
	return f.db.Update(func(tx *bolt.Tx) error {
		bucket := tx.Bucket(bucketLog)
		for _, l := range logs {
			data, err := cbor.Marshal(l)
			if err != nil {
				return err
			}
			if err := bucket.Put(keyOf(l.Index), data); err != nil {
				return err
			}
		}
		return nil
	})
}

// DeleteRange implements raft.LogStore.
func (f fileLog) DeleteRange(first, last uint64) error {
	return f.db.Update(func(tx *bolt.Tx) error {
		cursor := tx.Bucket(bucketLog).Cursor()
		for key, _ := cursor.Seek(keyOf(first)); key != nil && binary.BigEndian.Uint64(key) <= last; key, _ = cursor.Seek(keyOf(first)) {
			if err := cursor.Delete(); err != nil {
				return err
			}
		}
		return nil
	})
}

// fileStable implements raft.StableStore.
type fileStable struct{ db *bolt.DB }

// Set implements raft.StableStore.
func (f fileStable) Set(key, value []byte) error {
	return f.db.Update(func(tx *bolt.Tx) error { return tx.Bucket(bucketStable).Put(key, value) })
}

// Get implements raft.StableStore.
func (f fileStable) Get(key []byte) (value []byte, err error) {
	err = f.db.View(func(tx *bolt.Tx) error {
		value = append(value, tx.Bucket(bucketStable).Get(key)...)
		return nil
	})
	return value, err
}

// SetUint64 implements raft.StableStore.
func (f fileStable) SetUint64(key []byte, value uint64) error { return f.Set(key, keyOf(value)) }

// GetUint64 implements raft.StableStore.
func (f fileStable) GetUint64(key []byte) (uint64, error) {
	value, err := f.Get(key)
	if err != nil || len(value) == 0 {
		return 0, err
	}
	return binary.BigEndian.Uint64(value), nil
}

package dist

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/gofrs/flock"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const (
	// cacheFormat changes with the layout of an entry.
	cacheFormat = 1
	cacheLimit  = 2 * inputfile.GiB

	// checksumFile is written last, and again at each use.
	checksumFile = "checksum"
	// lockFile of the cache is locked during changes. Each run that uses an entry shares the lockFile of that entry.
	lockFile = "lock"
)

// cache is a directory with an entry for each unpacked build. Several runs can use it at once.
type cache struct {
	dir string
	// limit is in bytes. Only entries that are in use can exceed it.
	limit int64
}

// cacheEntry is a directory that no run removes while its lock is held.
type cacheEntry struct {
	dir  string
	jars []string
	lock *flock.Flock
}

// exists is false if the user has emptied the cache during the run.
func (e *cacheEntry) exists() bool {
	_, err := os.Stat(filepath.Join(e.dir, checksumFile))
	return err == nil
}

// open returns the entry with a key. It calls fill if the entry is missing, incomplete or damaged.
func (c cache) open(ctx context.Context, key string, fill func(*jarWriter) error) (*cacheEntry, error) {
	unlock, err := c.lock(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = unlock() }() // the lock also ends with this program

	dir := filepath.Join(c.dir, key)
	jars, checksum := readJars(dir)
	expected, _ := os.ReadFile(filepath.Join(dir, checksumFile)) // a new entry has none
	if checksum != string(expected) {
		if err := removeUnused(dir); err != nil {
			return nil, err
		}
		if err := fill(&jarWriter{dir: dir, room: c.limit}); err != nil {
			return nil, errors.Join(err, os.RemoveAll(dir))
		}
		jars, checksum = readJars(dir)
	}

	if err := os.WriteFile(filepath.Join(dir, checksumFile), []byte(checksum), 0o600); err != nil {
		return nil, err
	}

	entry := &cacheEntry{dir: dir, jars: jars, lock: flock.New(filepath.Join(dir, lockFile))}
	if err := entry.lock.RLock(); err != nil {
		return nil, err
	}

	c.trim()
	return entry, nil
}

func (c cache) lock(ctx context.Context) (unlock func() error, err error) {
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	lock := flock.New(filepath.Join(c.dir, lockFile))
	if _, err := lock.TryLockContext(ctx, 50*time.Millisecond); err != nil {
		return nil, fmt.Errorf("lock %s: %w", c.dir, err)
	}
	return lock.Unlock, nil
}

// readJars returns the jars of an entry in their order. A jar that cannot be read changes the checksum.
func readJars(dir string) (jars []string, checksum string) {
	names, _ := fs.Glob(os.DirFS(dir), "*/*")
	for _, name := range names {
		jars = append(jars, filepath.Join(dir, name))
	}

	sum := crc32.NewIEEE()
	_ = hashFiles(sum, jars)
	return jars, fmt.Sprintln(sum.Sum32())
}

// trim removes the least recently used entries above the limit. The caller has locked the cache.
func (c cache) trim() {
	var all []usage
	var total int64
	entries, _ := os.ReadDir(c.dir) // the next run tries again
	for _, entry := range entries {
		if entry.IsDir() {
			u := usageOf(filepath.Join(c.dir, entry.Name()))
			all = append(all, u)
			total += u.size
		}
	}

	slices.SortFunc(all, func(a, b usage) int { return a.last.Compare(b.last) })
	for _, u := range all {
		if total <= c.limit {
			return
		}
		if err := removeUnused(u.dir); err == nil {
			total -= u.size
		}
	}
}

// usage has the size of an entry, and the time of its last use.
type usage struct {
	dir  string
	size int64
	last time.Time
}

func usageOf(dir string) usage {
	u := usage{dir: dir}
	_ = filepath.Walk(dir, func(_ string, file fs.FileInfo, err error) error {
		if err != nil || file.IsDir() {
			return nil
		}

		u.size += file.Size()
		if file.Name() == checksumFile {
			u.last = file.ModTime()
		}
		return nil
	})
	return u
}

// removeUnused removes an entry. The caller has locked the cache, so no run can begin to use the entry meanwhile.
func removeUnused(dir string) error {
	lock := flock.New(filepath.Join(dir, lockFile))
	switch isFree, err := lock.TryLock(); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !isFree:
		return fmt.Errorf("another run uses %s", dir)
	}
	return errors.Join(lock.Unlock(), os.RemoveAll(dir))
}

// jarWriter fills an entry, and keeps its first error.
type jarWriter struct {
	dir string
	// room is the number of bytes that may still be written.
	room  int64
	count int
	file  *os.File
	err   error
}

// add writes the next jar. Each jar has its own folder, so that a Class-Path in its manifest finds nothing and cannot change the order.
func (w *jarWriter) add(name string, write func(io.Writer) error) {
	folder := filepath.Join(w.dir, fmt.Sprintf("%05d", w.count))
	w.count++

	if w.err == nil {
		w.err = os.MkdirAll(folder, 0o700)
	}
	if w.err == nil {
		w.file, w.err = os.Create(filepath.Join(folder, name))
	}
	if w.err == nil {
		w.err = errors.Join(write(w), w.file.Close())
	}
}

func (w *jarWriter) Write(p []byte) (int, error) {
	w.room -= int64(len(p))
	if w.room < 0 {
		return 0, errors.New("the server is larger than the cache")
	}
	return w.file.Write(p)
}

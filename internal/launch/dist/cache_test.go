package dist

import (
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func fillWith(size int) func(*jarWriter) error {
	return func(w *jarWriter) error {
		w.add("a.jar", func(to io.Writer) error {
			_, err := to.Write(make([]byte, size))
			return err
		})
		return w.err
	}
}

func TestRunsFillAnEntryOnceUnlessItIsDamaged(t *testing.T) {
	g, c := NewWithT(t), cache{dir: t.TempDir(), limit: 1000}
	jar := filepath.Join(c.dir, "key", "00000", "a.jar")

	for i, damage := range []func() error{
		func() error { return nil },
		func() error { return os.Remove(filepath.Join(c.dir, "key", checksumFile)) }, // as after a killed run
		func() error { return os.Truncate(jar, 1) },
		func() error { return os.Remove(jar) },
	} {
		g.Expect(damage()).To(Succeed())

		var fills atomic.Int32
		var runs sync.WaitGroup
		for range 2 {
			runs.Go(func() {
				entry, err := c.open(t.Context(), "key", func(w *jarWriter) error {
					fills.Add(1)
					return fillWith(100)(w)
				})
				g.Expect(err).To(Succeed())
				g.Expect(os.ReadFile(entry.jars[0])).To(HaveLen(100))
				entry.lock.Unlock()
			})
		}
		runs.Wait()
		g.Expect(fills.Load()).To(BeEquivalentTo(1), "damage %d", i)
	}
}

func TestTheCacheDropsTheOldestUnusedEntry(t *testing.T) {
	g, c := NewWithT(t), cache{dir: t.TempDir(), limit: 1000}
	for i, key := range []string{"in use", "old", "newer", "newest"} {
		entry, err := c.open(t.Context(), key, fillWith(300))
		g.Expect(err).To(Succeed())
		defer entry.lock.Unlock()

		g.Expect(os.Chtimes(filepath.Join(entry.dir, checksumFile), time.Time{}, time.Unix(int64(i), 0))).To(Succeed())
		if i > 0 {
			entry.lock.Unlock()
		}
	}

	g.Expect(c.open(t.Context(), "huge", fillWith(1001))).Error().To(MatchError(ContainSubstring("larger than the cache")))
	g.Expect(filepath.Glob(c.dir + "/*")).To(ConsistOf(HaveSuffix("in use"), HaveSuffix("newer"), HaveSuffix("newest"), HaveSuffix(lockFile)))
}

// Package heap says which fields hold the objects of a JVM, from a heap dump.
//
// A dump can have secrets. This package reads only references and the names of classes and fields, and skips all other values.
//
// Counts of objects confirm a leak, and a dump only explains it. So a wrong holder cannot make a wrong verdict. The package has its own
// reader of HPROF, because the Go libraries are unmaintained, or are parts of larger programs.
package heap

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
)

// Census has the objects of a server by their holder, and then by their class. A holder is a class with a field, such as "a.Registry.entries".
type Census map[string]map[string]Amount

// Amount counts objects. A dump has no sizes, so the bytes are those of a JVM with compressed references.
type Amount struct {
	Objects, Bytes int64
	// PooledBytes is the part of Bytes that only pools of libraries, thread-local variables or soft references keep.
	PooledBytes int64
}

// LiveBytes returns what a holder keeps outside pools.
func (c Census) LiveBytes(holder string) (bytes int64) {
	for _, amount := range c[holder] {
		bytes += amount.Bytes - amount.PooledBytes
	}
	return bytes
}

func (c Census) add(holder, class string, more Amount) {
	if c[holder] == nil {
		c[holder] = map[string]Amount{}
	}

	sum := c[holder][class]
	sum.Objects += more.Objects
	sum.Bytes += more.Bytes
	sum.PooledBytes += more.PooledBytes
	c[holder][class] = sum
}

// Take dumps the heaps of the JVMs that a source has started, and adds them up. It pauses each JVM for seconds.
func Take(ctx context.Context, source fixtures.Source) (Census, error) {
	jvms, err := inspect.JVMs(source)
	if err != nil {
		return nil, err
	}

	census := Census{}
	for _, jvm := range jvms {
		file, err := dump(ctx, jvm)
		if err != nil {
			return nil, err
		}

		err = census.read(ctx, file)
		if err := errors.Join(err, file.Close()); err != nil {
			return nil, err
		}
	}
	return census, nil
}

// dump returns an open file that is already deleted. If nacos-tck is killed before that, its next run deletes the private directory.
func dump(ctx context.Context, jvm inspect.JVM) (*os.File, error) {
	directory, err := launch.NewTempDir(ctx)
	if err != nil {
		return nil, err
	}

	path := filepath.Join(directory.Path, "heap.hprof")
	output, err := jvm.Run(ctx, "GC.heap_dump", `"`+path+`"`) // jcmd joins its arguments, and the JVM splits them again
	if err != nil {
		return nil, errors.Join(err, directory.Close())
	}

	file, err := os.Open(path)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("expected a heap dump from jcmd, found %.200q", output), directory.Close())
	}
	if err := directory.Close(); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

func (c Census) read(ctx context.Context, dump io.Reader) error {
	g, err := parse(ctx, dump)
	if err != nil {
		return fmt.Errorf("read the heap dump: %w", err)
	}

	holders := g.findHolders()
	isLive := g.findLive()
	for at, o := range g.objects {
		amount := Amount{Objects: 1, Bytes: o.bytes}
		if !isLive[at] {
			amount.PooledBytes = o.bytes
		}
		c.add(holders[at], o.class.name, amount)
	}
	return nil
}

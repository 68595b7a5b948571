package leak

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

const (
	histogramFile = "histogram.txt"
	mebibyte      = 1 << 20
	// largestDump is in kB of live objects. A larger dump would take minutes, and much of a small disk.
	largestDump = 500_000
)

// CompareLiveHeaps adds the level of the live heap to the comparison of two JVMs that nacos-tck has started. It must follow all timed
// requests. idle is the time since the last request. If out is not empty, its folders a and b get the histograms of the classes.
func CompareLiveHeaps(
	ctx context.Context, c compare.Comparison, rules compare.Rules, sources [2]fixtures.Source, idle time.Duration, out string,
) compare.Comparison {
	for _, source := range sources {
		if _, err := inspect.JVMs(source); errors.Is(err, inspect.ErrNoJVM) {
			return c
		}
	}

	level, err := judgeLiveHeaps(ctx, rules, cleanUpTime-idle, func(ctx context.Context) (censuses, error) {
		var counted readings
		errs := onBoth(func(side int) (err error) {
			counted[side], err = keepHistogram(ctx, sources[side], out, side)
			return err
		})
		if errs.first() != nil {
			return censuses{}, fmt.Errorf("%w: %w", errNoHistogram, errs.first())
		}

		if err := cmp.Or(counted[oldSide].checkSizeOfDump(), counted[newSide].checkSizeOfDump()); err != nil {
			return censuses{}, withoutDumps(rules, counted, err)
		}
		heaps, err := takeCensuses(ctx, sources)
		if err != nil {
			return censuses{}, withoutDumps(rules, counted, err)
		}
		return heaps, nil
	})

	switch {
	case errors.Is(err, errMayHaveGrown):
		return c.WithDoubts(err.Error())
	case err != nil:
		return c.WithNotes(notCompared("the live heap", err.Error()))
	}
	return c.WithLevel(level)
}

// errMayHaveGrown keeps the new server from passing.
var errMayHaveGrown = errors.New("the live heap may have grown")

// errNoHistogram means that nothing is known about a heap.
var errNoHistogram = errors.New("no histogram")

// withoutDumps adds errMayHaveGrown to the reason if the histograms show a larger heap. Histograms include the pools, in which two equal
// servers can differ, so they cannot make a server worse.
func withoutDumps(rules compare.Rules, counted readings, reason error) error {
	const kilobyte = 1000

	withPools := rules.LiveHeap(counted[oldSide][liveHeap]*kilobyte/mebibyte, counted[newSide][liveHeap]*kilobyte/mebibyte)
	if !withPools.Exceeds() {
		return reason
	}
	return fmt.Errorf("%w, from %.0f to %.0f MiB with its pooled buffers: %w", errMayHaveGrown, withPools.Old, withPools.New, reason)
}

// keepHistogram returns the objects of a server by class.
func keepHistogram(ctx context.Context, source fixtures.Source, out string, side int) (reading, error) {
	var text strings.Builder
	command := histogramCommand
	command.parse = func(r reading, output string) error {
		text.WriteString(output)
		return r.addHistogram(output)
	}

	all := reading{}
	if err := all.addJVMs(ctx, source, command); err != nil {
		return nil, err
	}

	if out == "" {
		return all, nil
	}
	return all, writeFile(filepath.Join(out, []string{"a", "b"}[side], histogramFile), text.String())
}

func (r reading) checkSizeOfDump() error {
	if r[liveHeap] > largestDump {
		return errors.New("it has more than 500 MB of live objects, which is too much for a heap dump")
	}
	return nil
}

func writeFile(path, content string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), 0o644)
}

// judgeLiveHeaps waits for the clean-up if the data of the test may explain a difference: the timers of two servers fire at different moments.
func judgeLiveHeaps(
	ctx context.Context, rules compare.Rules, restOfCleanUp time.Duration, take func(context.Context) (censuses, error),
) (compare.Level, error) {
	cleanedUp := time.Now().Add(restOfCleanUp)
	heaps, err := take(ctx)

	isOpen := errors.Is(err, errMayHaveGrown) || (err == nil && heaps.mayExceedByData(rules))
	if !isOpen || restOfCleanUp <= 0 {
		return heaps.level(rules), err
	}

	hadDumps := err == nil
	poll.Sleep(ctx, time.Until(cleanedUp))
	heaps, err = take(ctx)

	// Only a reading of the same kind can take back what the first reading has shown.
	hasSeenLess := errors.Is(err, errNoHistogram) || (err != nil && hadDumps)
	if hasSeenLess && !errors.Is(err, errMayHaveGrown) {
		err = fmt.Errorf("%w, but the second reading has failed: %w", errMayHaveGrown, err)
	}
	return heaps.level(rules), err
}

// mayExceedByData reports whether the heap exceeds its limit by no more than the data of the test could explain.
func (c censuses) mayExceedByData(rules compare.Rules) bool {
	const bytesOfData = 256 // for each object; its strings and maps have far less

	level := c.level(rules)
	withoutData := level
	withoutData.New -= max(0, c.objects(newSide)-c.objects(oldSide)) * bytesOfData / mebibyte
	return level.Exceeds() && !withoutData.Exceeds()
}

func (c censuses) objects(side int) (count float64) {
	for _, classes := range c[side] {
		for _, amount := range classes {
			count += float64(amount.Objects)
		}
	}
	return count
}

func (c censuses) level(rules compare.Rules) compare.Level {
	var bytes [2]int64
	for side, census := range c {
		for holder := range census {
			bytes[side] += census.LiveBytes(holder)
		}
	}

	level := rules.LiveHeap(float64(bytes[oldSide])/mebibyte, float64(bytes[newSide])/mebibyte)
	largest := (bytes[newSide] - bytes[oldSide]) / 2
	for _, holder := range slices.Sorted(maps.Keys(c[newSide])) {
		if excess := c[newSide].LiveBytes(holder) - c[oldSide].LiveBytes(holder); excess > largest {
			largest = excess
			level.Holder = holder
		}
	}
	return level
}

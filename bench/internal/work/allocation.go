package work

import (
	"cmp"
	"context"
	"errors"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
)

var errOldJava = errors.New("it needs Java 11 or later")

// threadReading has the threads of all JVMs of a server, by their ids in the system.
type threadReading struct {
	at      time.Time
	threads map[string]thread
	err     error
}

type thread struct {
	// allocated is in bytes. The JVM rounds it down to a multiple of unit, so this is the middle of the possible values.
	allocated, unit       float64
	cpuMillis, ageSeconds float64
}

// threadLine is a line of Thread.print -e. Its decimal mark follows the locale.
var threadLine = regexp.MustCompile(` cpu=([\d.,]+)ms elapsed=([\d.,]+)s allocated=(\d+)([BKMG]) .*(tid=\w+ nid=\w+)`)

// Finish gives the last test or turn the bytes that were allocated since Start. They are read only twice, because each reading starts jcmd
// and pauses the JVM. The run must have been given to Take.
func (c *Counter) Finish(ctx context.Context, run *result.Run) {
	first := c.firstThreads
	if errors.Is(first.err, inspect.ErrNoJVM) || run.Stop != nil {
		return
	}

	var last threadReading
	if first.err == nil {
		last = readThreads(ctx, c.source)
	}
	if err := cmp.Or(first.err, last.err); err != nil {
		run.Work[result.AllocatedBytes] = result.Amount{Unknown: err.Error()}
		return
	}

	amount := last.allocatedSince(first)
	amount.Requests = c.requests
	run.Work[result.AllocatedBytes] = amount
}

func readThreads(ctx context.Context, source fixtures.Source) threadReading {
	jvms, err := inspect.JVMs(source)
	if err != nil {
		return threadReading{err: err}
	}

	var dumps strings.Builder
	for _, jvm := range jvms {
		dump, err := jvm.Run(ctx, "Thread.print", "-e")
		if err != nil {
			return threadReading{err: err}
		}
		dumps.WriteString(dump)
	}
	return parseThreads(dumps.String(), time.Now())
}

func parseThreads(dump string, at time.Time) threadReading {
	number := func(text string) float64 {
		value, _ := strconv.ParseFloat(strings.ReplaceAll(text, ",", "."), 64) // the pattern has checked the digits
		return value
	}

	r := threadReading{at: at, threads: map[string]thread{}}
	for _, found := range threadLine.FindAllStringSubmatch(dump, -1) {
		unit := math.Pow(1024, float64(strings.Index("BKMG", found[4])))
		middle := number(found[3])*unit + (unit-1)/2
		r.threads[found[5]] = thread{cpuMillis: number(found[1]), ageSeconds: number(found[2]), allocated: middle, unit: unit}
	}

	if len(r.threads) == 0 {
		r.err = errOldJava
	}
	return r
}

// allocatedSince subtracts each thread from itself, because the sum of all threads falls when a thread ends.
func (r threadReading) allocatedSince(before threadReading) result.Amount {
	amount := result.Amount{Seconds: r.at.Sub(before.at).Seconds()}

	roundingVariance := 0.0
	for id, now := range r.threads {
		old := before.threads[id]
		amount.Total += max(0, now.allocated-old.allocated)
		if now.cpuMillis != old.cpuMillis {
			roundingVariance += (now.unit*now.unit + old.unit*old.unit) / 12 // of two uniform distributions
		}
	}

	// A thread that has ended takes its count with it. It may have gone on at its earlier pace.
	lost := 0.0
	for id, old := range before.threads {
		if _, isAlive := r.threads[id]; !isAlive {
			lost += old.allocated / max(1, old.ageSeconds) * amount.Seconds / 2
		}
	}

	amount.Uncertainty = math.Sqrt(roundingVariance + lost*lost)
	return amount
}

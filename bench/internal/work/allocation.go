package work

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

var (
	errOldJava      = errors.New("it needs Java 11 or later")
	errOtherThreads = errors.New("jcmd has described some threads in an unknown form")
	errEndedThreads = errors.New("they were counted only in part, because threads have ended meanwhile")
)

// threadReading has the threads of all JVMs of a server, by their ids in the system.
type threadReading struct {
	at      time.Time
	threads map[string]thread
	// started is the number of threads that the JVMs have had so far. It leaves out a JVM with virtual threads, which share the numbers.
	started int
	err     error
}

type thread struct {
	// allocated is in bytes. The JVM rounds it down to a multiple of unit, so this is the middle of the possible values.
	allocated, unit       float64
	cpuMillis, ageSeconds float64
	// cleansUp is true for a thread that may have removed empty services.
	cleansUp bool
}

// threadLine is a line of Thread.print -e. Its decimal mark follows the locale.
// The id in the system is in brackets since Java 19. A thread that carries a virtual thread has no nid.
var threadLine = regexp.MustCompile(
	`(?m)^"(.*)" #(\d+) (?:\[(\d+)] )?.*cpu=([\d.,]+)ms elapsed=([\d.,]+)s allocated=(\d+)([BKMG]) .*(tid=\w+)(?: nid=(\w+))?`)

// Nacos removes its empty services once a minute, counted from its start, so a test can have that burst in only one of two equal servers.
// After a round of the search for leaks, it has 40 MB. The timer shares the work with Java's common pool.
// Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java
const (
	cleanUpTimer = "com.alibaba.nacos.naming.remote-connection-manager"
	commonPool   = "ForkJoinPool.commonPool-worker"
	// largestCleanUp is ample for that burst on three nodes. Further bytes of those threads come from other work, so they count.
	largestCleanUp = 256 << 20
)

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
	if !last.isWhole(first, amount) {
		run.Work[result.AllocatedBytes] = result.Amount{Unknown: errEndedThreads.Error()}
		return
	}

	amount.Requests = c.requests
	run.Work[result.AllocatedBytes] = amount
}

func readThreads(ctx context.Context, source fixtures.Source) threadReading {
	jvms, err := inspect.JVMs(source)
	if err != nil {
		return threadReading{err: err}
	}

	all := threadReading{threads: map[string]thread{}}
	for _, jvm := range jvms {
		dump, err := jvm.Run(ctx, "Thread.print", "-e")
		if errors.Is(err, inspect.ErrUnknownArgument) {
			err = errOldJava
		}
		if err != nil {
			return threadReading{err: err}
		}

		r := parseThreads(dump, time.Now())
		all.at = r.at
		all.started += r.started
		all.err = cmp.Or(all.err, r.err)
		maps.Copy(all.threads, r.threads)
	}
	return all
}

func parseThreads(dump string, at time.Time) threadReading {
	number := func(text string) float64 {
		value, _ := strconv.ParseFloat(strings.ReplaceAll(text, ",", "."), 64) // the pattern has checked the digits
		return value
	}

	r := threadReading{at: at, threads: map[string]thread{}}
	isNacos := strings.Contains(dump, cleanUpTimer)
	for _, found := range threadLine.FindAllStringSubmatch(dump, -1) {
		name := found[1]
		id := found[8] + " " + cmp.Or(found[3], found[9])
		unit := math.Pow(1024, float64(strings.Index("BKMG", found[7])))

		r.started = max(r.started, int(number(found[2])))
		r.threads[id] = thread{
			cpuMillis: number(found[4]), ageSeconds: number(found[5]), allocated: number(found[6])*unit + (unit-1)/2, unit: unit,
			cleansUp: isNacos && (strings.HasPrefix(name, cleanUpTimer) || strings.HasPrefix(name, commonPool)),
		}
	}

	if strings.Contains(dump, `"VirtualThread-`) {
		r.started = 0
	}
	if len(r.threads) == 0 {
		r.err = errOldJava
	} else if len(r.threads) < strings.Count(dump, " allocated=") {
		r.err = errOtherThreads
	}
	return r
}

// isWhole is false if the threads that have ended may have had much of an amount.
func (r threadReading) isWhole(before threadReading, amount result.Amount) bool {
	const (
		mostUnseenThreads = 100 // pools begin and end a few
		largestLostShare  = 0.2
	)

	unseen := r.started - before.started
	for id := range r.threads {
		if _, isOld := before.threads[id]; !isOld {
			unseen--
		}
	}
	return unseen <= mostUnseenThreads && r.lostSince(before) <= largestLostShare*amount.Total
}

// allocatedSince subtracts each thread from itself, because the sum of all threads falls when a thread ends.
func (r threadReading) allocatedSince(before threadReading) result.Amount {
	amount := result.Amount{Seconds: r.at.Sub(before.at).Seconds()}

	roundingVariance := 0.0
	ofCleanUp := 0.0
	for id, now := range r.threads {
		old := before.threads[id]
		if now.cleansUp {
			ofCleanUp += max(0, now.allocated-old.allocated)
			continue
		}

		amount.Total += max(0, now.allocated-old.allocated)
		if now.cpuMillis != old.cpuMillis {
			roundingVariance += (now.unit*now.unit + old.unit*old.unit) / 12 // of two uniform distributions
		}
	}

	amount.Total += max(0, ofCleanUp-largestCleanUp)
	amount.Uncertainty = math.Hypot(math.Sqrt(roundingVariance), r.lostSince(before))
	return amount
}

// lostSince estimates the bytes of the threads that have ended, and have taken their counts with them. They may have gone on at their
// earlier pace.
func (r threadReading) lostSince(before threadReading) (bytes float64) {
	for id, old := range before.threads {
		if _, isAlive := r.threads[id]; !isAlive && !old.cleansUp {
			bytes += old.allocated / max(1, old.ageSeconds) * r.at.Sub(before.at).Seconds() / 2
		}
	}
	return bytes
}

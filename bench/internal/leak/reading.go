package leak

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strconv"
	"strings"

	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/bench/internal/heap"
	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// figure is one of the constants, or the name of a Java class. It can follow "keeps 1".
type figure string

const (
	threads  figure = "thread"
	sockets  figure = "socket"
	files    figure = "open file"
	resident figure = "kB of resident memory"
	// residentOfJVM includes a heap that grows and shrinks by chance.
	residentOfJVM figure = "kB of resident memory in the JVM"
	direct        figure = "kB of direct memory"
	liveHeap      figure = "kB of live objects"
)

// reading has what one server holds at a moment.
type reading map[figure]float64

// addProcess reads a process of Linux.
func (r reading) addProcess(id int, memory figure) error {
	p, err := procfs.NewProc(id)
	if err != nil {
		return err
	}

	status, errStatus := p.NewStatus()
	targets, errTargets := p.FileDescriptorTargets()
	stat, errStat := p.Stat()
	if errStat == nil && stat.VSize == 0 { // only root may list the files of a process that has ended
		return fs.ErrNotExist
	}
	if err := errors.Join(errStatus, errStat, errTargets); err != nil {
		return err
	}

	r[threads] += float64(stat.NumThreads)
	r[memory] += float64(status.VmRSS-status.RssFile+status.VmSwap) / 1000 // mapped files belong to the cache of the system
	for _, target := range targets {
		if strings.HasPrefix(target, "socket:") {
			r[sockets]++
		} else {
			r[files]++
		}
	}
	return nil
}

// javaCommand is a command of jcmd, with the parser of its output.
type javaCommand struct {
	subject string
	words   []string
	parse   func(reading, string) error
}

var histogramCommand = javaCommand{"live objects", []string{"GC.class_histogram"}, reading.addHistogram}

// javaCommands begin with the histogram, whose full collection frees direct buffers and files too.
var javaCommands = []javaCommand{
	histogramCommand,
	{"direct memory", []string{"VM.native_memory", "summary", "scale=KB"}, reading.addNativeMemory},
}

// addJVMs looks the processes up each time. The id of an ended process may belong to another program, which the signal of jcmd would end.
func (r reading) addJVMs(ctx context.Context, source fixtures.Source, c javaCommand) error {
	jvms, err := inspect.JVMs(source)
	if err != nil {
		return err
	}

	for _, jvm := range jvms {
		output, err := jvm.Run(ctx, c.words...)
		if err != nil {
			return err
		}
		if err := c.parse(r, output); err != nil {
			return err
		}
	}
	return nil
}

// addHistogram reads lines such as "  12:   4000   64000  java.util.HashSet (java.base@17)".
func (r reading) addHistogram(output string) error {
	for line := range strings.Lines(output) {
		fields := strings.Fields(line)
		if len(fields) < 3 {
			continue
		}

		count, errCount := strconv.ParseUint(fields[1], 10, 64)
		size, errSize := strconv.ParseUint(fields[2], 10, 64)
		switch {
		case errCount != nil || errSize != nil:
		case fields[0] == "Total":
			r[liveHeap] += float64(size) / 1000
			return nil
		case len(fields) > 3 && !fillerClass.MatchString(fields[3]):
			r[figure(heap.ClassName(fields[3]))] += float64(count)
		}
	}
	return fmt.Errorf("expected a whole histogram of classes from jcmd, found %.80q", output)
}

// fillerClass matches the objects with which the collector fills gaps.
var fillerClass = regexp.MustCompile(`jdk\.internal\.vm\.Filler`)

// TrackingOption makes a JVM count its direct memory, including the buffers that Netty hides from Java's own counter.
const TrackingOption = "-XX:NativeMemoryTracking=summary"

// directCategory matches the categories with direct buffers: Internal in Java 8, and Other since Java 11.
var directCategory = regexp.MustCompile(`(?m)^-\s+(?:Internal|Other) \(reserved=\d+KB, committed=(\d+)KB`)

func (r reading) addNativeMemory(output string) error {
	categories := directCategory.FindAllStringSubmatch(output, -1)
	if len(categories) == 0 {
		return errors.New("it needs the Java option " + TrackingOption)
	}

	for _, category := range categories {
		kibibytes, _ := strconv.ParseFloat(category[1], 64) // it has only digits
		r[direct] += 1.024 * kibibytes
	}
	return nil
}

package record

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/internal/histogramlog"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// WriteHistograms writes a histogram of each operation and interval to a file in the log format of HdrHistogram. The tags are the
// name of the operation with "/response" for latencies from the planned time, and "/service" for latencies from the send.
// Call it before Start.
func (r *Recorder) WriteHistograms(path string) error {
	f, err := create(path)
	if err != nil {
		return err
	}
	r.histograms = &histogramFile{file: f, log: hdrhistogram.NewHistogramLogWriter(f)}
	return nil
}

type histogramFile struct {
	*file
	log   *hdrhistogram.HistogramLogWriter
	begun bool
}

func (f *histogramFile) begin(start time.Time) error {
	f.begun = true
	return errors.Join(
		f.log.OutputComment("[Latencies in nanoseconds, from a load test of nacos-tck]"), f.log.OutputLogFormatVersion(),
		f.log.OutputStartTime(start.UnixMilli()), f.log.OutputLegend(),
	)
}

func (f *histogramFile) write(r *Recorder, s *result.Second, intervals []*interval) error {
	if !f.begun {
		if err := f.begin(r.start); err != nil {
			return err
		}
	}
	for i, in := range intervals {
		for _, h := range []struct {
			kind      string
			histogram *hdrhistogram.Histogram
		}{{"response", in.response}, {"service", in.service}} {
			h.histogram.SetTag(tag(r.operations[i].name, h.kind))
			h.histogram.SetStartTimeMs(r.start.UnixMilli() + int64(s.Start*1000))
			h.histogram.SetEndTimeMs(r.start.UnixMilli() + int64(s.End*1000))
			if err := f.log.OutputIntervalHistogram(h.histogram); err != nil {
				return err
			}
		}
	}
	return nil
}

func tag(operation, kind string) string {
	return strings.Map(func(c rune) rune {
		if strings.ContainsRune(", \r\n", c) {
			return '-'
		}
		return c
	}, operation) + "/" + kind
}

// MaxRequests is the number of requests of each operation that WriteRequests keeps, so that long runs do not fill the disk.
const MaxRequests = 2_000_000

// WriteRequests writes every request to a CSV file for `vegeta report` and `vegeta plot`. Their latencies start at the planned
// time. Call it before Start.
func (r *Recorder) WriteRequests(path string) error {
	f, err := create(path)
	if err != nil {
		return err
	}
	r.requests = &requestFile{f, vegeta.NewCSVEncoder(f)}
	return nil
}

type requestFile struct {
	*file
	encode vegeta.Encoder
}

// Flush writes the requests since its last call. Call it every second: they stay in memory until then.
func (r *Recorder) Flush() {
	if r.requests == nil {
		return
	}
	r.ending.Lock()
	defer r.ending.Unlock()
	for _, o := range r.operations {
		o.mu.Lock()
		samples := o.samples
		o.samples = make([]Sample, 0, len(samples))
		o.mu.Unlock()
		r.requests.try(func() error { return r.requests.write(r, samples) })
	}
}

func (f *requestFile) write(r *Recorder, samples []Sample) error {
	slices.SortFunc(samples, func(a, b Sample) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	for _, s := range samples {
		if err := f.encode(r.requestOf(s)); err != nil {
			return err
		}
	}
	return nil
}

func (r *Recorder) requestOf(s Sample) *vegeta.Result {
	v := &vegeta.Result{
		Attack: r.operations[s.Operation].name, Seq: uint64(s.Ordinal), Code: 200, Timestamp: r.start.Add(s.Planned), Latency: s.Done - s.Planned,
		BytesOut: uint64(s.BytesOut), BytesIn: uint64(s.BytesIn),
	}
	if s.Err != nil {
		v.Code = 0
		v.Error = s.Err.Error()
	}
	return v
}

// file is a buffered file.
type file struct {
	*bufio.Writer
	f   *os.File
	err error // of the first write that failed
}

func create(path string) (*file, error) {
	f, err := os.Create(path)
	if err != nil {
		return nil, err
	}
	return &file{Writer: bufio.NewWriterSize(f, 1<<16), f: f}, nil
}

// try calls write and empties the buffer, unless an earlier call has failed.
func (f *file) try(write func() error) {
	if f.err == nil {
		f.err = cmp.Or(write(), f.Flush())
	}
}

func (f *file) close() error {
	if err := cmp.Or(f.err, f.f.Close()); err != nil {
		return fmt.Errorf("%s is not complete: %w", f.f.Name(), err)
	}
	return nil
}

// ReadHistograms merges the histograms of a file of WriteHistograms by their tags.
func ReadHistograms(from io.Reader) (map[string]*hdrhistogram.Histogram, error) {
	all := map[string]*hdrhistogram.Histogram{}
	for reader := hdrhistogram.NewHistogramLogReader(histogramlog.Limit(from)); ; {
		h, err := reader.NextIntervalHistogram()
		if err != nil || h == nil {
			return all, err
		}
		if all[h.Tag()] == nil {
			if len(all) == 2*histogramlog.MaxOperations {
				return nil, inputfile.Exceeded("histograms with at most %d tags", len(all))
			}
			all[h.Tag()] = newHistogram()
		}
		if dropped := all[h.Tag()].Merge(h); dropped > 0 {
			return nil, fmt.Errorf("%s: %d values do not fit into a histogram up to %v", h.Tag(), dropped, time.Duration(highest))
		}
	}
}

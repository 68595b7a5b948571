package record

import (
	"cmp"
	"fmt"
	"io"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/internal/histogramlog"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Replay reads the file of WriteHistograms that belongs to a result, second by second: decoded, a minute takes 100 MB and more.
type Replay struct {
	run    *result.Run
	reader *hdrhistogram.HistogramLogReader
	second int
}

// NewReplay returns a replay that is at the first second.
func NewReplay(from io.Reader, run *result.Run) *Replay {
	return &Replay{run: run, reader: hdrhistogram.NewHistogramLogReader(histogramlog.Limit(from))}
}

// AddNext adds the next second to the current one of a recorder with the same operations. It returns when that second ended, or 0
// after the last one.
func (p *Replay) AddNext(r *Recorder) (end float64, err error) {
	if p.second == len(p.run.Seconds) {
		return 0, nil
	}
	second := p.run.Seconds[p.second]
	if len(second.Operations) != len(r.operations) {
		return 0, fmt.Errorf("expected %d operations in second %d, found %d", len(r.operations), p.second, len(second.Operations))
	}
	r.ending.Lock()
	defer r.ending.Unlock()
	for o, counts := range second.Operations {
		response, errResponse := p.reader.NextIntervalHistogram()
		service, errService := p.reader.NextIntervalHistogram()
		if err := cmp.Or(errResponse, errService); err != nil {
			return 0, fmt.Errorf("expected histograms for %d seconds, found %d: %w", len(p.run.Seconds), p.second, err)
		}
		if response == nil || service == nil {
			return 0, fmt.Errorf("expected histograms for %d seconds, found %d", len(p.run.Seconds), p.second)
		}
		r.merge(r.operations[o].current, &interval{
			response: response, service: service, counts: counts,
			sent: int64(p.run.Operations[o].Sent) * counts.OK, received: int64(p.run.Operations[o].Received) * counts.OK,
		})
	}
	p.second++
	return second.End, nil
}

// AddPercentiles completes a result of an older version from its file of WriteHistograms. If that is missing, damaged or of another
// test, the result stays as it is.
func AddPercentiles(run *result.Run, histograms string) {
	if len(run.Seconds) == 0 || run.Seconds[0].Percentiles != nil || len(run.Operations) > histogramlog.MaxOperations {
		return
	}
	file, err := inputfile.Open(histograms, histogramlog.MaxSize)
	if err != nil {
		return
	}
	defer file.Close()
	replay := NewReplay(file, run)
	r := New(make([]string, len(run.Operations))...)
	for _, s := range run.Seconds {
		if _, err := replay.AddNext(r); err != nil || r.EndInterval(0, Usage{}).Service.Max != s.Service.Max {
			return
		}
	}
	for i, s := range r.seconds {
		run.Seconds[i].Percentiles = s.Percentiles
	}
}

// AddErrors adds the errors of other recordings, which are not part of their intervals.
func (r *Recorder) AddErrors(operations []result.Operation) {
	for i, o := range operations {
		for text, n := range o.Errors {
			r.operations[i].countErrors(text, n)
		}
	}
}

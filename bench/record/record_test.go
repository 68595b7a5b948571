package record_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"
	"github.com/tsenart/vegeta/v12/lib/plot"

	"github.com/nacos-tck/nacos-tck/bench/record"
)

const ms = time.Millisecond

// fill records two seconds of two operations: latencies of 1 to 1000 ms from the planned time, sent 1 ms late.
func fill(r *record.Recorder) {
	for i := range 1000 {
		s := record.Sample{Operation: i % 2, Ordinal: int64(i / 2), Planned: time.Duration(i) * ms, Sent: time.Duration(i+1) * ms, BytesIn: 10}
		s.Done = s.Planned + time.Duration(i+1)*ms
		r.Add(s)
		if i == 499 {
			r.EndInterval(time.Second, record.Usage{})
		}
	}
	r.Add(record.Sample{Ordinal: 500, Planned: time.Second, Err: record.ErrDropped})
	r.Add(record.Sample{Operation: 1, Ordinal: 500, Planned: time.Second, Err: errors.New("refused")})
	r.EndInterval(2*time.Second, record.Usage{})
}

func TestTotals(t *testing.T) {
	r := record.New("a", "b")
	fill(r)
	all, each := r.Totals()
	if all.OK != 1000 || all.Failed != 1 || all.Dropped != 1 || all.Planned != 1002 || all.Rate != 500 || all.Received != 10 {
		t.Errorf("expected 1002 requests, found %+v", all)
	}
	if p := all.Response; p.P50 < 499 || p.P50 > 501 || p.P99 < 989 || p.P99 > 991 || p.P999 != 0 || p.Max < 1000 {
		t.Errorf("expected percentiles of 1 to 1000 ms, and none that stand for a single request, found %+v", p)
	}
	if s := all.Service; s.P50 < 498 || s.P50 > 500 {
		t.Errorf("expected times from the send, found %+v", s)
	}
	if each[0].OK != 500 || each[0].Dropped != 1 || each[1].Errors["refused"] != 1 {
		t.Errorf("expected each operation with its errors, found %+v", each)
	}
	seconds := r.Seconds()
	if len(seconds) != 2 || seconds[0].OK != 500 || seconds[0].Response.Max > 501 || seconds[1].Operations[0].Dropped != 1 {
		t.Errorf("expected two seconds, found %+v", seconds)
	}
}

func TestDifferentErrorsAreLimited(t *testing.T) {
	r := record.New("a")
	for i := range 1000 {
		r.Add(record.Sample{Err: fmt.Errorf("error %d", i)})
	}
	r.EndInterval(time.Second, record.Usage{})
	all, _ := r.Totals()
	if len(all.Errors) > 30 || all.Errors[record.OtherErrors] < 900 {
		t.Errorf("expected few texts and a sum of the others, found %v", all.Errors)
	}
}

// TestFiles: the histograms and requests in the files have the figures of the result.
func TestFiles(t *testing.T) {
	r, dir := record.New("a", "b c"), t.TempDir()
	histograms, requests := filepath.Join(dir, "h"), filepath.Join(dir, "r")
	if err := errors.Join(r.WriteHistograms(histograms), r.WriteRequests(requests)); err != nil {
		t.Fatal(err)
	}
	r.Start(time.Now())
	fill(r)
	if err := r.Close(); err != nil {
		t.Fatal(err)
	}
	_, each := r.Totals()

	file, err := os.Open(histograms)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	merged, err := record.ReadHistograms(file)
	if err != nil || len(merged) != 4 {
		t.Fatalf("expected 4 histograms, found %d, %v", len(merged), err)
	}
	if got := record.LatencyOf(merged["b-c/response"]); got != each[1].Response {
		t.Errorf("expected %+v, found %+v", each[1].Response, got)
	}

	csv, err := os.Open(requests)
	if err != nil {
		t.Fatal(err)
	}
	defer csv.Close()
	read := vegeta.DecoderFor(csv)
	metrics := vegeta.Metrics{}
	chart := plot.New()
	for {
		var v vegeta.Result
		if read(&v) != nil {
			break
		}
		metrics.Add(&v)
		if err := chart.Add(&v); err != nil {
			t.Fatal(err)
		}
	}
	metrics.Close()
	chart.Close()
	if metrics.Requests != 1002 || metrics.Latencies.Max != time.Second || len(metrics.Errors) != 2 {
		t.Errorf("expected vegeta to read 1002 requests, found %+v", metrics)
	}
	var page strings.Builder
	if _, err := chart.WriteTo(&page); err != nil {
		t.Error(err)
	}
}

// TestFullDisk: a file that can no longer be written is reported, and the figures are kept.
func TestFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Log("this system has no /dev/full")
		return
	}
	r := record.New("a", "b")
	if err := r.WriteRequests("/dev/full"); err != nil {
		t.Fatal(err)
	}
	fill(r)
	if err := r.Close(); err == nil || !strings.Contains(err.Error(), "/dev/full is not complete") || strings.Count(err.Error(), "\n") > 0 {
		t.Errorf("expected one error that names the file, found %v", err)
	}
	if all, _ := r.Totals(); all.OK != 1000 {
		t.Errorf("expected all figures, found %+v", all)
	}
}

func TestIntervalLength(t *testing.T) {
	for test, want := range map[time.Duration]time.Duration{
		ms: time.Second, 10 * time.Minute: time.Second, 10*time.Minute + ms: 2 * time.Second, 600 * time.Hour: time.Hour,
	} {
		if got := record.IntervalLength(test); got != want {
			t.Errorf("%v: expected %v, found %v", test, want, got)
		}
	}
}

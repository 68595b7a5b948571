package merge_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/merge"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/reports"
)

const of = 4

// recording is a recorder with its histograms in a file.
type recording struct {
	*record.Recorder
	file string
}

func newRecording(t *testing.T) recording {
	r := recording{record.New("a", "b"), filepath.Join(t.TempDir(), "histograms")}
	if err := r.WriteHistograms(r.file); err != nil {
		t.Fatal(err)
	}
	r.Start(time.Now())
	return r
}

// part writes the result and reads it again, as another machine does.
func (r recording) part(t *testing.T, index int) merge.Part {
	t.Helper()
	run := &result.Run{Schema: result.Schema, Load: result.Load{Part: result.Part{Index: index, Of: of}}, Seconds: r.Seconds()}
	run.Total, run.Operations = r.Totals()
	if err := r.Close(); err != nil {
		t.Fatal(err)
	}
	file, err := os.Create(r.file + ".json")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := run.Write(file); err != nil {
		t.Fatal(err)
	}
	p, err := merge.Read(file.Name(), r.file)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestNothingIsLost: four results that are joined have the figures of one that recorded all requests.
func TestNothingIsLost(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	whole, parts := newRecording(t), []recording{}
	for range of {
		parts = append(parts, newRecording(t))
	}
	for second := range 3 {
		for i := range 10_000 {
			s := record.Sample{
				Operation: random.IntN(2), Done: time.Duration(random.ExpFloat64() * float64(time.Millisecond)), BytesIn: 100, BytesOut: 50,
			}
			if i == 0 {
				s.Err = record.ErrDropped
			}
			whole.Add(s)
			parts[i%of].Add(s)
		}
		for _, r := range append(parts, whole) {
			r.EndInterval(time.Duration(second+1)*time.Second, record.Usage{})
		}
	}
	var all []merge.Part
	for i, r := range parts {
		all = append(all, r.part(t, i))
	}
	merged, err := merge.Results(all, "")
	if err != nil {
		t.Fatal(err)
	}
	total, each := whole.Totals()
	if !reflect.DeepEqual(merged.Total, total) || !reflect.DeepEqual(merged.Operations, each) ||
		!reflect.DeepEqual(merged.Seconds, whole.Seconds()) {
		t.Errorf("expected %+v, found %+v", total, merged.Total)
	}

	for says, parts := range map[string][]merge.Part{
		"expected 4 results, one for each part, found 3":                all[:3],
		"expected one result for each part, found several for part 0/4": {all[0], all[0], all[1], all[2]},
		"expected results of bench --part, found one of a whole plan":   {{Run: &result.Run{}}},
		"expected the results of all parts, found none":                 nil,
	} {
		if _, err := merge.Results(parts, ""); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("expected %q, found %v", says, err)
		}
	}
}

func TestPartsOfOneServer(t *testing.T) {
	var parts []merge.Part
	for i := range of {
		r := newRecording(t)
		r.Add(record.Sample{})
		r.EndInterval(time.Second, record.Usage{})
		parts = append(parts, r.part(t, i))
		parts[i].Run.Verdict.Value, parts[i].Run.Server = result.Valid, &result.Server{CPU: 400}
	}
	if r, err := merge.Results(parts, ""); err != nil || r.Server.CPU != 100 || r.Verdict.Value != result.Valid {
		t.Errorf("expected the CPU time divided by the requests of all parts, found %+v, %v", r, err)
	}
	parts[2].Run.Cleanup = &reports.Cleanup{Left: []reports.Leftover{{Count: 1}}}
	if r, err := merge.Results(parts, ""); err != nil || !r.Cleanup.Failed() {
		t.Errorf("expected the failed clean-up of a part, found %+v, %v", r, err)
	}
	parts[2].Run.Start = parts[2].Run.Start.Add(time.Minute)
	if r, err := merge.Results(parts, ""); err != nil || r.Verdict.Value != result.GeneratorLimit {
		t.Errorf("expected a doubt about a late part, found %+v, %v", r, err)
	}
	for _, c := range []struct {
		damage func(*merge.Part)
		says   string
	}{
		{func(p *merge.Part) { p.Histograms = "" }, "part 1: expected histograms for 1 seconds, found 0"},
		{func(p *merge.Part) { p.Run.Seconds[0].Operations = nil }, "expected 2 operations in second 0"},
		{func(p *merge.Part) { p.Run.Operations = nil }, "expected the same operations"},
		{func(p *merge.Part) { p.Run.Load.Seed = 7 }, "found the seeds 0 and 7"},
	} {
		c.damage(&parts[1])
		if _, err := merge.Results(parts, ""); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("expected %q, found %v", c.says, err)
		}
	}
}

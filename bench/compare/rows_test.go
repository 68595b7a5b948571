package compare_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// withWorkers returns a steady test of two operations. The tail of the second one has a length in ms.
func withWorkers(rate int64, tailMs float64) *result.Run {
	r := &result.Run{
		Verdict:    result.Verdict{Value: result.Valid},
		Operations: []result.Operation{{Name: "beat/http"}, {Name: "query/http"}},
	}
	for second := range 30 {
		half := result.Counts{OK: rate / 2}
		r.Seconds = append(r.Seconds, result.Second{
			Start: float64(second), End: float64(second + 1), Counts: result.Counts{OK: rate}, Service: result.Latency{P50: 1},
			Operations:  []result.Counts{half, half},
			Percentiles: []result.Percentiles{{Median: 1, Tail: 2}, {Median: 1, Tail: tailMs}},
		})
	}
	return r
}

func rowNamed(t *testing.T, rows []compare.Row, name string) compare.Row {
	t.Helper()
	at := slices.IndexFunc(rows, func(r compare.Row) bool { return r.Name == name })
	if at < 0 {
		t.Fatalf("expected the row %q, found %+v", name, rows)
	}
	return rows[at]
}

func TestThroughputIsShownInRequestsPerSecond(t *testing.T) {
	c := compare.Results(withWorkers(2000, 2), withWorkers(1000, 2))
	row := rowNamed(t, c.MainRows(), "Throughput in requests/s")
	if int(row.Old+0.5) != 2000 || int(row.New+0.5) != 1000 || row.Change != "-50.0 %" || row.Verdict != compare.Worse {
		t.Errorf("expected half the throughput, found %+v", row)
	}
	if !slices.Contains(c.Reasons(), "Throughput in requests/s: -50.0 %") {
		t.Errorf("expected the same unit in the reasons, found %q", c.Reasons())
	}
}

func TestMainRowsHaveAnOperationOnlyIfItDecides(t *testing.T) {
	const name = "query/http: tail latency in ms"
	before := withWorkers(1000, 2)
	withinNoise := compare.Results(before, withWorkers(1000, 3))
	if rows := withinNoise.MainRows(); slices.ContainsFunc(rows, func(r compare.Row) bool { return strings.Contains(r.Name, "/http") }) {
		t.Errorf("expected only figures of all requests, found %+v", rows)
	}
	if outcome := rowNamed(t, withinNoise.Rows(), name).Outcome(); !strings.HasPrefix(outcome, "unresolved: equal servers can differ by ") {
		t.Errorf("expected the reason why +50 %% is unresolved, found %q", outcome)
	}
	if row := rowNamed(t, compare.Results(before, withWorkers(1000, 20)).MainRows(), name); row.Verdict != compare.Worse {
		t.Errorf("expected a worse tail, found %+v", row)
	}
}

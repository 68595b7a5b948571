package history_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// record returns the events of lines such as "5 write a" or "9 read a": the second, the operation and the value of the only key.
// The operations are write, fail (a write without an answer), read, same (as the read before) and down (a read without an answer).
func record(lines string) (events []reports.Event) {
	start := time.Now()
	rec := engine.NewRecorder("test", start, func(e reports.Event) { events = append(events, e) })
	rec.Record(reports.KindMark, history.EventNodes, start, start, 1)
	for line := range strings.SplitSeq(lines, ", ") {
		var second int
		var verb, value string
		fmt.Sscan(line, &second, &verb, &value)
		o, kind := history.Operation{Subject: history.Subject{Kind: history.Configurations, Name: "subject"}}, reports.KindSample
		switch verb {
		case "write", "fail":
			o.Client = "writer"
			o.Key = "key"
			o.Value = value
			kind = reports.KindRequest
		case "read":
			o.Items = map[string]string{"key": value}
		case "same":
			o.Same = true
		}
		if verb == "fail" || verb == "down" {
			o.Outcome = history.Failed
		}
		at := start.Add(time.Duration(second) * time.Second)
		rec.Record(kind, o.Actor(), at, at.Add(time.Millisecond), o)
	}
	return events
}

func TestAnomalies(t *testing.T) {
	for lines, want := range map[string][]string{
		"0 write a, 1 read a, 9 same":                           nil,
		"0 write a, 1 read a, 10 write b, 12 read a, 14 read b": nil,
		"0 write a, 1 read a, 10 write b, 20 same, 25 read b":   {"stale for 5s"},
		"0 write a, 5 read a, 10 read, 20 read a":               {"missing for 10s"},
		"0 write a, 5 read a, 10 read, 20 same":                 {"missing to the end"},
		"0 write a, 5 read a, 10 write, 20 same":                {"not-removed to the end"},
		"0 write a, 5 read b, 6 read a":                         {"changed for 1s"},
		"0 write a, 5 read a, 6 down, 7 down, 9 read a":         {"unavailable for 3s"},
		// A write that failed may take effect at any time, but not be taken back.
		"0 write a, 5 fail b, 30 read a, 60 read b":            {"unavailable to the end"},
		"0 write a, 5 fail b, 30 read b, 60 read a, 62 read b": {"unavailable to the end", "stale for 2s"},
	} {
		h, err := history.Decode(record(lines))
		if err != nil {
			t.Fatal(err)
		}
		var found []string
		for _, a := range h.Anomalies {
			length := "for " + a.Length().String()
			if a.Lasting {
				length = "to the end"
			}
			found = append(found, fmt.Sprint(a.Symptom, " ", length))
		}
		if !slices.Equal(found, want) {
			t.Errorf("%s: expected %q, found %q", lines, want, found)
		}
	}
}

func TestADamagedEventIsAnError(t *testing.T) {
	events := record("0 write a")
	events[1].Data = []byte(`{"node": "first"}`)
	if _, err := history.Decode(events); err == nil || !strings.Contains(err.Error(), "is damaged") {
		t.Errorf("expected an error, found %v", err)
	}
}

package suitestest

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Recording is a recording written by hand. Times are in seconds.
type Recording []reports.Event

// Add returns the recording with one more event.
func (r Recording) Add(kind reports.Kind, name string, at float64, data any) Recording {
	b, _ := json.Marshal(data) // tests pass only data that can be encoded
	sent := time.Duration(at * float64(time.Second))
	return append(r, reports.Event{Seq: len(r), Kind: kind, Name: name, Sent: sent, Received: sent + 5*time.Millisecond, Data: b})
}

// Value adds a name or an address that the scenario chose.
func (r Recording) Value(name, value string) Recording {
	return r.Add(reports.KindFact, name, 0, value)
}

// Response adds a request with its HTTP response.
func (r Recording) Response(name string, at float64, status int, body string) Recording {
	return r.Add(reports.KindRequest, name, at, map[string]any{"status": status, "body": body, "requestBody": ""})
}

// Sample adds a read of a series.
func (r Recording) Sample(series string, at float64, body string) Recording {
	return r.Add(reports.KindSample, series, at, map[string]any{"status": 200, "body": body, "requestBody": ""})
}

// Reads adds a sample of a series every interval, all with the same response.
func (r Recording) Reads(series string, interval, from, to float64, body string) Recording {
	for at := from; at < to; at += interval {
		r = r.Sample(series, at, body)
	}
	return r
}

// Evaluate returns the reason code of the failure of a check on line 2.5, empty when it passes.
func Evaluate(t *testing.T, id string, r Recording) string {
	t.Helper()
	suites, err := conformance.Suites("2.5")
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range suites {
		for _, check := range suite.Checks {
			if check.ID == id {
				return failure(check, r)
			}
		}
	}
	t.Fatalf("expected the id of a check, found %s", id)
	return ""
}

// failure returns the reason code of the first failure.
func failure(check engine.Check, r Recording) (code string) {
	g := gomega.NewGomega(func(message string, _ ...int) {
		if code == "" {
			code, _, _ = strings.Cut(message, ":")
		}
	})
	check.Verify(g, check.History(r...))
	return code
}

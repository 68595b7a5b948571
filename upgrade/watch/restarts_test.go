package watch

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhichFailuresShowThatANodeHasStopped(t *testing.T) {
	failures := map[rune]string{
		'r': `{"method": "GET", "err": "connection refused"}`,
		'e': `{"method": "GET", "err": "EOF"}`,
		'b': `{"method": "GET", "status": 502}`,
		't': `{"method": "GET", "err": "context deadline exceeded"}`,
		'g': `{"err": "connection refused"}`, // gRPC
	}
	// Each character is a read, one second after the last. A dot is an answer.
	for seconds, hasStopped := range map[string]bool{
		".rr.": true, ".eeeee.": true, ".bbbbb.": true,
		".r.": false, ".eee.eee.": false, ".tttttt.": false, ".gggggg.": false,
	} {
		var reads []history.Entry
		for second, kind := range seconds {
			read := history.Entry{Operation: &history.Operation{Outcome: history.OK}, Start: time.Duration(second) * time.Second}
			if kind != '.' {
				read.Outcome = history.Failed
				read.Answer = &reports.Event{Data: []byte(failures[kind])}
			}
			reads = append(reads, read)
		}
		if showAStop(reads) != hasStopped {
			t.Errorf("%s: expected a stop: %t", seconds, hasStopped)
		}
	}
}

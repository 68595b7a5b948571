package history_test

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

func TestAnOutageIsThatOfAClientThatFailsOver(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		// nodes has a letter for the read of each second: x has failed.
		nodes    []string
		expected history.Outage
	}{
		"one node after the other": {[]string{".xxx....", "....xxx."}, history.Outage{Resolution: s}},
		"both at a time":           {[]string{".xxxx...", "...xxxx."}, history.Outage{Total: 2 * s, Longest: 2 * s, Resolution: s}},
		"twice":                    {[]string{".x..xxx."}, history.Outage{Total: 4 * s, Longest: 3 * s, Resolution: s}},
		"to the end":               {[]string{"...xxx", "..xxxx"}, history.Outage{Total: 2 * s, Longest: 2 * s, Lasting: true, Resolution: s}},
		"one node to the end":      {[]string{"......", "..xxxx"}, history.Outage{Resolution: s}},
	} {
		var reads []history.Entry
		for second := range len(c.nodes[0]) {
			at := time.Duration(second) * s
			for node, letters := range c.nodes {
				o := &history.Operation{Subject: history.Subject{Name: "service"}, Node: node}
				if letters[second] == 'x' {
					o.Outcome = history.Failed
				}
				broken := &history.Operation{Subject: history.Subject{Name: "broken service"}, Node: node, Outcome: history.Failed}
				reads = append(reads, history.Entry{Operation: o, Start: at, End: at}, history.Entry{Operation: broken, Start: at, End: at})
			}
		}
		if found := history.OutageOf(reads, func(history.Entry) bool { return true }); found != c.expected {
			t.Errorf("%s: expected %+v, found %+v", name, c.expected, found)
		}
	}
}

func TestAShortBurstOfWritesDoesNotSharpenTheResolution(t *testing.T) {
	var writes []history.Entry
	add := func(client string, at time.Duration) {
		writes = append(writes, history.Entry{Operation: &history.Operation{Subject: history.Subject{Name: "service"}, Client: client}, Start: at, End: at})
	}

	for i := range time.Duration(5) {
		add("burst", i*time.Millisecond)
	}
	for i := range time.Duration(5) {
		add("writer", (i+1)*5*time.Second)
	}

	if found := history.OutageOf(writes, func(history.Entry) bool { return true }); found.Resolution != 5*time.Second {
		t.Errorf("expected a resolution of 5 s, found %s", found.Resolution)
	}
}

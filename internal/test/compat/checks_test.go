package compat

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/match"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestStateMatchersReadTheWholeRecording(t *testing.T) {
	const empty, listed = `{"status":200,"body":"{\"hosts\":[]}"}`, `{"status":200,"body":"{\"hosts\":[{\"ip\":\"a\",\"port\":1}]}"}`
	window := engine.Window{Until: 2 * time.Second}
	h := engine.NewHistory(window,
		reports.Event{Seq: 1, Kind: reports.KindFact, Name: "instance", Data: []byte(`"a:1"`)},
		reports.Event{Seq: 2, Kind: reports.KindRequest, Name: "deregister", Data: []byte(`{"status":200}`)},
		reports.Event{Seq: 3, Kind: reports.KindSample, Sent: time.Second, Received: time.Second, Data: []byte(empty)},
		reports.Event{Seq: 4, Kind: reports.KindSample, Sent: time.Minute, Received: time.Minute, Data: []byte(listed)},
	)
	if matches, err := match.IsAbsent().Since("deregister").During(window).Match(h); !matches || err != nil {
		t.Errorf("expected a match during the window, found %t and %v", matches, err)
	}
	if matches, _ := match.IsAbsent().Since("deregister").Match(h); matches || len(h.Cited()) == 0 {
		t.Errorf("expected a failure after the window, found %t with the evidence %v", matches, h.Cited())
	}
}

func TestWindowFromYAML(t *testing.T) {
	var w requirements.Window
	if err := w.UnmarshalYAML([]byte(`"(1s, 2s]"`)); err != nil || w.After != time.Second || w.Until != 2*time.Second {
		t.Errorf("expected (1s, 2s], found %v and %v", w, err)
	}
	if w.UnmarshalYAML([]byte("(2s, 1s]")) == nil {
		t.Error("expected an error for an empty interval")
	}
}

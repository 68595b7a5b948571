package conformance

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestLoad(t *testing.T) {
	target := &fixtures.Target{Dial: func(context.Context, string) (net.Conn, error) {
		conn, _ := net.Pipe()
		return conn, nil
	}}
	load := MeasureLoad(target)
	open := func() net.Conn {
		conn, err := target.Dial(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		return conn
	}
	first := open()
	open()
	first.Close()
	first.Close()
	open()
	log := &reports.Log{Events: []reports.Event{
		{Kind: reports.KindRequest, Sent: 900 * time.Millisecond},
		{Kind: reports.KindRequest, Sent: 1000 * time.Millisecond},
		{Kind: reports.KindSample, Sent: 1999 * time.Millisecond},
		{Kind: reports.KindRequest, Timeline: "a", Data: []byte(`{"url":"http://shared:8848/nacos"}`)},
		{Kind: reports.KindRequest, Timeline: "b", Data: []byte(`{"url":"http://other:8848/nacos"}`), Sent: time.Second},
		{Kind: reports.KindPush, Sent: 1500 * time.Millisecond},
	}}
	if got, want := load.Peak(log), "2 connections and 2 requests/s"; got != want {
		t.Errorf("expected %s, found %s", want, got)
	}
}

// TestLoadKeepsTheNetwork: servers must still be able to connect to the test machine.
func TestLoadKeepsTheNetwork(t *testing.T) {
	target := &fixtures.Target{}
	MeasureLoad(target)
	if target.Dial == nil || target.Listen == nil {
		t.Errorf("expected both directions of the network, found %+v", target)
	}
}

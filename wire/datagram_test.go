package wire

import (
	"bytes"
	"compress/gzip"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDatagramsAreUnpacked(t *testing.T) {
	const push = `{"type":"dom","data":"{}","lastRefTime":4712420371024}`
	ack := []byte(`{"type":"push-ack","lastRefTime":"4712420371024","data":""}`)
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = w.Write([]byte(push))
	_ = w.Close()
	for payload, want := range map[string]Datagram{
		push:                {Type: "dom", Body: push, Ack: ack, Size: len(push)},
		compressed.String(): {Type: "dom", Body: push, Ack: ack, Size: compressed.Len(), Compressed: true},
		"\x1f\x8b":          {Body: "\x1f\x8b", Size: 2},
		"":                  {},
	} {
		if diff := cmp.Diff(want, ReadDatagram([]byte(payload))); diff != "" {
			t.Errorf("%q: %s", payload, diff)
		}
	}
}

package wire

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
)

// MaxDatagram is the size of the longest datagram.
const MaxDatagram = 1 << 16

// Datagram is a push over UDP.
type Datagram struct {
	Type string `json:"type"`
	Body string `json:"body"`
	// Size is the number of bytes that were sent.
	Size       int  `json:"size"`
	Compressed bool `json:"compressed"`
	// Ack is the answer of a client, nil if the datagram is no push.
	Ack []byte `json:"-"`
}

// ReadDatagram reads any datagram.
func ReadDatagram(payload []byte) Datagram {
	d := Datagram{Size: len(payload)}
	if reader, err := gzip.NewReader(bytes.NewReader(payload)); err == nil {
		if text, err := io.ReadAll(io.LimitReader(reader, maxBody)); err == nil {
			payload = text
			d.Compressed = true
		}
	}
	var push struct {
		Type        string
		LastRefTime json.Number
	}
	_ = json.Unmarshal(payload, &push) // callers read the body
	d.Type = push.Type
	d.Body = string(payload)
	if push.LastRefTime != "" {
		d.Ack = fmt.Appendf(nil, `{"type":"push-ack","lastRefTime":"%s","data":""}`, push.LastRefTime)
	}
	return d
}

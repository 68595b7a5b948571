package replay

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

// udpStep opens a socket, whose port is the variable NAME.port.
type udpStep struct {
	StepHead `yaml:",inline"`
	UDP      struct {
		As string `yaml:"as"`
	} `yaml:"udp"`
}

func (s *udpStep) run(r *runner, _ string) error {
	socket, port, err := openPort(&r.target.ports, r.target.Network.ListenPacket)
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sockets[s.UDP.As] = socket
	r.variables.set(s.UDP.As+".port", fmt.Sprint(port))
	return nil
}

// udpReceiveStep records the datagrams that reach a socket in some seconds, and acknowledges them as clients do.
type udpReceiveStep struct {
	StepHead `yaml:",inline"`
	Receive  struct {
		Socket string  `yaml:"sock"`
		For    float64 `yaml:"for"`
		// Ack is true when it is nil.
		Ack *bool `yaml:"ack"`
	} `yaml:"udprecv"`
}

type udpRecord struct {
	Step string     `json:"step"`
	UDP  string     `json:"udp"`
	Seen []datagram `json:"seen"`
}

type datagram struct {
	T     float64 `json:"t"`
	GZIP  bool    `json:"gzip"`
	Bytes int     `json:"bytes"`
	Text  string  `json:"text"`
}

func (s *udpReceiveStep) run(r *runner, id string) error {
	r.mu.Lock()
	socket, ok := r.sockets[s.Receive.Socket]
	r.mu.Unlock()
	if !ok {
		return fmt.Errorf("expected a socket %q, which an earlier step opens; there is none", s.Receive.Socket)
	}
	if err := socket.SetReadDeadline(time.Now().Add(time.Duration(s.Receive.For * float64(time.Second)))); err != nil {
		return err
	}
	record := udpRecord{Step: id, UDP: s.Receive.Socket, Seen: []datagram{}}
	for buffer := make([]byte, 1<<16); ; {
		n, from, err := socket.ReadFrom(buffer)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			r.record(record)
			return nil
		}
		if err != nil {
			return err
		}
		d, err := newDatagram(buffer[:n])
		if err != nil {
			return err
		}
		d.T = r.now()
		record.Seen = append(record.Seen, d)
		if s.Receive.Ack == nil || *s.Receive.Ack {
			if _, err := socket.WriteTo(pushAck(d.Text), from); err != nil {
				return err
			}
		}
	}
}

func newDatagram(content []byte) (datagram, error) {
	d := datagram{Bytes: len(content), GZIP: bytes.HasPrefix(content, []byte{0x1f, 0x8b})}
	if d.GZIP {
		unpacked, err := gzip.NewReader(bytes.NewReader(content))
		if err != nil {
			return d, fmt.Errorf("unpack a datagram: %w", err)
		}
		if content, err = io.ReadAll(unpacked); err != nil {
			return d, fmt.Errorf("unpack a datagram: %w", err)
		}
	}
	d.Text = strings.ToValidUTF8(string(content), "\uFFFD")
	return d, nil
}

// pushAck is the answer of clients to a push over UDP.
func pushAck(text string) []byte {
	var push struct {
		LastRefTime json.Number `json:"lastRefTime"`
	}
	_ = json.Unmarshal([]byte(text), &push) // what is no push has no time
	return []byte(jsonText(object{{"type", "push-ack"}, {"lastRefTime", push.LastRefTime.String()}, {"data", ""}}))
}

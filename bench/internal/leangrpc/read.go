package leangrpc

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// maxMessage is the size of the largest message from the server.
const maxMessage = 32 << 20

// reader has the state of the goroutine that reads a connection.
type reader struct {
	*Conn
	decoder *hpack.Decoder

	// status, text and endsStream describe the current block of headers.
	status, text string
	endsStream   bool
	// partial is the start of the next message of the stream.
	partial []byte
	// The numbers of bytes that have arrived since the last update of each window.
	onConnection, onStream uint32
	// isDraining is true if the connection ends with the current call.
	isDraining bool
}

func (c *Conn) read() {
	defer close(c.lost)
	defer c.conn.Close()

	const tableSize = 4096 // the default of HTTP/2
	r := &reader{Conn: c}
	r.decoder = hpack.NewDecoder(tableSize, r.noteHeader)
	r.decoder.SetMaxStringLength(maxMessage)
	for {
		frame, err := c.frames.ReadFrame()
		if err == nil {
			err = r.handle(frame)
		}
		if err != nil {
			return
		}
	}
}

// handle returns an error if the frame ends the connection.
func (r *reader) handle(frame http2.Frame) error {
	switch f := frame.(type) {
	case *http2.DataFrame:
		return r.handleData(f)
	case *http2.HeadersFrame:
		r.status = ""
		r.text = ""
		r.endsStream = f.StreamEnded()
		return r.handleHeaders(f.StreamID, f.HeaderBlockFragment(), f.HeadersEnded())
	case *http2.ContinuationFrame:
		return r.handleHeaders(f.StreamID, f.HeaderBlockFragment(), f.HeadersEnded())
	case *http2.RSTStreamFrame:
		return r.end(f.StreamID, fmt.Errorf("the server reset the call: %v", f.ErrCode))
	case *http2.SettingsFrame:
		if !f.IsAck() {
			r.write(func() error { return r.applySettings(f) })
		}
	case *http2.PingFrame:
		if !f.IsAck() {
			r.write(func() error { return r.frames.WritePing(true, f.Data) })
		}
	case *http2.WindowUpdateFrame:
		r.write(func() error { return r.openWindow(f.StreamID, f.Increment) })
	case *http2.GoAwayFrame:
		return r.goAway(f)
	}
	return nil
}

// goAway ends the connection, but first awaits the answer to a call that the server has accepted (RFC 9113, 6.8).
func (r *reader) goAway(f *http2.GoAwayFrame) error {
	current := r.call.Load()
	if f.ErrCode != http2.ErrCodeNo || current == nil || current.id > f.LastStreamID {
		return ErrLost
	}

	r.isDraining = true
	return nil
}

func (r *reader) applySettings(f *http2.SettingsFrame) error {
	if size, isSet := f.Value(http2.SettingHeaderTableSize); isSet {
		r.encoder.SetMaxDynamicTableSizeLimit(size)
	}
	if size, isSet := f.Value(http2.SettingInitialWindowSize); isSet {
		r.sender.initialWindow = int64(size)
	}
	return errors.Join(r.frames.WriteSettingsAck(), r.flushAll())
}

func (r *reader) noteHeader(field hpack.HeaderField) {
	switch field.Name {
	case "grpc-status":
		r.status = field.Value
	case "grpc-message":
		r.text = field.Value
	}
}

func (r *reader) handleHeaders(id uint32, fragment []byte, isLast bool) error {
	if _, err := r.decoder.Write(fragment); err != nil || !isLast {
		return err
	}
	if err := r.decoder.Close(); err != nil || !r.endsStream {
		return err
	}

	if r.status != "0" {
		return r.end(id, fmt.Errorf("gRPC status %q: %.200s", r.status, redact.Secrets{}.Hide(r.text)))
	}
	return r.end(id, nil)
}

func (r *reader) handleData(f *http2.DataFrame) error {
	r.refill(0, &r.onConnection, f.Length)
	if f.StreamEnded() {
		return r.end(f.StreamID, errors.New("the server ended a call without a gRPC status"))
	}

	if f.StreamID == r.stream.Load() {
		r.refill(f.StreamID, &r.onStream, f.Length)
		return r.receive(f.Data())
	}

	if current := r.call.Load(); current != nil && current.id == f.StreamID {
		current.answer = extended(current.answer, f.Data())
		return checkSize(current.answer)
	}
	return nil
}

// receive passes the whole messages of the stream on.
func (r *reader) receive(data []byte) error {
	r.partial = extended(r.partial, data)
	for len(r.partial) > 0 {
		message, rest, isWhole := cutMessage(r.partial)
		if !isWhole {
			return checkSize(r.partial)
		}
		r.partial = rest

		reply, err := r.options.Received(message)
		if reply != nil {
			r.write(func() error { return r.addMessage(&r.sender.stream, reply) })
		}
		if err != nil {
			return err
		}
	}

	r.partial = nil // an idle connection keeps no buffer
	return nil
}

// extended adds data to the start of a message, and makes room for its rest at once.
func extended(start, data []byte) []byte {
	start = append(start, data...)
	if len(start) < prefixLength {
		return start
	}

	whole := prefixLength + int(min(binary.BigEndian.Uint32(start[1:]), maxMessage))
	return slices.Grow(start, max(0, whole-len(start)))
}

func checkSize(message []byte) error {
	if len(message) > maxMessage {
		return ErrLost
	}
	return nil
}

// refill counts bytes, and opens a window again when half of it is used.
func (r *reader) refill(id uint32, used *uint32, length uint32) {
	*used += length
	if *used >= window/2 {
		r.write(func() error { return r.frames.WriteWindowUpdate(id, *used) })
		*used = 0
	}
}

// end ends a call with an outcome. The end of the stream ends the connection.
func (r *reader) end(id uint32, outcome error) error {
	if id == r.stream.Load() {
		return ErrLost
	}

	if current := r.call.Load(); current != nil && current.id == id {
		r.call.CompareAndSwap(current, nil)
		current.done <- outcome
	}
	if r.isDraining && r.call.Load() == nil {
		return ErrLost
	}
	return nil
}

package leangrpc

import (
	"encoding/binary"
	"errors"
)

// defaultWindow is the number of bytes that a client may send before the server has named another window (RFC 9113, 6.9.2).
const defaultWindow = 65535

// sender has the state of the flow control towards the server. It belongs to the holder of Conn.writing.
type sender struct {
	// window is what is left for the whole connection. initialWindow is what each stream begins with.
	window, initialWindow int64
	stream, call          outbox
}

// outbox has the data of one stream that waits for a window.
type outbox struct {
	id   uint32
	data []byte
	// used is the number of bytes that were sent, less those that the server has granted again.
	used       int64
	endsStream bool
}

// addMessage sends as much of a message as the windows allow. The rest follows when the server opens them.
func (c *Conn) addMessage(to *outbox, message []byte) error {
	to.data = append(to.data, 0) // not compressed
	to.data = binary.BigEndian.AppendUint32(to.data, uint32(len(message)))
	to.data = append(to.data, message...)
	return c.flush(to)
}

func (c *Conn) flush(box *outbox) error {
	s := &c.sender
	for len(box.data) > 0 {
		length := min(int64(len(box.data)), maxFrame, s.window, s.initialWindow-box.used)
		if length <= 0 {
			return nil
		}

		frame := box.data[:length]
		box.data = box.data[length:]
		box.used += length
		s.window -= length
		if err := c.frames.WriteData(box.id, box.endsStream && len(box.data) == 0, frame); err != nil {
			return err
		}
	}

	box.data = nil // an idle connection keeps no buffer
	return nil
}

// openWindow adds to the window of a stream, or for the id 0 to the window of the connection.
func (c *Conn) openWindow(id, increment uint32) error {
	s := &c.sender
	switch id {
	case 0:
		s.window += int64(increment)
	case s.stream.id:
		s.stream.used -= int64(increment)
	case s.call.id:
		s.call.used -= int64(increment)
	}
	return c.flushAll()
}

func (c *Conn) flushAll() error {
	return errors.Join(c.flush(&c.sender.stream), c.flush(&c.sender.call))
}

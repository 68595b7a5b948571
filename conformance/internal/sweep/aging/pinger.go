package aging

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"github.com/nacos-tck/nacos-tck/wire"
)

// pinger is a gRPC connection with an open stream that sends only the keep-alive pings of HTTP/2. grpc-go cannot choose their times.
// The connection is not set up, because a server forgets the early pings whenever it sends a message.
type pinger struct {
	conn   net.Conn
	framer *http2.Framer
	frames chan func() error
	// acks has an entry for each acknowledgement of settings.
	acks chan struct{}
	// ended is closed when end is set.
	ended chan struct{}
	end   string
}

func dialPinger(ctx context.Context, o wire.GRPCOptions) (*pinger, error) {
	conn, err := o.Dialer()(ctx, o.Address)
	if err != nil {
		return nil, err
	}

	const mostFrames = 16
	p := &pinger{
		conn: conn, framer: http2.NewFramer(conn, conn),
		frames: make(chan func() error, mostFrames), acks: make(chan struct{}, 1), ended: make(chan struct{}),
	}
	p.write(func() error {
		_, err := io.WriteString(conn, http2.ClientPreface)
		return errors.Join(err, p.framer.WriteSettings(), p.framer.WriteHeaders(streamHeaders(o.Address)))
	})
	go p.writeQueued()
	go p.read()

	if err := p.awaitAck(ctx); err != nil {
		p.close()
		return nil, err
	}
	return p, nil
}

func streamHeaders(address string) http2.HeadersFrameParam {
	var block bytes.Buffer
	encoder := hpack.NewEncoder(&block)
	for _, field := range [][2]string{
		{":method", "POST"}, {":scheme", "http"}, {":path", "/BiRequestStream/requestBiStream"}, {":authority", address},
		{"content-type", "application/grpc"}, {"te", "trailers"},
	} {
		_ = encoder.WriteField(hpack.HeaderField{Name: field[0], Value: field[1]}) // a buffer takes all
	}
	return http2.HeadersFrameParam{StreamID: 1, BlockFragment: block.Bytes(), EndHeaders: true}
}

// ping returns when the server has decided about the ping. A server also acknowledges a ping for which it closes the connection, so
// empty settings follow, whose acknowledgement comes after that decision.
func (p *pinger) ping(ctx context.Context) error {
	p.write(func() error { return p.framer.WritePing(false, [8]byte{}) })
	p.write(func() error { return p.framer.WriteSettings() })
	return p.awaitAck(ctx)
}

// write queues a frame. It drops the frame if the server has stopped reading.
func (p *pinger) write(frame func() error) {
	select {
	case p.frames <- frame:
	default:
	}
}

func (p *pinger) writeQueued() {
	for {
		select {
		case frame := <-p.frames:
			_ = frame() // read finds why the connection has ended
		case <-p.ended:
			return
		}
	}
}

func (p *pinger) awaitAck(ctx context.Context) error {
	select {
	case <-p.acks:
	case <-p.ended:
	case <-ctx.Done():
	}
	return ctx.Err()
}

func (p *pinger) read() {
	defer close(p.ended)
	defer p.conn.Close()

	for p.end == "" {
		frame, err := p.framer.ReadFrame()
		if err != nil {
			p.end = "closed"
			return
		}
		p.handle(frame)
	}
}

func (p *pinger) handle(frame http2.Frame) {
	switch frame := frame.(type) {
	case *http2.GoAwayFrame:
		p.end = fmt.Sprintf("closed with %s", frame.DebugData())
	case *http2.PingFrame:
		if !frame.IsAck() {
			p.write(func() error { return p.framer.WritePing(true, frame.Data) })
		}
	case *http2.SettingsFrame:
		if !frame.IsAck() {
			p.write(p.framer.WriteSettingsAck)
		} else if len(p.acks) == 0 {
			p.acks <- struct{}{}
		}
	}
}

// state returns "open", or how the connection has ended.
func (p *pinger) state() string {
	select {
	case <-p.ended:
		return p.end
	default:
		return "open"
	}
}

func (p *pinger) close() {
	p.conn.Close()
	<-p.ended
}

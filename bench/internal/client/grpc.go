package client

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/nacos-tck/nacos-tck/bench/internal/leangrpc"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// EncodeGRPC returns the bytes of the message that carries a payload, signed.
func EncodeGRPC(o wire.GRPCOptions, payload any) ([]byte, error) {
	body, err := wire.Marshal(payload)
	if err != nil {
		return nil, err
	}
	var headers map[string]string
	if o.Credentials != nil {
		headers = o.Credentials.SignGRPC(wire.TypeOf(payload), body)
	}
	return proto.Marshal(wire.Raw(wire.TypeOf(payload), body, "127.0.0.1", headers))
}

// GRPC is a connection that is set up like that of a naming client. It is safe for concurrent use.
type GRPC struct {
	*wire.GRPCConn
	timeout time.Duration
	calls   []grpc.CallOption
	session *session.Conn
	limit   atomic.Pointer[timeLimit]
}

// AwaitModules waits until the server keeps what is registered on the connection, which takes up to 100 ms before Nacos 2.3.
func (c *GRPC) AwaitModules(ctx context.Context) { c.session.AwaitModules(ctx) }

// Lost is closed when the connection has ended, or when the server asks the client to open another one.
func (c *GRPC) Lost() <-chan struct{} { return c.session.Lost() }

// DialGRPC opens a connection and waits until the server has registered it.
func DialGRPC(ctx context.Context, o wire.GRPCOptions, timeout time.Duration) (*GRPC, error) {
	conn, err := session.Open(ctx, o, session.Setup("nacos-tck-bench", wire.ModuleNaming), timeout)
	if err != nil {
		return nil, fmt.Errorf("open a connection to %s: %w", o.Address, err)
	}
	calls := []grpc.CallOption{grpc.ForceCodecV2(encoded{}), grpc.StaticMethod()}
	return &GRPC{GRPCConn: conn.GRPCConn, timeout: timeout, calls: calls, session: conn}, nil
}

// ErrLost means that a gRPC connection has ended and is not open again yet.
var ErrLost = leangrpc.ErrLost

// Do sends an encoded message and returns the type and the body of the answer.
func (c *GRPC) Do(ctx context.Context, message []byte) (payloadType, body []byte, err error) {
	limited := c.withTimeLimit(ctx)
	var answer []byte
	if err := c.ClientConn().Invoke(limited, grpcpb.Request_Request_FullMethodName, message, &answer, c.calls...); err != nil {
		s := status.Convert(err)
		switch {
		case s.Code() == codes.DeadlineExceeded || errors.Is(context.Cause(limited), ErrTimeout):
			return nil, nil, ErrTimeout
		case s.Code() == codes.Unavailable || s.Code() == codes.Canceled && ctx.Err() == nil: // lost, or closed after the loss
			return nil, nil, ErrLost
		}
		return nil, nil, fmt.Errorf("%s: %s", s.Code(), Quote(s.Message()))
	}
	return decodePayload(answer)
}

// timeLimit is the context of the requests that begin at about the same time.
type timeLimit struct {
	context.Context
	parent <-chan struct{}
	start  time.Time
}

// withTimeLimit returns a context that ends after about the timeout. Requests share it, because a timer for each takes time. Like
// the Java client, it sends no deadline to the server.
func (c *GRPC) withTimeLimit(ctx context.Context) context.Context {
	if l := c.limit.Load(); l != nil && l.parent == ctx.Done() && time.Since(l.start) < c.timeout/20 {
		return l.Context
	}
	limited, cancel := context.WithCancelCause(ctx)
	time.AfterFunc(c.timeout, func() { cancel(ErrTimeout) })
	c.limit.Store(&timeLimit{Context: limited, parent: ctx.Done(), start: time.Now()})
	return limited
}

// encoded passes messages that are encoded already.
type encoded struct{}

func (encoded) Name() string { return "proto" }

func (encoded) Marshal(v any) (mem.BufferSlice, error) {
	return mem.BufferSlice{mem.SliceBuffer(v.([]byte))}, nil
}

func (encoded) Unmarshal(data mem.BufferSlice, v any) error {
	*v.(*[]byte) = data.Materialize()
	return nil
}

// Numbers of the fields in the messages Payload, Metadata and Any.
const (
	payloadMetadata = 2
	payloadBody     = 3
	metadataType    = 3
	anyValue        = 2
)

func decodePayload(b []byte) (payloadType, body []byte, err error) {
	metadata, errMetadata := field(b, payloadMetadata)
	wrapped, errBody := field(b, payloadBody)
	payloadType, errType := field(metadata, metadataType)
	body, errValue := field(wrapped, anyValue)
	return payloadType, body, errors.Join(errMetadata, errBody, errType, errValue)
}

// field returns the content of a field with a length, nil if it is absent.
func field(b []byte, number protowire.Number) ([]byte, error) {
	for len(b) > 0 {
		n, kind, size := protowire.ConsumeTag(b)
		if size < 0 {
			return nil, protowire.ParseError(size)
		}
		b = b[size:]
		if n == number && kind == protowire.BytesType {
			value, size := protowire.ConsumeBytes(b)
			return value, protowire.ParseError(size)
		}
		if size = protowire.ConsumeFieldValue(n, kind, b); size < 0 {
			return nil, protowire.ParseError(size)
		}
		b = b[size:]
	}
	return nil, nil
}

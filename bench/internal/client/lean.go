package client

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/nacos-tck/nacos-tck/bench/internal/leangrpc"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// LeanGRPC is like GRPC, but needs little memory, and allows only one request at a time.
type LeanGRPC struct {
	conn         *leangrpc.Conn
	onPush       func(payloadType, body []byte)
	acknowledged atomic.Bool // the set-up
}

// DialLeanGRPC opens a connection and waits until the server has registered it. onPush gets the requests of the server.
func DialLeanGRPC(
	ctx context.Context, o wire.GRPCOptions, setup wire.ConnectionSetupRequest, timeout time.Duration, onPush func(payloadType, body []byte),
) (*LeanGRPC, error) {
	dialing, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := o.Dialer()(dialing, o.Address)
	if err != nil {
		return nil, describe(err)
	}

	scheme := "http"
	if o.TLS != nil {
		scheme = "https"
	}
	c := &LeanGRPC{onPush: onPush}
	c.conn = leangrpc.New(conn, leangrpc.Options{Scheme: scheme, Authority: o.Address, Timeout: timeout, Received: c.receive})

	if err := c.setUp(ctx, o, setup, timeout); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// setUp has the steps of session.Conn.SetUp and AwaitModules, which give the reasons.
func (c *LeanGRPC) setUp(ctx context.Context, o wire.GRPCOptions, setup wire.ConnectionSetupRequest, timeout time.Duration) error {
	const pause = 100 * time.Millisecond
	internal := wire.NewRequest(wire.ModuleInternal)
	if err := c.expect(ctx, o, wire.ServerCheckRequest{Request: internal}, "ServerCheckResponse"); err != nil {
		return err
	}

	message, err := EncodeGRPC(o, setup)
	if err != nil {
		return err
	}
	c.conn.OpenStream(grpcpb.BiRequestStream_RequestBiStream_FullMethodName, message)

	poll.Until(ctx, timeout, pause, func() bool {
		err = c.expect(ctx, o, wire.HealthCheckRequest{Request: internal}, "HealthCheckResponse")
		return err == nil || errors.Is(err, ErrLost)
	})
	if err == nil && !c.acknowledged.Load() {
		poll.Sleep(ctx, pause)
	}
	return err
}

func (c *LeanGRPC) expect(ctx context.Context, o wire.GRPCOptions, payload any, answerType string) error {
	message, err := EncodeGRPC(o, payload)
	if err != nil {
		return err
	}

	payloadType, body, err := c.Do(ctx, message)
	if err == nil && string(payloadType) != answerType {
		return fmt.Errorf("expected a %s, found %.50s %.200s", answerType, payloadType, body)
	}
	return err
}

// Do sends an encoded message and returns the type and the body of the answer.
func (c *LeanGRPC) Do(ctx context.Context, message []byte) (payloadType, body []byte, err error) {
	answer, err := c.conn.Call(ctx, grpcpb.Request_Request_FullMethodName, message)
	if err != nil {
		return nil, nil, err
	}
	return decodePayload(answer)
}

// Lost is closed when the connection has ended, or when the server asks the client to open another connection.
func (c *LeanGRPC) Lost() <-chan struct{} { return c.conn.Lost() }

// Close closes the connection.
func (c *LeanGRPC) Close() { c.conn.Close() }

// requestID is cheaper than decoding a whole list of instances.
var requestID = regexp.MustCompile(`"requestId"\s*:\s*("[^"]*"|\d+)`)

// receive returns the acknowledgement of a request of the server.
func (c *LeanGRPC) receive(message []byte) (reply []byte, err error) {
	payloadType, body, err := decodePayload(message)
	if err != nil {
		return nil, err
	}
	c.onPush(payloadType, body)

	if id := requestID.Find(body); id != nil {
		answerType := strings.TrimSuffix(string(payloadType), "Request") + "Response"
		answer := fmt.Appendf(nil, `{"resultCode":200,"errorCode":0,%s,"success":true}`, id)
		reply, err = proto.Marshal(wire.Raw(answerType, answer, "127.0.0.1", nil))
	}

	switch string(payloadType) {
	case "SetupAckRequest":
		c.acknowledged.Store(true)
	case "ConnectResetRequest":
		err = ErrLost
	}
	return reply, err
}

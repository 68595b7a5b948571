package wire

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// AckPolicy is how a GRPCConn responds to requests of the server on the stream.
type AckPolicy int

const (
	AckAll  AckPolicy = iota // answer each with success
	AckNone                  // answer none
	AckFail                  // answer each with a failure
)

// GRPCOptions configure a GRPCConn.
type GRPCOptions struct {
	// Address is host:port.
	Address string
	// Dial is TCP if nil.
	Dial Dialer
	// TLS is nil for plain text.
	TLS *tls.Config
	// ClientIP is the address in the metadata of every message.
	ClientIP string
	// Credentials authenticate every request. They are nil without authentication.
	Credentials Credentials
	Acks        AckPolicy
	// Received is called for every message from the server on the stream, and when the stream ends. Sent is called for every
	// message to the server, including acknowledgements. Both may be nil, and must not block.
	Received, Sent func(StreamMessage)
	// ConfigMetrics returns the values for the response to a ClientConfigMetricRequest. If it is nil, that response has none.
	ConfigMetrics func([]MetricsKey) map[string]any
}

// GRPCConn is one TCP connection to a gRPC port. When the connection is lost, it does not reconnect, and every call fails.
type GRPCConn struct {
	options GRPCOptions
	client  *grpc.ClientConn
	unary   grpcpb.RequestClient
	cancel  context.CancelFunc
	ctx     context.Context

	mu        sync.Mutex
	acks      AckPolicy
	transport *silenceable
	sending   sync.Mutex // a stream allows one sender at a time
	stream    grpc.BidiStreamingClient[grpcpb.Payload, grpcpb.Payload]
	reader    sync.WaitGroup
}

// errOneConnection is the error of a second dial.
var errOneConnection = errors.New("the connection is gone, and this client opens no second one")

// DialGRPC opens the TCP connection and sends only the HTTP/2 preface. The caller sets the connection up.
func DialGRPC(ctx context.Context, o GRPCOptions) (*GRPCConn, error) {
	if o.ClientIP == "" {
		o.ClientIP = "127.0.0.1"
	}
	c := &GRPCConn{options: o, acks: o.Acks}
	c.ctx, c.cancel = context.WithCancel(context.Background())
	client, err := grpc.NewClient("passthrough:///"+o.Address,
		grpc.WithTransportCredentials(insecure.NewCredentials()), // the dialer adds TLS
		grpc.WithContextDialer(c.dialOnce),
		grpc.WithIdleTimeout(0),
		grpc.WithDisableServiceConfig(),
		grpc.WithDisableRetry(),
		grpc.WithNoProxy(),
		grpc.WithInitialWindowSize(1<<20), // like Java clients; a fixed window also avoids a ping for each push
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(32<<20)),
	)
	if err != nil {
		return nil, fmt.Errorf("gRPC client for %s: %w", o.Address, err)
	}
	c.client = client
	c.unary = grpcpb.NewRequestClient(client)
	client.Connect()
	for state := client.GetState(); state != connectivity.Ready; state = client.GetState() {
		lost := state == connectivity.Idle && c.dialled() && client.GetState() == state // it was ready and is closed
		if state == connectivity.TransientFailure || lost || !client.WaitForStateChange(ctx, state) {
			c.Close()
			return nil, fmt.Errorf("gRPC connection to %s: expected an HTTP/2 server there, the connection is %s", o.Address, state)
		}
	}
	return c, nil
}

// dialled reports whether the one connection was opened.
func (c *GRPCConn) dialled() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.transport != nil
}

func (c *GRPCConn) dialOnce(ctx context.Context, address string) (net.Conn, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.transport != nil {
		return nil, errOneConnection
	}
	conn, err := c.options.Dialer()(ctx, address)
	if err != nil {
		return nil, err
	}
	c.transport = newSilenceable(conn)
	return c.transport, nil
}

// LocalAddr returns the address of the client. The server sees the same address, unless a proxy is between them.
func (c *GRPCConn) LocalAddr() net.Addr {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.transport.LocalAddr()
}

// ClientConn returns the gRPC client of the connection, for calls with encoded messages. Close closes it.
func (c *GRPCConn) ClientConn() *grpc.ClientConn { return c.client }

// Call sends any body with any type name and waits for the response. It repeats a call whose credentials had expired.
func (c *GRPCConn) Call(ctx context.Context, payloadType string, body []byte, headers map[string]string) GRPCExchange {
	x := c.call(ctx, payloadType, body, headers)
	if c.options.Credentials != nil && isForbidden(x) && renewed(c.options.Credentials, x.Sent) {
		x = c.call(ctx, payloadType, body, headers)
	}
	return x
}

func isForbidden(x GRPCExchange) bool {
	var answer struct{ ErrorCode int }
	return json.Unmarshal([]byte(x.Body), &answer) == nil && answer.ErrorCode == CodeForbidden
}

func (c *GRPCConn) call(ctx context.Context, payloadType string, body []byte, headers map[string]string) GRPCExchange {
	x := GRPCExchange{Type: payloadType, Headers: headers, RequestBody: string(body), Sent: time.Now()}
	signed := c.signed(payloadType, body, headers)
	answer, err := c.unary.Request(ctx, Raw(payloadType, body, c.options.ClientIP, signed))
	x.Received = time.Now()
	if err != nil {
		s := status.Convert(err)
		x.Code = s.Code().String()
		x.Err = hideToken(s.Message(), signed["accessToken"])
		return x
	}
	x.ResponseType = answer.GetMetadata().GetType()
	x.Body = hideToken(string(answer.GetBody().GetValue()), signed["accessToken"])
	x.Envelope = envelopeOf(answer)
	return x
}

// Request sends a payload of this package and waits for the response.
func (c *GRPCConn) Request(ctx context.Context, v any) GRPCExchange {
	body, err := Marshal(v)
	if err != nil {
		now := time.Now()
		return GRPCExchange{Type: TypeOf(v), Err: err.Error(), Sent: now, Received: now}
	}
	return c.Call(ctx, TypeOf(v), body, nil)
}

func (c *GRPCConn) signed(payloadType string, body []byte, headers map[string]string) map[string]string {
	if c.options.Credentials == nil {
		return headers
	}
	all := c.options.Credentials.SignGRPC(payloadType, body)
	maps.Copy(all, headers)
	return all
}

// OpenStream opens the bi-directional stream and reads it until it ends.
func (c *GRPCConn) OpenStream() error {
	stream, err := grpcpb.NewBiRequestStreamClient(c.client).RequestBiStream(c.ctx)
	if err != nil {
		return fmt.Errorf("open the stream: %w", err)
	}
	c.sending.Lock()
	c.stream = stream
	c.sending.Unlock()
	c.reader.Go(func() { c.read(stream) })
	return nil
}

func (c *GRPCConn) read(stream grpc.BidiStreamingClient[grpcpb.Payload, grpcpb.Payload]) {
	for {
		p, err := stream.Recv()
		m := StreamMessage{At: time.Now()}
		switch {
		case errors.Is(err, io.EOF):
			m.End = "completed"
		case err != nil:
			s := status.Convert(err)
			m.End = s.Code().String() + ": " + s.Message()
		default:
			m.Type = p.GetMetadata().GetType()
			m.Body = string(p.GetBody().GetValue())
			m.Envelope = envelopeOf(p)
		}
		if c.options.Received != nil {
			c.options.Received(m)
		}
		if err != nil {
			return
		}
		c.acknowledge(m)
	}
}

// acknowledge responds to requests of the server that have an id. SetupAckRequest has none.
func (c *GRPCConn) acknowledge(m StreamMessage) {
	c.mu.Lock()
	policy := c.acks
	c.mu.Unlock()
	var request struct {
		RequestID   *Text        `json:"requestId"`
		MetricsKeys []MetricsKey `json:"metricsKeys"`
	}
	if policy == AckNone || json.Unmarshal([]byte(m.Body), &request) != nil || request.RequestID == nil {
		return
	}
	answer := OK()
	answer.RequestID = request.RequestID
	answerType := strings.TrimSuffix(m.Type, "Request") + "Response"
	if policy == AckFail {
		answer = Response{ResultCode: CodeFail, ErrorCode: -500, Message: new(Text("the client failed on purpose")), RequestID: request.RequestID}
		answerType = "ErrorResponse"
	}

	var payload any = answer
	if answerType == "ClientConfigMetricResponse" && c.options.ConfigMetrics != nil {
		payload = ClientConfigMetricResponse{Response: answer, Metrics: c.options.ConfigMetrics(request.MetricsKeys)}
	}
	body, err := Marshal(payload)
	if err == nil {
		_ = c.SendRaw(answerType, body) // the reader reports a stream that has ended
	}
}

// SetAcks changes the responses to later requests of the server.
func (c *GRPCConn) SetAcks(policy AckPolicy) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acks = policy
}

// Send sends a payload of this package on the stream.
func (c *GRPCConn) Send(v any) error {
	body, err := Marshal(v)
	if err != nil {
		return fmt.Errorf("encode %s: %w", TypeOf(v), err)
	}
	return c.SendRaw(TypeOf(v), body)
}

// SendRaw sends any body with any type name on the stream.
func (c *GRPCConn) SendRaw(payloadType string, body []byte) error {
	c.sending.Lock()
	defer c.sending.Unlock()
	if c.stream == nil {
		return errors.New("send on the stream: it was never opened; call OpenStream first")
	}
	if c.options.Sent != nil {
		c.options.Sent(StreamMessage{Type: payloadType, Body: string(body), At: time.Now()})
	}
	switch err := c.stream.Send(Raw(payloadType, body, c.options.ClientIP, c.signed(payloadType, body, nil))); {
	case errors.Is(err, io.EOF): // the reader gets the status
		return fmt.Errorf("send %s on the stream, which the server has ended: %w", payloadType, err)
	case err != nil:
		return fmt.Errorf("send %s on the stream: %w", payloadType, err)
	}
	return nil
}

// EndStream closes the client's half of the stream. The connection stays open.
func (c *GRPCConn) EndStream() error {
	c.sending.Lock()
	defer c.sending.Unlock()
	return c.stream.CloseSend()
}

// FallSilent keeps the connection open but no longer sends or reads anything, like a client whose machine has lost power or whose
// process is paused.
func (c *GRPCConn) FallSilent() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.transport.fallSilent()
}

// Resume ends the silence. What the client wanted to send is then sent, and what the server has sent is read.
func (c *GRPCConn) Resume() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.transport.resume()
}

// Close closes the TCP connection at once.
func (c *GRPCConn) Close() {
	c.mu.Lock()
	if c.transport != nil {
		c.transport.Close()
	}
	c.mu.Unlock()
	c.cancel()
	c.client.Close()
	c.reader.Wait()
}

package replay

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// connection is a gRPC connection of a scenario.
type connection struct {
	*wire.GRPCConn
	proxy *proxy // nil when the scenario does not ask for one

	mu     sync.Mutex
	pushes []push
	ended  *ending
}

// push is a request that the server sent on the stream.
type push struct {
	message
	T float64 `json:"t"`
}

// message is a payload as it is recorded.
type message struct {
	Type     string            `json:"type"`
	Headers  map[string]string `json:"headers"`
	ClientIP string            `json:"clientIp"`
	Body     string            `json:"body"`
	TypeURL  string            `json:"typeUrl"`
}

func newMessage(payloadType, body string, e wire.Envelope) message {
	m := message{Type: payloadType, Headers: e.Headers, ClientIP: e.ClientIP, Body: strings.ToValidUTF8(body, "\uFFFD"), TypeURL: e.TypeURL}
	if m.Headers == nil {
		m.Headers = map[string]string{}
	}
	return m
}

// ending is how the stream ended: completed, or the name of a gRPC status.
type ending struct {
	T   float64 `json:"t"`
	How string  `json:"how"`
}

// received is called for what comes on the stream.
func (c *connection) received(r *runner, m wire.StreamMessage) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if m.End != "" {
		how, _, _ := strings.Cut(m.End, ":")
		c.ended = &ending{r.now(), how}
		return
	}
	p := push{newMessage(m.Type, m.Body, m.Envelope), r.now()}
	if p.ClientIP != "" {
		p.ClientIP = "<server>"
	}
	c.pushes = append(c.pushes, p)
}

func (c *connection) close() {
	if c.proxy != nil {
		c.proxy.thaw()
	}
	c.Close()
}

// conn returns the connection of a name.
func (r *runner) conn(name string) (*connection, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c, ok := r.conns[name]
	if !ok {
		return nil, fmt.Errorf("expected a connection %q, which an earlier step opens; there is none", name)
	}
	return c, nil
}

// connectStep opens a TCP connection, checks the server, opens the stream and sets the connection up.
type connectStep struct {
	StepHead `yaml:",inline"`
	Conn     string `yaml:"conn"`
	// Port is cluster for the port for servers.
	Port string `yaml:"port"`
	// Stream is false for a connection without a stream, on which nothing can be set up.
	Stream *bool `yaml:"stream"`
	// Setup changes the usual ConnectionSetupRequest, where null leaves a field out; none sends no such request.
	Setup any `yaml:"setup"`
	// Ack says how requests of the server are answered: true, false, or fail.
	Ack      any    `yaml:"ack"`
	ClientIP string `yaml:"clientIp"`
	// Settle is how many seconds to wait after the setup; nil stands for 1.
	Settle *float64 `yaml:"settle"`
	// Proxy makes the steps freeze, thaw and wire possible.
	Proxy bool `yaml:"proxy"`
}

type connectRecord struct {
	Step        string `json:"step"`
	Conn        string `json:"conn"`
	ServerCheck any    `json:"serverCheck"`
}

// usualSetup is what clients send after they opened the stream.
var usualSetup = object{
	{"clientVersion", "Nacos-Java-Client:v2.5.1"},
	{"tenant", ""},
	{"labels", object{{"source", "sdk"}, {"module", "naming"}}},
}

func (s *connectStep) run(r *runner, id string) error {
	c, err := s.open(r)
	if err != nil {
		return err
	}
	r.mu.Lock()
	r.conns[s.Conn] = c
	r.mu.Unlock()
	check := r.call(c, "ServerCheckRequest", "{}", nil)
	var answer struct {
		ConnectionID string `json:"connectionId"`
	}
	if m, ok := check.(message); ok && json.Unmarshal([]byte(m.Body), &answer) == nil {
		r.variables.set(s.Conn+".id", answer.ConnectionID)
	}
	if s.Stream == nil || *s.Stream {
		if err := c.OpenStream(); err != nil {
			return err
		}
	}
	if s.Setup != "none" {
		if err := s.setUp(r, c); err != nil {
			return err
		}
	}
	r.record(connectRecord{id, s.Conn, check})
	return nil
}

func (s *connectStep) open(r *runner) (*connection, error) {
	c := &connection{}
	acks, err := ackPolicy(s.Ack)
	if err != nil {
		return nil, err
	}
	o := wire.GRPCOptions{
		Address: r.target.GRPC, Dial: r.target.Network.Dial, ClientIP: s.ClientIP, Acks: acks,
		Received: func(m wire.StreamMessage) { c.received(r, m) },
	}
	if s.Port == "cluster" {
		o.Address = r.target.Cluster
	}
	if s.Proxy {
		c.proxy = &proxy{clock: r.now}
		o.Dial = c.proxy.dialer(o.Dial)
	}
	c.GRPCConn, err = wire.DialGRPC(r.ctx, o)
	return c, err
}

func (s *connectStep) setUp(r *runner, c *connection) error {
	setup := usualSetup
	changes, _ := ordered(s.Setup).(object)
	for _, m := range changes {
		setup = setup.with(m.key, m.value)
	}
	sent := make(object, 0, len(setup))
	for _, m := range r.variables.object(setup) {
		if m.value != nil {
			sent = append(sent, m)
		}
	}
	if err := c.SendRaw("ConnectionSetupRequest", []byte(jsonText(sent))); err != nil {
		return err
	}
	if s.Settle != nil {
		return r.sleep(*s.Settle)
	}
	return r.sleep(1)
}

func ackPolicy(v any) (wire.AckPolicy, error) {
	switch v {
	case nil, true:
		return wire.AckAll, nil
	case false:
		return wire.AckNone, nil
	case "fail":
		return wire.AckFail, nil
	}
	return 0, fmt.Errorf("acknowledgements: expected true, false or fail, found %v", v)
}

// callStep sends a unary request.
type callStep struct {
	StepHead `yaml:",inline"`
	GRPC     string  `yaml:"grpc"`
	Conn     string  `yaml:"conn"`
	Headers  object  `yaml:"headers"`
	Body     any     `yaml:"body"`
	RawBody  *string `yaml:"rawBody"`
}

type callRecord struct {
	Step     string  `json:"step"`
	GRPC     string  `json:"grpc"`
	Conn     string  `json:"conn"`
	Headers  object  `json:"reqHeaders,omitempty"`
	Body     any     `json:"body"`
	Response any     `json:"response"`
	T        float64 `json:"t"`
	Took     float64 `json:"took"`
}

// failedCall is a call that ended with a gRPC status instead of a payload.
type failedCall struct {
	Code    string `json:"rpcError"`
	Details string `json:"details"`
}

func (s *callStep) run(r *runner, id string) error {
	c, err := r.conn(s.Conn)
	if err != nil {
		return err
	}
	sent, text := r.payload(s.Body, s.RawBody)
	headers := r.variables.object(s.Headers)
	began := r.clock()
	answer := r.call(c, s.GRPC, text, headers)
	r.record(callRecord{id, s.GRPC, s.Conn, headers, shorten(sent), answer, round(began, 3), round(r.clock()-began, 4)})
	return nil
}

// payload returns a body as it is recorded and as it is sent. A step without one sends an empty object.
func (r *runner) payload(body any, raw *string) (recorded any, text string) {
	if raw != nil {
		text = r.variables.text(*raw)
		return text, text
	}
	if body == nil {
		body = object{}
	}
	recorded = r.variables.in(ordered(body))
	return recorded, jsonText(recorded)
}

// callTimeout bounds unary calls.
const callTimeout = 10 * time.Second

// call returns the message that came back, or a failedCall.
func (r *runner) call(c *connection, payloadType, body string, headers object) any {
	ctx, cancel := context.WithTimeout(r.ctx, callTimeout)
	defer cancel()
	texts := map[string]string{}
	for _, h := range headers {
		texts[h.key] = fmt.Sprint(h.value)
	}
	x := c.Call(ctx, payloadType, []byte(body), texts)
	if x.Code != "" {
		return failedCall{x.Code, excerpt(x.Err)}
	}
	return newMessage(x.ResponseType, x.Body, x.Envelope)
}

package official

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// Values are pairs of a name in braces and the text that replaces it in requests. The texts are not escaped.
type Values []string

// ForInstance returns the values of requests about an instance or its service.
func ForInstance(i api.Instance) Values {
	return Values{"{service}", i.Service.Name, "{group}", i.Service.Group, "{ip}", i.IP, "{port}", strconv.Itoa(i.Port)}
}

// ForConfig returns the values of requests about a configuration with a content.
func ForConfig(c api.Config, content string) Values {
	return Values{"{dataId}", c.DataID, "{group}", c.Group, "{content}", content, "{md5}", api.MD5(content)}
}

// Fill returns the request with the values.
func (v Values) Fill(request string) string { return strings.NewReplacer(v...).Replace(request) }

// OverHTTP returns a request that is written as in Requests.
func OverHTTP(request string, headers map[string]string) api.Request {
	method, rest, _ := strings.Cut(request, " ")
	target, body, _ := strings.Cut(rest, " ")
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: method, Path: target, Body: body, Header: headers}, Feature: api.V1.Client}
}

// Process is one module of a client in a running application. Its name is the prefix of the events that it records.
type Process struct {
	// Connection is nil over HTTP.
	Connection *client.Connection

	client  Client
	module  Module
	session *client.Session
	name    string
}

// Start connects as the client does. It returns nil if the server does not let it; see ConnectionFault.
func (c Client) Start(s *client.Session, name string, m Module) *Process {
	p := &Process{client: c, module: m, session: s.WithoutDefaults(), name: name}
	if c.API != api.GRPC {
		return p
	}

	p.Connection = s.Dial(name)
	if !p.connect() {
		return nil
	}
	return p
}

// The steps of the handshake, and the times that the Java client waits in it.
const (
	serverCheckStep = "server-check"
	ackStep         = "setup-ack"

	ackTime   = 5 * time.Second
	setUpTime = 100 * time.Millisecond
)

func (p *Process) connect() (isConnected bool) {
	c := p.client
	if c.checksLast {
		p.setUp()
	}

	check := p.call(serverCheckStep, c.ServerCheck, nil)
	if c.IsRejected(check, ServerChecked) {
		return false
	}

	if !c.checksLast {
		p.setUp()
	}
	return !c.needsAck(check) || p.Connection.Await(setupAck, ackTime)
}

// setUp returns when the server knows the connection. Clients repeat the requests that it refuses until then.
func (p *Process) setUp() {
	const unregistered = 301

	p.Connection.OpenStream()
	p.Connection.SendRaw("ConnectionSetupRequest", p.module.SetUp)

	p.session.WatchEvery(setUpTime, client.RequestTimeout, func() bool {
		return api.GRPC.Result(p.CheckHealth("set-up")).Code != unregistered
	})
	p.session.Sleep(setUpTime)
}

func (c Client) needsAck(check api.Answer) bool {
	return c.awaitsAck && check.JSON()["supportAbilityNegotiation"] == true
}

// IsRejected reports whether an answer has come that the client does not accept. A scenario goes on after a missing answer, because
// its rehearsal gets none.
func (c Client) IsRejected(a api.Answer, payloadType string) bool {
	return !a.IsMissing() && c.Accept(a, payloadType) != nil
}

// ConnectionFault returns why the process with the name could not connect, or nil.
func (c Client) ConnectionFault(h engine.History, name string) *match.Fault {
	e, hasConnected := h.Named(name + "." + serverCheckStep).First()
	if !hasConnected {
		return nil
	}

	check := match.Read(e).Answer
	if fault := c.Accept(check, ServerChecked); fault != nil {
		return fault.At(e)
	}

	ack, hasAck := h.Named(name + "." + ackStep).First()
	switch {
	case !c.needsAck(check):
		return nil
	case !hasAck:
		return &match.Fault{Step: e, Kind: reports.MissingMessage, Text: "The server announces its abilities, but sends no `SetupAckRequest`"}
	}
	return c.sdk.judge(match.Read(ack).Answer, tolerated.SetupAck).At(ack)
}

const setupAck = "SetupAckRequest"

// requestsOfNacos are the messages that Nacos may send to any client. The empty type is the end of the stream.
var requestsOfNacos = []string{
	"", push, "ConfigChangeNotifyRequest", "ClientDetectionRequest", "ConnectResetRequest", "ClientConfigMetricRequest",
}

// StreamFault returns why the process with the name reads no pushes and no notifications, or nil.
func (c Client) StreamFault(h engine.History, name string) *match.Fault {
	if c.API != api.GRPC {
		return nil
	}

	for _, e := range h.Kind(reports.KindPush).Events() {
		if !strings.HasPrefix(e.Name, name+".") {
			continue
		}
		if fault := c.acceptOnStream(match.Read(e).Type); fault != nil {
			return fault.At(e)
		}
	}
	return nil
}

func (c Client) acceptOnStream(payloadType string) *match.Fault {
	switch {
	case slices.Contains(requestsOfNacos, payloadType):
		return nil
	case payloadType != setupAck:
		return c.sdk.judgeUnasked(tolerated.UnknownType)
	case c.awaitsAck:
		return nil
	case c.stopsAtAck:
		return unasked(setupAck)
	}
	return c.sdk.judgeUnasked(setupAck)
}

// Send sends one of the client's requests, and records it.
func (p *Process) Send(step, request string, v Values) api.Answer {
	if p.Connection != nil {
		return p.call(step, v.Fill(request), p.module.Headers)
	}
	return p.session.Send(p.name+"."+step, OverHTTP(v.Fill(request), p.module.Headers))
}

// CheckHealth sends a health check over gRPC.
func (p *Process) CheckHealth(step string) api.Answer { return p.call(step, p.client.HealthCheck, nil) }

func (p *Process) call(step, request string, headers map[string]string) api.Answer {
	payloadType, body, _ := strings.Cut(request, " ")
	return p.Connection.CallWithHeaders(step, payloadType, body, headers)
}

// PollHeaders returns the headers of Listen over HTTP.
func (c Client) PollHeaders() map[string]string {
	return merged(c.Config.Headers, map[string]string{"Long-Pulling-Timeout": "30000"})
}

// StartPoll sends Listen over HTTP, and returns at once.
func (p *Process) StartPoll(step string, v Values) *client.LongPoll {
	return p.session.StartPoll(p.name, step, OverHTTP(v.Fill(p.client.Listen), p.client.PollHeaders()))
}

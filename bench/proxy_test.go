package bench_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// proxy is a reference server in memory behind a proxy for HTTP and gRPC, which changes how it answers. It works in virtual and in
// real time.
type proxy struct {
	backend *embedded.Source
	fault   func(*call)
	// usual is called for each request of the load, spend for the CPU time and the memory that a fault needs.
	usual func()
	spend func(cpu time.Duration, memory int)
	front *http.Server

	mu         sync.Mutex
	began      time.Time // the call of begin, or the first heartbeat over HTTP, which only the load sends
	counts     map[string]int
	cache      map[string]cached
	transports []*http.Transport
}

type cached struct {
	answer *httptest.ResponseRecorder
	at     time.Time
}

// call is a request during the load. Unless a fault answers it, the server does.
type call struct {
	*proxy
	// operation is the kind and the API: "query/http". number counts the calls of that operation from 1.
	operation string
	number    int
	// at is the time since the load began.
	at time.Duration

	key     string // equal for reads of the same data
	forward func() *httptest.ResponseRecorder
	answer  *httptest.ResponseRecorder
}

type transportKey struct{}

func newProxy(fault func(*call), usual func(), spend func(time.Duration, int)) (*proxy, error) {
	backend, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithRequestLogSize(0)}})
	p := &proxy{backend: backend, fault: fault, usual: usual, spend: spend, counts: map[string]int{}, cache: map[string]cached{}}
	p.front = &http.Server{Handler: p, Protocols: &http.Protocols{}, ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
		return context.WithValue(ctx, transportKey{}, sync.OnceValue(p.newTransport))
	}}
	p.front.Protocols.SetHTTP1(true)
	p.front.Protocols.SetUnencryptedHTTP2(true)
	return p, err
}

// newTransport returns the transport for one connection of a client, because gRPC requests belong to the stream on their connection.
func (p *proxy) newTransport() *http.Transport {
	dial := func(ctx context.Context, _, address string) (net.Conn, error) {
		conn, err := p.backend.Target().Dial(ctx, address)
		if err != nil || address == p.backend.Target().HTTP {
			return conn, err
		}
		// In memory, a write waits for its reader. Both ends of HTTP/2 begin with a write.
		near, far := net.Pipe()
		for _, ends := range [][2]net.Conn{{conn, far}, {far, conn}} {
			go func() {
				io.CopyBuffer(ends[0], ends[1], smallBuffers{}.Get())
				ends[0].Close()
			}()
		}
		return near, nil
	}
	t := &http.Transport{DialContext: dial, DisableCompression: true, MaxConnsPerHost: 1}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.transports = append(p.transports, t)
	return t
}

func (p *proxy) close() {
	p.front.Close()
	p.backend.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, t := range p.transports {
		t.CloseIdleConnections()
	}
}

// upstream returns the handler that passes a request to the server.
func (p *proxy) upstream(r *http.Request) http.Handler {
	transport, host := r.Context().Value(transportKey{}).(func() *http.Transport)(), p.backend.Target().HTTP
	if r.ProtoMajor == 2 {
		host = p.backend.Target().GRPC
		if transport.Protocols == nil { // the first request of a connection has no others beside it
			transport.Protocols = &http.Protocols{}
			transport.Protocols.SetUnencryptedHTTP2(true)
		}
	}
	return &httputil.ReverseProxy{
		Transport: transport, FlushInterval: -1, BufferPool: smallBuffers{}, ErrorLog: discard,
		Rewrite: func(r *httputil.ProxyRequest) { r.Out.URL.Scheme, r.Out.URL.Host = "http", host },
	}
}

var discard = log.New(io.Discard, "", 0)

type smallBuffers struct{}

func (smallBuffers) Get() []byte { return make([]byte, 2048) }
func (smallBuffers) Put([]byte)  {}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == grpcpb.BiRequestStream_RequestBiStream_FullMethodName {
		p.upstream(r).ServeHTTP(w, r)
		return
	}
	body, _ := io.ReadAll(r.Body)
	c := &call{proxy: p, operation: operationOf(r, body), key: r.URL.String() + string(body)}
	c.forward = func() *httptest.ResponseRecorder {
		answer := httptest.NewRecorder()
		r.Body = io.NopCloser(bytes.NewReader(body))
		p.upstream(r).ServeHTTP(answer, r)
		return answer
	}
	if p.isOfLoad(c) {
		p.usual()
		p.fault(c)
	}
	if c.answer == nil {
		c.answer = c.forward()
	}
	maps.Copy(w.Header(), c.answer.Header())
	if r.ProtoMajor == 2 {
		w.Header()["Content-Length"] = nil
		w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
	}
	w.WriteHeader(c.answer.Code)
	w.Write(c.answer.Body.Bytes())
}

// begin starts the fault, and returns the time.
func (p *proxy) begin() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.began = time.Now()
	return p.began
}

func (p *proxy) isOfLoad(c *call) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.began.IsZero() && c.operation == "beat/http" {
		p.began = time.Now()
	}
	p.counts[c.operation]++
	c.number, c.at = p.counts[c.operation], time.Since(p.began)
	return !p.began.IsZero()
}

// operationOf names a request as scenarios do.
func operationOf(r *http.Request, body []byte) string {
	text := r.Method + " " + r.URL.Path + " " + string(body)
	for _, o := range [][2]string{
		{"/instance/beat ", "beat/http"}, {"/instance/list ", "query/http"},
		{"POST /nacos/v1/ns/instance ", "register/http"}, {"DELETE /nacos/v1/ns/instance ", "deregister/http"},
		{"POST /nacos/v1/cs/configs ", "publish-config/http"}, {"GET /nacos/v1/cs/configs ", "get-config/http"},
		{"ServiceQueryRequest", "query/grpc"}, {wire.VerbDeregister, "deregister/grpc"}, {wire.VerbRegister, "register/grpc"},
		{"ConfigPublishRequest", "publish-config/grpc"}, {"ConfigQueryRequest", "get-config/grpc"},
		{"BatchInstanceRequest", "register-batch/grpc"}, {"SubscribeServiceRequest", "subscribe/grpc"}, {"/configs/listener ", "listen/http"},
		{"HealthCheckRequest", "beat/grpc"}, {"ServerCheckRequest", "check/grpc"},
	} {
		if strings.Contains(text, o[0]) {
			return o[1]
		}
	}
	return "other"
}

// reply answers without the server, with a body over HTTP and a result code over gRPC.
func (c *call) reply(status int, text string, resultCode string) {
	c.answer = httptest.NewRecorder()
	if strings.HasSuffix(c.operation, "/http") {
		c.answer.WriteHeader(status)
		c.answer.WriteString(text)
		return
	}
	message, _ := proto.Marshal(wire.Raw("Response", []byte(`{"resultCode":`+resultCode+`}`), "", nil))
	c.answer.Header().Set("Content-Type", "application/grpc")
	c.answer.Write(append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...))
}

// fromCache answers as the server did, unless that is too long ago.
func (c *call) fromCache(life time.Duration) {
	c.mu.Lock()
	entry := c.cache[c.key]
	c.mu.Unlock()
	if entry.answer == nil || time.Since(entry.at) >= life {
		entry = cached{at: time.Now(), answer: c.forward()}
		c.mu.Lock()
		c.cache[c.key] = entry
		c.mu.Unlock()
	}
	c.answer = entry.answer
}

// source returns the proxy as a server that the tool has started.
func (p *proxy) source(dial func(context.Context, string) (net.Conn, error), address string) fixtures.Source {
	target := *p.backend.Target()
	target.HTTP = address
	target.GRPC = address
	target.Dial = dial
	target.Undo = nil
	return disposable{fixtures.NewRemote(&target)}
}

// serveInMemory serves until the test ends.
func (p *proxy) serveInMemory(t *testing.T) fixtures.Source {
	t.Helper()
	t.Cleanup(p.close)

	network := &memnet.Network{}
	listener, err := network.Listen(netip.MustParseAddrPort("127.0.0.1:8848"))
	if err != nil {
		t.Fatal(err)
	}
	go p.front.Serve(listener)

	return p.source(network.Dial, listener.Addr().String())
}

type disposable struct{ *fixtures.Remote }

func (disposable) IsDisposable() bool { return true }

package operation

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// httpPool has the HTTP connections of one client. Like a JVM, it keeps a connection to each node that it has used.
type httpPool struct {
	fleet *Fleet
	// state is set for a client that stays at its node until a request fails. Other clients draw a node for each request.
	state *clientState
	// home is the first node of a client that stays.
	home int

	random rand.PCG
	byNode []*client.HTTP
}

func (a *application) newPool(state *clientState, home int) *httpPool {
	p := &httpPool{fleet: a.fleet, state: state, home: home, byNode: make([]*client.HTTP, len(a.fleet.dialers))}
	p.random.Seed(uint64(a.number), 0)
	return p
}

// exchange tries each node once, without a pause. So does Java, even after a long poll was cut off: the JVM repeats the request, and the
// client sees only a refused connection. The body is valid until the next request.
func (p *httpPool) exchange(ctx context.Context, r request) (body []byte, err error) {
	message, err := r.get(r.number)
	if err != nil {
		return nil, err
	}

	first := int(p.random.Uint64() % uint64(len(p.byNode)))
	if p.state != nil {
		first = p.home + int(p.state.moves.Load())
	}

	for attempt := range p.byNode {
		body, err = p.send(ctx, (first+attempt)%len(p.byNode), message)
		if err == nil || ctx.Err() != nil {
			break
		}
		if p.state != nil {
			p.close()
			p.state.moves.Add(1)
		}
	}
	return body, err
}

func (p *httpPool) send(ctx context.Context, node int, message []byte) ([]byte, error) {
	if p.byNode[node] == nil {
		o := p.fleet.session.node(node).HTTPOptions()
		o.Dial = p.fleet.dialers[node]
		p.byNode[node] = client.NewHTTP(o, javaclient.NamingTimeout)
		p.byNode[node].SetBufferSize(4 << 10)
	}

	status, body, err := p.byNode[node].Do(ctx, message)
	if err == nil {
		body, err = decompressed(body)
	}
	if err == nil && status != http.StatusOK {
		err = &refusal{refused(api.V1, api.Answer{Status: status, Body: string(body)})}
	}
	return body, err
}

// refusal is an error that quotes the answer of a server.
type refusal struct{ error }

func (r *refusal) Unwrap() error { return r.error }

// decompressed undoes the compression that the header Accept-Encoding allows a server or a gateway.
func decompressed(body []byte) ([]byte, error) {
	const gzipMagic, longest = "\x1f\x8b", 64 << 20
	if !bytes.HasPrefix(body, []byte(gzipMagic)) {
		return body, nil
	}

	reader, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(reader, longest))
}

// call is exchange for a request that must be answered in time.
func (p *httpPool) call(ctx context.Context, what string, r request) (body []byte, err error) {
	err = p.fleet.call(ctx, what, func() (err error) {
		body, err = p.exchange(ctx, r)
		return err
	})
	return body, err
}

func (p *httpPool) close() {
	for _, c := range p.byNode {
		if c != nil {
			c.Close()
		}
	}
}

// The headers of the Java client 1.4.8, which a server must read for each request. Servers push only to an agent that they know.
var (
	namingHeaders = map[string]string{
		"User-Agent": "Nacos-Java-Client:v1.4.8", "Client-Version": "1.4.8", "Request-Module": "Naming", "RequestId": requestID,
		"Accept": acceptedTypes, "Accept-Encoding": "gzip,deflate,sdch", "Accept-Charset": "UTF-8", "Connection": "Keep-Alive",
		"Content-Type": "application/x-www-form-urlencoded;charset=UTF-8",
	}
	configHeaders = map[string]string{
		"User-Agent": "Java/17", "Client-Version": "1.4.8", "Client-AppName": "unknown", "RequestId": requestID, "exConfigInfo": "true",
		"Client-RequestTS": "1700000000000", "Client-RequestToken": "00000000000000000000000000000000",
		"Accept": acceptedTypes, "Accept-Charset": "UTF-8", "Connection": "keep-alive",
	}
)

const (
	requestID     = "00000000-0000-4000-8000-000000000000"
	acceptedTypes = "text/html, image/gif, image/jpeg, */*; q=0.2"
)

// request1x returns a request of a client of 1.x, which is built and encoded at its first use.
func (f *Fleet) request1x(headers map[string]string, build func() api.Request) request {
	return f.session.lazyRequest(func() ([]byte, error) {
		r := build()
		all := maps.Clone(headers)
		maps.Copy(all, r.Header)
		r.Header = all
		return f.session.encodeHTTP(r)
	})
}

package watch_test

import (
	"cmp"
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// reply is the answer of a node. A status of 0 closes the connection.
type reply struct {
	status int
	body   string
	header http.Header
}

// behindGateway lets all HTTP requests of the run pass through a function, which can change their answers.
func (s *site) behindGateway(change func(*http.Request, *reply)) {
	var network memnet.Network
	var nodes []*fixtures.Target
	for _, direct := range s.nodes {
		listener, err := network.Listen(netip.MustParseAddrPort(direct.HTTP))
		if !s.check(err) {
			return
		}

		server := &http.Server{Handler: proxyTo(direct, change), ErrorLog: log.New(io.Discard, "", 0)}
		s.clients.Go(func() { _ = server.Serve(listener) }) // it ends with Close
		s.clients.Go(func() {
			<-s.ctx.Done()
			server.Close()
		})

		node := *direct
		node.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			if address == direct.HTTP {
				return network.Dial(ctx, address)
			}
			return direct.Dial(ctx, address)
		}
		nodes = append(nodes, &node)
	}
	s.nodes = nodes
}

func proxyTo(node *fixtures.Target, change func(*http.Request, *reply)) http.Handler {
	return &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme = "http"
			r.Out.URL.Host = node.HTTP
			r.Out.Header.Del("Accept-Encoding")
			r.Out.Header["X-Forwarded-For"] = r.In.Header["X-Forwarded-For"]
		},
		Transport: &http.Transport{
			DisableKeepAlives: true, DisableCompression: true,
			DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return node.Dial(ctx, address) },
		},
		ModifyResponse: func(response *http.Response) error {
			body, err := io.ReadAll(response.Body)
			answer := reply{status: response.StatusCode, body: string(body), header: response.Header}
			change(response.Request, &answer)
			if answer.status == 0 || err != nil {
				return cmp.Or(err, io.EOF)
			}

			response.StatusCode = answer.status
			response.Body = io.NopCloser(strings.NewReader(answer.body))
			response.ContentLength = int64(len(answer.body))
			response.Header.Set("Content-Length", strconv.Itoa(len(answer.body)))
			return nil
		},
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
}

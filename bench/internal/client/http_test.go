package client_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

func start(t *testing.T, h http.HandlerFunc) wire.HTTPOptions {
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return wire.HTTPOptions{Address: s.Listener.Addr().String(), ContextPath: "/nacos", Credentials: wire.Token("secret")}
}

func encode(t *testing.T, o wire.HTTPOptions, r wire.HTTPRequest) []byte {
	t.Helper()
	b, err := client.EncodeHTTP(o, r)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestRequestsArriveAsEncoded(t *testing.T) {
	o := start(t, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "%s %s a=%s %s", r.Method, r.URL.Path, r.FormValue("a"), r.Header.Get("Authorization"))
	})
	c := client.NewHTTP(o, time.Minute)
	defer c.Close()
	values := url.Values{"a": {"1 &"}}
	for _, r := range []wire.HTTPRequest{{Method: "PUT", Path: "/x", Query: values}, {Method: "PUT", Path: "/x", Form: values}} {
		status, body, err := c.Do(t.Context(), encode(t, o, r))
		if want := "PUT /nacos/x a=1 & Bearer secret"; err != nil || status != 200 || string(body) != want {
			t.Errorf("expected %q, found %d %q %v", want, status, body, err)
		}
	}
}

// TestBodies: responses of every framing are read whole, and the connection can be used again or is opened again.
func TestBodies(t *testing.T) {
	long := strings.Repeat("0123456789", 5000)
	var connections sync.Map
	o := start(t, func(w http.ResponseWriter, r *http.Request) {
		connections.Store(r.Context().Value(http.LocalAddrContextKey), true) // a pointer: ports can be used again
		switch r.URL.Path {
		case "/nacos/chunked":
			io.WriteString(w, long[:20000])
			w.(http.Flusher).Flush()
			io.WriteString(w, long[20000:])
		case "/nacos/close":
			w.Header().Set("Connection", "close")
			io.WriteString(w, long)
		case "/nacos/length":
			w.Header().Set("Content-Length", fmt.Sprint(len(long)))
			io.WriteString(w, long)
		case "/nacos/until-end":
			conn, _, _ := w.(http.Hijacker).Hijack()
			io.WriteString(conn, "HTTP/1.0 200 OK\r\n\r\n"+long)
			conn.Close()
		}
	})
	c := client.NewHTTP(o, time.Minute)
	defer c.Close()
	for range 2 {
		for _, kind := range []string{"chunked", "length", "close", "until-end"} {
			ctx, cancel := context.WithCancel(t.Context())
			status, body, err := c.Do(ctx, encode(t, o, wire.HTTPRequest{Method: "GET", Path: "/" + kind}))
			cancel() // as at the end of a turn, which must leave the connection open
			if err != nil || status != 200 || string(body) != long {
				t.Errorf("%s: found %d, %d bytes, %v", kind, status, len(body), err)
			}
		}
	}
	opened := 0
	connections.Range(func(any, any) bool { opened++; return true })
	if opened != 4 {
		t.Errorf("expected 4 connections, found %d", opened)
	}
}

// TestClosedWhileIdle: a server may close an idle connection at any time, which is not an error.
func TestClosedWhileIdle(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			conn.Read(make([]byte, 1<<10))
			io.WriteString(conn, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok")
			conn.Close()
		}
	}()
	o := wire.HTTPOptions{Address: l.Addr().String()}
	c := client.NewHTTP(o, time.Minute)
	defer c.Close()
	request := encode(t, o, wire.HTTPRequest{Method: "GET", Path: "/"})
	for range 5 {
		if status, body, err := c.Do(t.Context(), request); err != nil || status != 200 || string(body) != "ok" {
			t.Fatalf("found %d %q %v", status, body, err)
		}
	}
}

// TestUnanswered: a connection that is closed in reply to a request counts, and one that was idle for too long does not.
func TestUnanswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network, address := &memnet.Network{}, netip.MustParseAddrPort("127.0.0.1:80")
		listener, err := network.Listen(address)
		if err != nil {
			t.Fatal(err)
		}
		var hangUp atomic.Bool
		server := &http.Server{IdleTimeout: 2 * time.Second, Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
			if hangUp.Swap(false) {
				panic(http.ErrAbortHandler)
			}
		})}
		defer server.Close()
		go server.Serve(listener)
		o := wire.HTTPOptions{Address: address.String(), Dial: network.Dial}
		c, request := client.NewHTTP(o, time.Minute), encode(t, o, wire.HTTPRequest{Method: "GET", Path: "/"})
		defer c.Close()
		for i, idle := range []time.Duration{0, time.Second, 3 * time.Second, 3 * time.Second, time.Second} {
			time.Sleep(idle)
			hangUp.Store(i == 4)
			if _, _, err := c.Do(t.Context(), request); err != nil || c.Unanswered() != int64(i/4) {
				t.Errorf("request %d: found %d unanswered, %v", i, c.Unanswered(), err)
			}
		}
	})
}

func TestErrors(t *testing.T) {
	for name, c := range map[string]struct{ answer, want string }{
		"no answer":     {"", "the server closed the connection without an answer"},
		"no HTTP":       {"SSH-2.0-OpenSSH\r\n", `expected an HTTP response, found "SSH-2.0-OpenSSH"`},
		"half a body":   {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab", "the server closed the connection within an answer"},
		"half a header": {"HTTP/1.1 200 OK\r\nContent-", "the server closed the connection within an answer"},
		"huge body":     {"HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n", "expected an answer of at most 64 MiB"},
		"no status":     {"HTTP/1.1 abc OK\r\n\r\n", `expected an HTTP status`},
	} {
		t.Run(name, func(t *testing.T) {
			o := start(t, func(w http.ResponseWriter, _ *http.Request) {
				conn, _, _ := w.(http.Hijacker).Hijack()
				io.WriteString(conn, c.answer)
				conn.Close()
			})
			h := client.NewHTTP(o, time.Minute)
			defer h.Close()
			_, _, err := h.Do(t.Context(), encode(t, o, wire.HTTPRequest{Method: "GET", Path: "/"}))
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("expected %q, found %v", c.want, err)
			}
		})
	}
}

// TestHangingServer: neither the timeout nor the end of the run waits for the server.
func TestHangingServer(t *testing.T) {
	release := make(chan struct{})
	o := start(t, func(http.ResponseWriter, *http.Request) { <-release })
	defer close(release)
	request := encode(t, o, wire.HTTPRequest{Method: "GET", Path: "/"})
	impatient := client.NewHTTP(o, time.Millisecond)
	defer impatient.Close()
	if _, _, err := impatient.Do(t.Context(), request); err == nil || err.Error() != client.ErrTimeout.Error() {
		t.Errorf("expected %v, found %v", client.ErrTimeout, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(10*time.Millisecond, cancel)
	patient := client.NewHTTP(o, time.Hour)
	defer patient.Close()
	if _, _, err := patient.Do(ctx, request); err == nil {
		t.Error("expected an error after the end of the run")
	}
}

func TestATokenThatAGatewayQuotesIsMasked(t *testing.T) {
	const token = "an-opaque-token"
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		quoted := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		w.Header().Set("Www-Authenticate", quoted)
		http.Error(w, "refused: "+quoted, http.StatusUnauthorized)
	}))
	defer gateway.Close()
	options := wire.HTTPOptions{Address: gateway.Listener.Addr().String(), Credentials: wire.Token(token)}
	request := wire.HTTPRequest{Method: http.MethodGet, Path: "/a"}

	encoded, _ := client.EncodeHTTP(options, request)
	ofLoad := client.NewHTTP(options, time.Minute)
	defer ofLoad.Close()
	_, body, _ := ofLoad.Do(t.Context(), encoded)

	ofAllCommands := options.Send(t.Context(), request, time.Minute)
	cut := client.Quote("refused: " + strings.Repeat(" ", 170) + "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyJ9.c2ln")
	for _, text := range []string{string(body), fmt.Sprint(ofAllCommands), cut} {
		if !strings.Contains(text, "***") || strings.Contains(text, token) || strings.Contains(text, "eyJ") {
			t.Errorf("expected a masked token, found %s", text)
		}
	}
}

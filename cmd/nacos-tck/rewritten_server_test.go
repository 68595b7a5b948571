package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/freeport"
)

// rewriter changes the answer of a reference server.
type rewriter func(r *http.Request, status int, body string) (int, string)

// rewrittenServer returns the address of a reference server behind a proxy. Only HTTP is rewritten.
func rewrittenServer(t *testing.T, rewrite rewriter, options ...refserver.Option) string {
	server := refserver.RunT(t, options...)
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	forward.ErrorHandler = func(http.ResponseWriter, *http.Request, error) {} // a client may leave before the answer
	forward.ModifyResponse = func(r *http.Response) error {
		original, err := io.ReadAll(r.Body)
		status, body := rewrite(r.Request, r.StatusCode, string(original))

		r.StatusCode = status
		r.Body = io.NopCloser(strings.NewReader(body))
		r.Header.Set("Content-Length", strconv.Itoa(len(body)))
		return err
	}

	web, grpc := listenLikeNacos(t)
	proxy := &http.Server{Handler: forward}
	t.Cleanup(func() { proxy.Close() })
	go proxy.Serve(web)
	go forwardConnections(grpc, server.GRPCAddr())

	return web.Addr().String()
}

// listenLikeNacos opens a main port and its gRPC port.
func listenLikeNacos(t *testing.T) (web, grpc net.Listener) {
	reservation, err := freeport.Reserve(func(port int) (err error) {
		if web, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err != nil {
			return err
		}
		if grpc, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", port+1000)); err != nil {
			web.Close()
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		web.Close()
		grpc.Close()
		reservation.Release()
	})
	return web, grpc
}

func forwardConnections(from net.Listener, to string) {
	copyAndClose := func(to, from net.Conn) {
		io.Copy(to, from)
		to.Close()
	}

	for {
		client, err := from.Accept()
		if err != nil {
			return
		}

		server, err := net.Dial("tcp", to)
		if err != nil {
			client.Close()
			continue
		}
		go copyAndClose(server, client)
		go copyAndClose(client, server)
	}
}

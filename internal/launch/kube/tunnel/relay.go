package tunnel

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"

	socks "golang.org/x/net/proxy"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// relay is a port on the loopback address that leads to the API server through the user's proxy. "kubectl proxy" needs it, because it
// ignores that proxy for WebSockets (kubernetes/kubernetes#120318). TLS and the login stay between kubectl and the API server.
type relay struct {
	net.Listener
	route       kubectl.Route
	interrupted func(error) error
}

func startRelay(route kubectl.Route, interrupted func(error) error) (*relay, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}

	r := &relay{Listener: listener, route: route, interrupted: interrupted}
	go r.serve()
	return r, nil
}

// flags direct kubectl to the relay.
func (r *relay) flags() []string {
	server := *r.route.Server
	server.Host = r.Addr().String()
	return []string{"--server=" + server.String(), "--tls-server-name=" + r.route.ServerName}
}

func (r *relay) serve() {
	for {
		client, err := r.Accept()
		if err != nil {
			return
		}
		go r.carry(client)
	}
}

// carry copies in both directions until one side ends.
func (r *relay) carry(client net.Conn) {
	defer client.Close()

	ctx, cancel := context.WithTimeout(context.Background(), startTime)
	defer cancel()
	server, err := dialThrough(ctx, r.route.Proxy, hostAndPort(r.route.Server))
	if err != nil {
		_ = r.interrupted(err)
		return
	}

	// kubectl reports a connection that breaks.
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, client)
	}()
	_, _ = io.Copy(client, server)
}

// dialThrough knows the same kinds of proxy as kubectl: http, https and socks5.
func dialThrough(ctx context.Context, via *url.URL, address string) (net.Conn, error) {
	var dialer socks.ContextDialer
	switch via.Scheme {
	case "http":
		dialer = &net.Dialer{}
	case "https":
		dialer = &tls.Dialer{}
	default:
		forwarder, err := socks.FromURL(via, socks.Direct)
		if err != nil {
			return nil, err
		}
		return forwarder.(socks.ContextDialer).DialContext(ctx, "tcp", address)
	}

	conn, err := dialer.DialContext(ctx, "tcp", hostAndPort(via))
	if err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, func() { conn.Close() })()

	if err := sendConnect(conn, via.User, address); err != nil {
		conn.Close()
		return nil, err
	}
	return conn, nil
}

func sendConnect(conn net.Conn, user *url.Userinfo, address string) error {
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{}}
	if user != nil {
		password, _ := user.Password()
		request.Header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(user.Username()+":"+password)))
	}
	if err := request.Write(conn); err != nil {
		return err
	}

	// The buffer loses nothing, because the API server is silent until its client speaks.
	response, err := http.ReadResponse(bufio.NewReader(conn), request) //nolint:bodyclose // the body is the connection
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the proxy answers CONNECT with %s", response.Status)
	}
	return nil
}

func hostAndPort(u *url.URL) string {
	defaults := map[string]string{"http": "80", "https": "443"}
	return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), defaults[u.Scheme]))
}

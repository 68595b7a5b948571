package connector

import (
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"
)

// requiresTLS is the response to plain HTTP.
// Source: Tomcat java/org/apache/tomcat/util/net/TLSClientHelloExtractor.java USE_TLS_RESPONSE.
const requiresTLS = "HTTP/1.1 400 \r\nContent-Type: text/plain;charset=UTF-8\r\nConnection: close\r\n\r\n" +
	"Bad Request\r\nThis combination of host and port requires TLS.\r\n"

// refusalTime limits how long a connection with plain HTTP stays open.
const refusalTime = time.Second

// TLSListener returns a listener for HTTP/1.1 over TLS. Pass it to Limits.Listener, which needs the plain text of responses.
func TLSListener(on net.Listener, config *tls.Config, log *slog.Logger) net.Listener {
	config = config.Clone()
	config.NextProtos = []string{"http/1.1"}
	return &tlsListener{on, config, log}
}

// MarkTLS sets Request.TLS, without details of the handshake. net/http cannot see the TLS below Limits.Listener.
func MarkTLS(next http.Handler) http.Handler {
	state := &tls.ConnectionState{HandshakeComplete: true}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.TLS = state
		next.ServeHTTP(w, r)
	})
}

type tlsListener struct {
	net.Listener
	config *tls.Config
	log    *slog.Logger
}

func (l *tlsListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &tlsConn{Conn: tls.Server(conn, l.config), log: l.log}, nil
}

// tlsConn does its handshake in the first Read, so that the timeout for headers applies and a slow client delays no other.
type tlsConn struct {
	*tls.Conn
	log  *slog.Logger
	once sync.Once
}

func (c *tlsConn) Read(b []byte) (int, error) {
	c.once.Do(c.handshake)
	return c.Conn.Read(b) // repeats the error of the handshake
}

func (c *tlsConn) handshake() {
	err := c.Handshake()
	if err == nil {
		return
	}
	c.log.Debug("TLS handshake failed", "client", c.RemoteAddr(), "error", err)
	if plain, ok := errors.AsType[tls.RecordHeaderError](err); ok && plain.Conn != nil {
		refusePlain(plain.Conn)
	}
}

// refusePlain ignores errors, because the connection is closed in any case.
func refusePlain(conn net.Conn) {
	_ = conn.SetDeadline(time.Now().Add(refusalTime))
	_, _ = io.WriteString(conn, requiresTLS)
	// Closing with a part of the request unread would reset the connection, and the client could lose the response.
	if half, ok := conn.(interface{ CloseWrite() error }); ok && half.CloseWrite() == nil {
		_, _ = io.Copy(io.Discard, conn)
	}
}

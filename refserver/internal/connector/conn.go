package connector

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
)

type tomcatListener struct {
	net.Listener
	silence time.Duration
}

func (c *tomcatListener) Accept() (net.Conn, error) {
	conn, err := c.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &tomcatConn{Conn: conn, silence: c.silence}, nil
}

// tomcatConn limits the time of each write, and replaces the responses of net/http to malformed requests.
type tomcatConn struct {
	net.Conn
	silence time.Duration
	// deadline is that of writes.
	deadline time.Time
	// start is the start of a response that is sent with the next write, nil for none.
	start *bytes.Buffer
}

// ownHeaders follow the status line of responses that net/http sends without calling a handler.
var ownHeaders = []byte("\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n")

func (c *tomcatConn) Write(b []byte) (int, error) {
	if c.start != nil {
		return c.writeAfterStart(b)
	}
	if isUnfinishedResponse(b) {
		c.start = starts.Get().(*bytes.Buffer)
		return c.start.Write(b)
	}
	c.extendDeadline()
	line, _, _ := bytes.Cut(b[:min(len(b), 256)], []byte("\r\n"))
	if !bytes.HasPrefix(b[len(line):], ownHeaders) {
		return c.Conn.Write(b)
	}
	if _, err := c.Conn.Write(malformedResponse(string(line))); err != nil {
		return 0, err
	}
	return len(b), nil
}

// writeBuffer is the size of the parts in which net/http writes a response. Tomcat's are twice as large, so it sends a list of 20
// instances with one system call, and wakes the client once.
const writeBuffer = 4096

var starts = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// isUnfinishedResponse reports whether b is the first part of a response of which more must follow: it has chunks, but not the last.
func isUnfinishedResponse(b []byte) bool {
	if len(b) != writeBuffer || !bytes.HasPrefix(b, []byte("HTTP/1.1 200 ")) {
		return false
	}
	headers, _, _ := bytes.Cut(b, []byte("\r\n\r\n"))
	return bytes.Contains(headers, []byte("\r\nTransfer-Encoding: chunked")) && !bytes.HasSuffix(b, []byte("\r\n0\r\n\r\n"))
}

// writeAfterStart sends the start of a response together with its next part.
func (c *tomcatConn) writeAfterStart(b []byte) (int, error) {
	joined := c.start
	c.start = nil
	defer starts.Put(joined)
	defer joined.Reset()
	c.extendDeadline()
	first := min(len(b), writeBuffer) // copying more would cost more than it saves
	joined.Write(b[:first])
	if _, err := c.Conn.Write(joined.Bytes()); err != nil {
		return 0, err
	}
	if first == len(b) {
		return first, nil
	}
	rest, err := c.Conn.Write(b[first:])
	return first + rest, err
}

// extendDeadline gives a write about the whole idle timeout. It leaves a deadline that is nearly right, because changes take time.
func (c *tomcatConn) extendDeadline() {
	next := time.Now().Add(c.silence)
	if next.Sub(c.deadline) >= c.silence/100 {
		c.deadline = next
		_ = c.Conn.SetWriteDeadline(next) // not all connections support deadlines
	}
}

// SetWriteDeadline does nothing. net/http calls it to remove the deadline after each response.
func (*tomcatConn) SetWriteDeadline(time.Time) error { return nil }

// CloseWrite is called by net/http, so that the client can read the response before the connection ends.
func (c *tomcatConn) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// malformedResponse returns Tomcat's response to a malformed request, for the status line of net/http. Tomcat does not use 431.
func malformedResponse(line string) []byte {
	status := http.StatusBadRequest
	if fields := strings.Fields(line); len(fields) > 1 {
		if n, err := strconv.Atoi(fields[1]); err == nil && n >= http.StatusInternalServerError {
			status = n
		}
	}
	page := tomcat.ErrorPage(status)
	return fmt.Appendf(nil, "HTTP/1.1 %d \r\nContent-Type: text/html;charset=utf-8\r\nContent-Language: en\r\nContent-Length: %d\r\nDate: %s\r\nConnection: close\r\n\r\n%s",
		status, len(page), time.Now().UTC().Format(http.TimeFormat), page)
}

// EndsConnection reports whether Tomcat closes the connection after a response with this status.
// Source: Tomcat 9.0.98 java/org/apache/coyote/http11/Http11Processor.java statusDropsConnection; measured 1.4.8, 2.5.1, 3.0.3.
func EndsConnection(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusRequestTimeout, http.StatusLengthRequired, http.StatusRequestEntityTooLarge,
		http.StatusRequestURITooLong, http.StatusInternalServerError, http.StatusNotImplemented, http.StatusServiceUnavailable:
		return true
	}
	return false
}

// Package client sends requests that are encoded before the load test begins, so that the load generator takes little CPU time from
// the server that it tests.
package client

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// EncodeHTTP returns the bytes of a request, signed and with the context path.
func EncodeHTTP(o wire.HTTPOptions, r wire.HTTPRequest) ([]byte, error) {
	target := o.Origin() + o.ContextPath + r.Path
	body := r.Body
	if len(r.Query) > 0 {
		target += "?" + r.Query.Encode()
	}
	if r.Form != nil {
		body = r.Form.Encode()
	}
	request, err := http.NewRequest(r.Method, target, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("User-Agent", "nacos-tck-bench")
	if r.Form != nil {
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for name, value := range r.Header {
		request.Header.Set(name, value)
	}
	if o.Credentials != nil {
		o.Credentials.SignHTTP(request, body)
	}
	var b bytes.Buffer
	err = request.Write(&b)
	return b.Bytes(), err
}

// HTTP is a client with one connection, which it opens again when the server has closed it. It is not safe for concurrent use.
type HTTP struct {
	address string
	dial    wire.Dialer
	timeout time.Duration

	conn     net.Conn
	deadline time.Time
	watch    *watch // nil before the first request on a connection
	reader   *bufio.Reader
	body     []byte
	answers  int // on this connection

	answered    time.Time     // when the last request ended
	longestIdle time.Duration // the longest time for which the server has kept an idle connection open
	unanswered  atomic.Int64
}

// NewHTTP returns a client that connects with its first request.
func NewHTTP(o wire.HTTPOptions, timeout time.Duration) *HTTP {
	return &HTTP{address: o.Address, dial: o.Dialer(), timeout: timeout, reader: bufio.NewReaderSize(nil, 16<<10)}
}

// SetBufferSize replaces the read buffer of 16 KiB, which is too large for thousands of clients. A line of a header must fit into it.
// Call it before the first request.
func (c *HTTP) SetBufferSize(size int) { c.reader = bufio.NewReaderSize(nil, size) }

// Do sends an encoded request and returns the status and the body of the response. The body is valid until the next call.
func (c *HTTP) Do(ctx context.Context, request []byte) (status int, body []byte, err error) {
	reused := c.answers > 0
	idle := time.Since(c.answered)
	status, err = c.exchange(ctx, request)
	switch {
	case !reused:
	case err == nil:
		c.longestIdle = max(c.longestIdle, idle)
	case errors.Is(err, errClosed) && ctx.Err() == nil:
		if idle <= c.longestIdle { // otherwise the server may have closed it before, for being idle
			c.unanswered.Add(1)
		}
		status, err = c.exchange(ctx, request)
	}
	c.answered = time.Now()
	if status >= http.StatusBadRequest {
		return status, withoutToken(c.body, request), err
	}
	return status, c.body, err
}

// Unanswered returns how many requests Do has repeated, because the server closed the connection instead of answering. It may be
// called at any time.
func (c *HTTP) Unanswered() int64 { return c.unanswered.Load() }

// errClosed means that the connection ended before a response.
var errClosed = errors.New("the server closed the connection without an answer")

func (c *HTTP) exchange(ctx context.Context, request []byte) (int, error) {
	if c.conn == nil {
		if err := c.connect(ctx); err != nil {
			return 0, describe(err)
		}
	}
	w := c.watchOf(ctx)
	w.waiting.Store(true)
	defer w.waiting.Store(false)
	err := cmp.Or(ctx.Err(), c.extendDeadline())
	if err == nil {
		_, err = c.conn.Write(request)
	}
	if err != nil {
		c.Close()
		if isReset(err) {
			err = errClosed
		}
		return 0, describe(err)
	}
	status, last, err := c.read()
	c.answers++
	if err != nil || last {
		c.Close()
	}
	if err != nil {
		return 0, describe(err)
	}
	return status, nil
}

// watch closes a connection if a context ends during a request. An idle one stays open for the next part of the test.
type watch struct {
	done    <-chan struct{}
	stop    func() bool
	waiting atomic.Bool
}

// watchOf returns the same watch for successive requests with one context, because a new one takes time.
func (c *HTTP) watchOf(ctx context.Context) *watch {
	if c.watch != nil {
		if c.watch.done == ctx.Done() {
			return c.watch
		}
		c.watch.stop()
	}
	w := &watch{done: ctx.Done()}
	conn := c.conn
	w.stop = context.AfterFunc(ctx, func() {
		if w.waiting.Load() {
			conn.Close()
		}
	})
	c.watch = w
	return w
}

// extendDeadline gives a request about the whole timeout. It leaves a deadline that is nearly right, because changes take time.
func (c *HTTP) extendDeadline() error {
	next := time.Now().Add(c.timeout)
	if next.Sub(c.deadline) < c.timeout/20 {
		return nil
	}
	c.deadline = next
	return c.conn.SetDeadline(next)
}

func (c *HTTP) connect(ctx context.Context) error {
	dialing, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	conn, err := c.dial(dialing, c.address)
	if err != nil {
		return err
	}
	c.conn = conn
	c.answers = 0
	c.deadline = time.Time{}
	c.reader.Reset(conn)
	return nil
}

// Close closes the connection.
func (c *HTTP) Close() {
	if c.conn != nil {
		c.watch.stop()
		c.conn.Close()
		c.conn = nil
		c.watch = nil
	}
}

// read reads a response into c.body, and reports whether it is the last one on the connection.
func (c *HTTP) read() (status int, last bool, err error) {
	line, err := c.line()
	if err != nil {
		if errors.Is(err, io.EOF) || isReset(err) {
			err = errClosed
		}
		return 0, false, err
	}
	if len(line) < len("HTTP/1.1 200") || !bytes.HasPrefix(line, []byte("HTTP/1.")) {
		return 0, false, fmt.Errorf("expected an HTTP response, found %q", line)
	}
	last = line[7] == '0'
	if status, err = strconv.Atoi(string(line[9:12])); err != nil {
		return 0, false, fmt.Errorf("expected an HTTP status, found %q", line)
	}
	length := -1
	chunked := false
	for {
		if line, err = c.line(); err != nil {
			return 0, false, err
		}
		if len(line) == 0 {
			break
		}
		switch name, value, _ := bytes.Cut(line, []byte(":")); {
		case isHeader(name, "Content-Length"):
			if length, err = strconv.Atoi(string(bytes.TrimSpace(value))); err != nil || length < 0 {
				return 0, false, fmt.Errorf("expected a length, found %q", line)
			}
		case isHeader(name, "Transfer-Encoding"):
			chunked = true
		case isHeader(name, "Connection"):
			last = isHeader(bytes.TrimSpace(value), "close")
		}
	}
	if status == http.StatusNoContent || status == http.StatusNotModified {
		length = 0
	}
	return status, last || !chunked && length < 0, c.readBody(length, chunked)
}

func isHeader(name []byte, want string) bool {
	return len(name) == len(want) && bytes.EqualFold(name, []byte(want))
}

// maxBody is the longest body in bytes.
const maxBody = 64 << 20

func (c *HTTP) readBody(length int, chunked bool) (err error) {
	c.body = c.body[:0]
	switch {
	case length > maxBody:
		return fmt.Errorf("expected an answer of at most %d MiB, found %d bytes", maxBody>>20, length)
	case chunked:
		if err = c.readAll(httputil.NewChunkedReader(c.reader)); err != nil {
			return err
		}
		for { // trailers
			if line, err := c.line(); err != nil || len(line) == 0 {
				return err
			}
		}
	case length < 0:
		return c.readAll(c.reader)
	}
	if cap(c.body) < length {
		c.body = make([]byte, length)
	}
	c.body = c.body[:length]
	_, err = io.ReadFull(c.reader, c.body)
	return err
}

func (c *HTTP) readAll(from io.Reader) error {
	b := bytes.NewBuffer(c.body)
	_, err := b.ReadFrom(io.LimitReader(from, maxBody))
	c.body = b.Bytes()
	return err
}

// line returns the next line without its end.
func (c *HTTP) line() ([]byte, error) {
	line, err := c.reader.ReadSlice('\n')
	if err != nil {
		return nil, err
	}
	return bytes.TrimRight(line, "\r\n"), nil
}

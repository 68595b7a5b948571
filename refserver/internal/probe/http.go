package probe

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Limits for the answer of an endpoint.
const (
	maxBody = 4 << 20
	// maxAnswer limits the time of the whole answer. The timeout limits only each read.
	maxAnswer = 10 * time.Second
	// maxRedirects is the maximum number of redirects.
	maxRedirects = 50
)

// probeHTTP sends a GET and classifies the status of the answer.
func (p *Prober) probeHTTP(ctx context.Context, t Target) Result {
	a, err := p.getFinal(ctx, t)
	if err != nil {
		return p.errorResult(err)
	}
	return p.statusResult(a, t)
}

// getFinal sends a GET, with the retries and redirects of the release line.
func (p *Prober) getFinal(ctx context.Context, t Target) (answer, error) {
	seen := map[string]bool{}
	for {
		a, err := p.get(ctx, t)
		if again, wait := p.retries(a, err); again {
			if !poll.Sleep(ctx, wait) {
				return answer{}, ctx.Err()
			}
			a, err = p.get(ctx, t)
		}
		location := a.header.Get("Location")
		if err != nil || !p.b.FollowsRedirects || !a.redirects() || location == "" {
			return a, err
		}
		if t.Path = location; seen[location] || len(seen) == maxRedirects {
			return a, fmt.Errorf("circular redirect to %q", location)
		}
		seen[location] = true
	}
}

// retries reports whether to send the request once more, and after which time.
func (p *Prober) retries(a answer, err error) (again bool, wait time.Duration) {
	if !p.b.Repeats {
		return false, 0
	}
	if err != nil {
		return neterror.Is(err, syscall.ECONNRESET), 0
	}
	return a.status == http.StatusServiceUnavailable || a.status == http.StatusTooManyRequests, a.retryAfter()
}

func (p *Prober) errorResult(err error) Result {
	var broken *connectError
	switch connects := errors.As(err, &broken); {
	case connects && (unreachable(err) || timedOut(err) && p.b.DeafAtOnce):
		return Result{Outcome: FailedAtOnce, Response: Longest, Reason: "http:unable2connect:" + err.Error()}
	case timedOut(err):
		return Result{Outcome: Failed, Response: Doubled, Reason: "http:timeout:" + err.Error()}
	}
	return Result{Outcome: Failed, Response: Longest, Reason: "http:error:" + err.Error()}
}

func (p *Prober) statusResult(a answer, t Target) Result {
	expected := http.StatusOK
	if p.b.ObeysExpectedCode {
		expected = t.ExpectedCode
	}
	result := Result{Outcome: FailedAtOnce, Response: Longest, Reason: "http:" + strconv.Itoa(a.status)}
	switch {
	case a.status == expected:
		result.Outcome = Passed
		result.Response = Measured
	case a.redirects() && !p.b.FollowsRedirects, a.hasNoBody(), a.status == http.StatusResetContent && p.b.ResetContentCounts:
		// The HTTP library of the real server fails on these, so the server does not see the status.
		result.Outcome = Failed
	case p.b.BusyCounts && (a.status == http.StatusServiceUnavailable || a.status == http.StatusFound):
		result.Outcome = Failed
		result.Response = Doubled
	}
	return result
}

// answer is the answer of an endpoint without its body.
type answer struct {
	status int
	header http.Header
}

// hasNoBody reports whether answers with this status never have a body.
func (a answer) hasNoBody() bool {
	return a.status == http.StatusNoContent || a.status == http.StatusNotModified
}

// redirects reports whether the answer is a redirect. A 302 is one only with a location.
func (a answer) redirects() bool {
	switch a.status {
	case http.StatusMovedPermanently, http.StatusSeeOther, http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	case http.StatusFound:
		return a.header.Get("Location") != ""
	}
	return false
}

// retryAfter returns the time before a retry, by default a second.
func (a answer) retryAfter() time.Duration {
	if seconds, err := strconv.Atoi(a.header.Get("Retry-After")); err == nil && seconds > 0 {
		return min(time.Duration(seconds)*time.Second, maxAnswer)
	}
	return time.Second
}

// connectError is the error of a connection that could not be opened.
type connectError struct{ error }

func (e *connectError) Unwrap() error { return e.error }

// get sends the request on the connection of an earlier probe or, if that has ended, on a new one.
func (p *Prober) get(ctx context.Context, t Target) (answer, error) {
	host, request, err := p.request(t)
	if err != nil {
		return answer{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, maxAnswer)
	defer cancel()
	if conn, ok := p.idle.take(host); ok {
		if a, err := p.exchange(ctx, conn, host, request); !stale(err) {
			return a, err
		}
	}
	connecting, connected := context.WithTimeout(ctx, p.b.Timeout)
	defer connected()
	conn, err := p.dial(connecting, "tcp", host)
	if err != nil {
		return answer{}, &connectError{err}
	}
	return p.exchange(ctx, conn, host, request)
}

// stale reports whether an error means that a kept connection had ended.
func stale(err error) bool {
	return err != nil && !timedOut(err)
}

// exchange sends the request and reads the whole answer.
func (p *Prober) exchange(ctx context.Context, conn net.Conn, host string, request []byte) (answer, error) {
	stop := context.AfterFunc(ctx, func() { conn.Close() })
	defer stop()
	r := timeoutConn{conn, p.b.AnswerTimeout}
	if err := r.write(request); err != nil {
		conn.Close()
		return answer{}, err
	}
	resp, err := http.ReadResponse(bufio.NewReader(r), nil)
	if err != nil {
		conn.Close()
		return answer{}, err
	}
	defer resp.Body.Close()
	n, err := io.Copy(io.Discard, io.LimitReader(resp.Body, maxBody+1))
	if err == nil && n > maxBody {
		err = fmt.Errorf("the body is longer than %d bytes", maxBody)
	}
	if err != nil || resp.Close || !resp.ProtoAtLeast(1, 1) {
		conn.Close()
	} else {
		p.idle.give(host, conn)
	}
	return answer{resp.StatusCode, resp.Header}, err
}

// timeoutConn is a connection with a timeout for each read and write.
type timeoutConn struct {
	conn    net.Conn
	timeout time.Duration
}

func (r timeoutConn) Read(b []byte) (int, error) {
	_ = r.conn.SetReadDeadline(time.Now().Add(r.timeout)) // Read returns the error of a broken connection
	return r.conn.Read(b)
}

func (r timeoutConn) write(b []byte) error {
	_ = r.conn.SetWriteDeadline(time.Now().Add(r.timeout)) // so does Write
	_, err := r.conn.Write(b)
	return err
}

// request returns the encoded request, and host:port of the endpoint.
func (p *Prober) request(t Target) (host string, request []byte, err error) {
	host, target, err := resolve(t)
	if err != nil {
		return "", nil, err
	}
	h := headers{{"Accept-Charset", "UTF-8"}, {"Content-Type", "application/json;charset=UTF-8"}}
	if p.b.AcceptsGzip {
		h.add("Accept-Encoding", "gzip")
	}
	h.parse(t.Headers)
	slices.SortStableFunc(h, func(a, b field) int {
		return strings.Compare(strings.ToLower(a.name), strings.ToLower(b.name))
	})
	h.add("Host", host)
	h.add("Connection", p.b.ConnectionHeader)
	h.add("User-Agent", "VIPServer")
	var b bytes.Buffer
	fmt.Fprintf(&b, "GET %s HTTP/1.1\r\n", target)
	for _, f := range h {
		fmt.Fprintf(&b, "%s: %s\r\n", f.name, f.value)
	}
	b.WriteString("\r\n")
	return host, b.Bytes(), nil
}

// headers are the headers of a request. Their names are unique and not case-sensitive.
type headers []field

type field struct{ name, value string }

// parse sets headers from k:v pairs separated by |. It ignores malformed pairs.
func (h *headers) parse(text string) {
	for pair := range strings.SplitSeq(text, "|") {
		name, value, ok := strings.Cut(pair, ":")
		if !ok || value == "" || strings.Contains(value, ":") {
			continue
		}
		name = strings.TrimSpace(name)
		value = strings.TrimSpace(value)
		if name == "" {
			continue
		}
		if i := h.index(name); i >= 0 {
			(*h)[i].value = value
		} else {
			*h = append(*h, field{name, value})
		}
	}
}

// add adds a header unless it exists.
func (h *headers) add(name, value string) {
	if h.index(name) < 0 {
		*h = append(*h, field{name, value})
	}
}

func (h headers) index(name string) int {
	return slices.IndexFunc(h, func(f field) bool { return strings.EqualFold(f.name, name) })
}

package connector

import (
	"cmp"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"
)

// AccessLog writes one line for each HTTP request that was answered, in the pattern that Nacos configures for Tomcat:
// %h %l %u %t "%r" %s %b %D %{User-Agent}i %{Request-Source}i.
type AccessLog struct {
	unit time.Duration // of %D

	mu  sync.Mutex
	out io.Writer
}

// NewAccessLog returns a log that writes to out, with durations in a unit.
func NewAccessLog(out io.Writer, unit time.Duration) *AccessLog {
	return &AccessLog{unit: unit, out: out}
}

// clfTime is the time layout of the Common Log Format.
const clfTime = "02/Jan/2006:15:04:05 -0700"

// Write writes the line of a request. Its response was complete at end.
func (a *AccessLog) Write(r *http.Request, end time.Time, took time.Duration, status, length int) error {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		host = r.RemoteAddr
	}
	size := "-"
	if length > 0 {
		size = fmt.Sprint(length)
	}
	line := fmt.Sprintf("%s - - [%s] \"%s %s %s\" %d %s %d %s %s\n",
		host, end.Format(clfTime), logged(r.Method), logged(r.RequestURI), r.Proto, status, size, took/a.unit,
		logged(r.UserAgent()), logged(r.Header.Get("Request-Source")))
	a.mu.Lock()
	defer a.mu.Unlock()
	_, err = io.WriteString(a.out, line)
	return err
}

// logged escapes text of a client, so that it cannot forge lines. Empty text becomes a dash.
func logged(text string) string {
	var b strings.Builder
	for _, r := range text {
		switch {
		case r == '"' || r == '\\':
			b.WriteByte('\\')
			b.WriteRune(r)
		case r < ' ' || r > '~':
			fmt.Fprintf(&b, "\\u%04x", r)
		default:
			b.WriteRune(r)
		}
	}
	return cmp.Or(b.String(), "-")
}

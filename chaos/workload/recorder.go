package workload

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exchange is a request with its response, as reports show them.
type exchange struct {
	Method      string            `json:"method,omitempty"`
	URL         string            `json:"url,omitempty"`
	Header      map[string]string `json:"header,omitempty"`
	Type        string            `json:"type,omitempty"`
	RequestBody string            `json:"requestBody,omitempty"`
	Status      int               `json:"status,omitempty"`
	Body        string            `json:"body,omitempty"`
	Err         string            `json:"err,omitempty"`
}

// recorder writes operations to the event log.
type recorder struct{ rec *engine.Recorder }

// longestBody limits the size of the log. The items of a read are always complete.
const longestBody = 1000

// readsDatabase matches the reads that Nacos does not answer from its cache.
var readsDatabase = regexp.MustCompile(`/cs/history|beta=true|/config/beta|/namespace|/auth/|/admin/cs/|show=all|search=`)

func (r recorder) record(kind reports.Kind, o history.Operation, a answer) {
	o.Node = a.node
	o.Outcome = a.outcome
	o.FromDatabase = kind == reports.KindSample && readsDatabase.MatchString(a.URL)
	a.Body = redact.OtherTenants(a.URL, a.Body, "tck-chaos-")
	a.RequestBody = cut(a.RequestBody, longestBody)
	a.Body = cut(a.Body, longestBody)
	if o.Kind == history.Accounts { // requests have a password, and lists the hashes of all passwords
		a.RequestBody = ""
		if a.outcome == history.OK {
			a.Body = ""
		}
	}
	name := o.Actor()
	if o.Same {
		name += ": still the same"
	}
	r.rec.Record(kind, name, a.sent, a.received, struct {
		history.Operation
		exchange
	}{o, a.exchange})
}

// write records a write and reports whether it has succeeded.
func (r recorder) write(o history.Operation, a answer) bool {
	r.record(reports.KindRequest, o, a)
	return a.outcome == history.OK
}

func (r recorder) note(format string, args ...any) {
	r.rec.Fact(history.EventNote, fmt.Sprintf(format, args...))
}

func cut(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size], "") + "…"
}

// items are the values of a subject, by key.
type items = map[string]string

// reader reads a subject at a node.
type reader func(ctx context.Context, n *node) (items, answer)

// poll records the result of read again and again.
func (w *Workload) poll(ctx context.Context, o history.Operation, period time.Duration, read func() (items, answer)) {
	w.running.Go(func() {
		if o.Client != "" {
			Sleep(ctx, requestTime) // it is still connecting
		}
		var last *answer
		for more := true; more; more = Sleep(ctx, period) {
			found, a := read()
			switch {
			case ctx.Err() != nil || w.closing.Load():
			case last != nil && last.outcome == a.outcome && last.Status == a.Status && maps.Equal(o.Items, found):
				a.exchange = exchange{}
				w.record(reports.KindSample, history.Operation{Subject: history.Subject{Name: o.Name}, Client: o.Client, Same: true}, a)
			default:
				o.Items = found
				last = &a
				w.record(reports.KindSample, o, a)
			}
		}
	})
}

// watch reads a subject at every node.
func (w *Workload) watch(ctx context.Context, s history.Subject, period time.Duration, read reader) {
	for _, n := range w.nodes {
		w.poll(ctx, history.Operation{Subject: s}, period, func() (items, answer) { return read(ctx, n) })
	}
}

// durablePeriod is the time between two reads of data that is not ephemeral.
func (w *Workload) durablePeriod() time.Duration { return 3 * w.Period }

// cache records what a subscriber or listener knows. It returns the function that sets it, with the message that told the client.
func (w *Workload) cache(ctx context.Context, o history.Operation) func(found items, message string) {
	type knowledge struct {
		items
		message string
	}
	var known atomic.Pointer[knowledge]
	known.Store(&knowledge{})
	w.poll(ctx, o, 2*w.Period, func() (items, answer) {
		a, k := noRequest(), known.Load()
		a.Body = k.message
		return k.items, a
	})
	return func(found items, message string) { known.Store(&knowledge{found, message}) }
}

// Package work counts what a server does for the requests of a load test. Its readings belong before and after a test or a turn, so that
// they disturb no latency and no CPU time.
//
// A new count needs a WorkKind in bench/result, its reading here, and a row in bench/compare/work_noise.go.
package work

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Clients count what they get besides the answers to the requests of the load.
type Clients interface {
	Pushes() int64
	PushedBytes() int64
}

// databaseOwner is a source that may have started a database. If it has not, the error is errors.ErrUnsupported.
type databaseOwner interface {
	DatabaseWork(context.Context) (statements, rows int64, err error)
}

const databaseTimeout = 5 * time.Second

var errWentBack = errors.New("the count went back, as after a restart")

// Counter counts the work of one server. It is not safe for concurrent use.
type Counter struct {
	source  fixtures.Source
	meter   *meter.Meter
	clients Clients

	last reading
	// firstThreads is the reading at the start, and requests the number of successful requests since then.
	firstThreads threadReading
	requests     int64
}

// reading has the counts that are cheap to read.
type reading struct {
	at     time.Time
	counts map[result.WorkKind]count
	logs   logs // nil if they cannot be counted
}

// count begins at any fixed moment.
type count struct {
	value int64
	err   error
}

// Start begins to count. The meter may be nil.
func Start(ctx context.Context, source fixtures.Source, server *meter.Meter, clients Clients) *Counter {
	c := &Counter{source: source, meter: server, clients: clients}
	c.firstThreads = readThreads(ctx, source)
	c.last = c.read(ctx)
	return c
}

func (c *Counter) read(ctx context.Context) reading {
	r := reading{at: time.Now(), counts: map[result.WorkKind]count{
		result.Pushes:    {value: c.clients.Pushes()},
		result.SentBytes: {value: c.clients.PushedBytes()},
	}}

	if c.meter != nil && c.meter.Processes != nil {
		ids := c.meter.Processes()
		r.logs = openLogs(ids)
		if written, isKnown := writtenBytes(ids); isKnown {
			r.counts[result.FileBytes] = count{value: written}
		}
	}

	if owner, isOwner := c.source.(databaseOwner); isOwner {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), databaseTimeout)
		defer cancel()

		statements, rows, err := owner.DatabaseWork(ctx)
		if !errors.Is(err, errors.ErrUnsupported) {
			r.counts[result.Statements] = count{statements, err}
			r.counts[result.Rows] = count{rows, err}
		}
	}
	return r
}

// Take gives a test or a turn the work since the last call, without the allocated bytes.
func (c *Counter) Take(ctx context.Context, run *result.Run) {
	before := c.last
	c.last = c.read(ctx)
	c.requests += run.Total.OK

	amountOf := func(total float64, err error) result.Amount {
		if err != nil {
			return result.Amount{Unknown: err.Error()}
		}
		return result.Amount{Total: total, Requests: run.Total.OK, Seconds: c.last.at.Sub(before.at).Seconds()}
	}

	run.Work = result.Work{}
	for kind, now := range c.last.counts {
		total, err := now.since(before.counts[kind])
		if kind == result.SentBytes {
			total += run.Total.Received * float64(run.Total.OK)
		}
		run.Work[kind] = amountOf(total, err)
	}
	if c.last.logs != nil {
		growth, err := c.last.logs.growthSince(before.logs)
		amount := amountOf(growth.Total, err)
		amount.Files = growth.Files
		amount.NotAppended = growth.NotAppended
		run.Work[result.LogBytes] = amount
	}
}

func (c count) since(before count) (float64, error) {
	err := cmp.Or(before.err, c.err)
	if err == nil && c.value < before.value {
		err = errWentBack
	}
	return float64(c.value - before.value), err
}

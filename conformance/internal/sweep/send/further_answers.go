package send

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
)

// This file has the reads whose answer goes on in further pages or in a push. Only a baseline judges them.

// readPages reads a fixed number of pages, so it needs no knowledge of where an answer has its entries.
func (a *Attempt) readPages(ctx context.Context, c *testcase.Case) {
	reader := a.WholeReader(c.Route, c.ForRequestAndReads)
	reader.IsPage = true
	a.request = len(a.sent)

	a.Whole.Answer, _ = a.ReadWhole(reader, a.Send(ctx, c.Route, c.ForRequestAndReads))
	for _, s := range c.Reads {
		page, _ := a.ReadWhole(reader, a.Send(ctx, s.Route, s.With))
		a.Whole.Reads = append(a.Whole.Reads, page)
	}
}

// readUntilPush keeps whether the push that ends the answer has come.
func (a *Attempt) readUntilPush(ctx context.Context, c *testcase.Case) {
	var hasEnded atomic.Bool
	a.onPush = func(m wire.StreamMessage) {
		if strings.Contains(m.Body, c.Route.EndsWith) {
			hasEnded.Store(true)
		}
	}

	a.observe(c, a.sendCase(ctx, c))
	if a.Whole.Answer.Outcome != compare.Accepted {
		return
	}

	poll.Until(ctx, client.RequestTimeout, 50*time.Millisecond, hasEnded.Load)
	a.Whole.Answer = baseline.WithLastPush(a.Whole.Answer, c.Route.EndsWith, hasEnded.Load())
}

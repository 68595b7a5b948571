package traffic

import (
	"cmp"
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// shortestPoll is the least time for which Nacos holds a long poll.
	shortestPoll = 10 * time.Second
	// pollsAtOnce is small, because Nacos 2.5.1 needs 1 MB of heap for each long poll that it holds, and keeps that in a pool.
	pollsAtOnce = 20
	// pauseAfterPoll prevents a burst, for which the server would start threads.
	pauseAfterPoll = 5 * time.Millisecond
)

// outdatedPoll is answered at once.
func outdatedPoll(i item) api.Request {
	return api.LongPoll(shortestPoll, i.keys(api.MD5("outdated"))...)
}

func onceForEachGroupOfPolls(s step) step {
	return onlyIf(func(i item) bool { return i.index%pollsAtOnce == 0 }, s)
}

// sendHeld sends a long poll for each item. It does not wait for the polls that expire.
func (c *Client) sendHeld(ctx context.Context, items []item) error {
	conn, err := c.connect(ctx, items[0])
	if err != nil {
		return err
	}
	defer conn.close()

	if items[0].kind.leaving == expired {
		for _, i := range items {
			request := c.target.Complete(api.LongPoll(shortestPoll, i.keys("")...))
			c.background.Go(func() { c.target.HTTPOptions().Send(c.open, request.HTTPRequest, timeout) })
			poll.Sleep(ctx, pauseAfterPoll)
		}
		return conn.send(ctx, outdatedPoll(items[0]), false) // shows that the server accepts such polls
	}

	for group := range slices.Chunk(items, pollsAtOnce) {
		if err := conn.pollUntilChange(ctx, group); err != nil {
			return err
		}
	}
	return nil
}

// pollUntilChange holds a long poll for each item, and ends them all by publishing the first item. The poll of that item never
// disconnects, so that its answer shows the end.
func (c *connection) pollUntilChange(ctx context.Context, items []item) error {
	first := items[0]
	connected, disconnect := context.WithCancel(ctx)
	defer disconnect()

	var polls errgroup.Group
	for n, i := range items {
		request := api.LongPoll(shortestPoll, slices.Concat(first.keys(""), i.keys(""))...)
		polls.Go(func() error {
			if n > 0 && i.kind.leaving == disconnected {
				c.exchange(connected, request)
				return nil
			}
			return c.send(ctx, request, false)
		})
		poll.Sleep(ctx, pauseAfterPoll)
	}
	disconnect()

	first.api = fixtures.HTTPAPI(first.client.source)
	errPublish := c.send(ctx, publish(first), false)
	errPolls := polls.Wait()
	errDelete := c.send(ctx, deleteConfig(first), false)
	return cmp.Or(errPublish, errPolls, errDelete)
}

package matrix

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func send(ctx context.Context, node *fixtures.Target, r api.Request) api.Answer {
	const answerTime = 15 * time.Second
	return api.HTTPAnswer(node.HTTPOptions().Send(ctx, r.HTTPRequest, answerTime))
}

// write returns an error unless the node acknowledges the request.
func write(ctx context.Context, node *fixtures.Target, r api.Request) error {
	if a := send(ctx, node, r); !a.Acknowledged() {
		return fmt.Errorf("%s answers %s %s with %d %.200s%s", node.HTTP, r.Method, r.Path, a.Status, a.Body, a.Err)
	}
	return nil
}

// retry returns nil as soon as try does, and otherwise the last error within the limit.
func retry(ctx context.Context, limit time.Duration, try func() error) (err error) {
	poll.Until(ctx, limit, time.Second, func() bool {
		err = try()
		return err == nil
	})
	return err
}

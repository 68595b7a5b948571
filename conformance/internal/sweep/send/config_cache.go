package send

import (
	"context"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// The AI registry keeps its content in configurations, and reads them from the cache, also to change them. A busy server fills that cache
// seconds late. A read then lacks the item, and a write undoes the write before it for good. The instance that shows how late the server
// is says nothing about that cache, so the attempts of such areas also wait for a configuration.

// configCache is what a run knows about that cache.
type configCache struct {
	// turn is held while a configuration is on its way, and guards the times.
	turn chan struct{}
	// tried is when the last configuration was published, and served the same for the last one that the server has served in time.
	tried, served time.Time
}

func readsConfigCache(area *operations.Area) bool { return area.IsUnrecorded && area.InDatabase }

// awaitConfigCache waits until the server serves the writes before a moment. It returns false if the server is too slow for that.
// All attempts that wait together share one configuration.
func (r *Run) awaitConfigCache(ctx context.Context, since time.Time) (isCurrent bool) {
	cache := &r.configCache
	cache.turn <- struct{}{}
	defer func() { <-cache.turn }()

	if cache.tried.Before(since) {
		cache.tried = time.Now()
		if r.servesNewConfig(ctx) {
			cache.served = cache.tried
		}
	}

	// A server that has never served one may well be wrong. The cases of those routes report that.
	return cache.served.IsZero() || !cache.served.Before(since)
}

func (r *Run) servesNewConfig(ctx context.Context) bool {
	a := r.NewAttempt(BriefWaits)
	a.Cleanup = testcase.NoUndo
	a.Variables["space"] = r.space + "c" // no list of a case shows it
	a.Variables["id"] = r.space
	a.Variables["content"] = newID()

	isServed := func() bool {
		return strings.Contains(a.Send(ctx, r.Line.Steps["get-config"], nil).Body, a.Variables["content"])
	}
	published := a.Send(ctx, r.Line.Steps["publish"], nil)
	return published.Acknowledged() && poll.Until(ctx, client.RequestTimeout, client.PollInterval, isServed)
}

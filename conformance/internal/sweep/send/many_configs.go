package send

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// numberedConfig is one of the many configurations. The content is empty if the server has refused a write of it.
type numberedConfig struct {
	attempt *Attempt
	content string
	served  view.Answer
}

func (r *Run) storeMany(ctx context.Context) []*numberedConfig {
	var all []*numberedConfig
	for range testcase.ManyConfigs {
		a := r.NewAttempt(BriefWaits)
		a.Variables["group"] = "tck-many_{space}"
		all = append(all, &numberedConfig{attempt: a})
	}

	publish := func(configs []*numberedConfig, content string) {
		forEach(configs, func(c *numberedConfig) {
			c.content = ""
			answer := c.attempt.Send(ctx, r.Line.Steps["publish"], operations.Variables{"content": content, "tags": operations.Absent})
			if view.OutcomeOf(r.Line.Steps["publish"], answer.Answer) == compare.Accepted {
				c.content = content
			}
		})
	}
	publish(all, "first")
	publish(all[:testcase.UpdatedConfigs], "updated")

	r.waitOutVisibility(ctx)
	return slices.DeleteFunc(all, func(c *numberedConfig) bool { return c.content == "" })
}

// forEach keeps the order of the configurations, as far as several requests at a time allow.
func forEach(configs []*numberedConfig, do func(*numberedConfig)) {
	for chunk := range slices.Chunk(configs, mostRequests) {
		var running sync.WaitGroup
		for _, c := range chunk {
			running.Go(func() { do(c) })
		}
		running.Wait()
	}
}

// readMany reads as a client, until all configurations are right or the deadline has passed.
func (r *Run) readMany(ctx context.Context, configs []*numberedConfig, deadline time.Time) judge.ManyConfigsEvent {
	get := r.Line.Steps["get-config"]
	event := judge.ManyConfigsEvent{Stored: len(configs)}

	for pause := time.Second; ; pause *= 2 {
		forEach(configs, func(c *numberedConfig) { c.served = c.attempt.viewer(get).Read(c.attempt.Send(ctx, get, nil).Answer) })
		configs = slices.DeleteFunc(configs, func(c *numberedConfig) bool {
			return c.served.Facts["data"] == c.content || c.served.Facts["data.content"] == c.content
		})
		if len(configs) == 0 || time.Now().After(deadline) || ctx.Err() != nil {
			break
		}
		poll.Sleep(ctx, pause)
	}

	event.Wrong = len(configs)
	if len(configs) > 0 {
		event.Example = fmt.Sprintf("expected the content %q, found a read that is %s %v", configs[0].content, configs[0].served.Outcome, configs[0].served.Facts)
	}
	return event
}

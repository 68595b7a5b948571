package sweep

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	manyConfigsID = "config." + Area + ".stored.many-configurations"
	// manyConfigs is more than the largest page in which Nacos loads its cache at the start.
	// Source: nacos 2.5.1 config/server/utils/PropertyUtil.java, initAllDumpPageSize
	manyConfigs = 1050
	// updatedConfigs of them are updated. A database can then return them last, unless the query has an order.
	updatedConfigs = 60
)

// manyConfigsEvent counts the configurations that the server has acknowledged, and those that it does not serve after the restart.
type manyConfigsEvent struct {
	Stored int `json:"stored"`
	Wrong  int `json:"wrong"`
	// Example is the first wrong one.
	Example string `json:"example,omitempty"`
}

// numberedConfig is one of the many configurations. The content is empty if the server has refused a write of it.
type numberedConfig struct {
	attempt *attempt
	content string
	served  view
}

func (r *run) storeMany(ctx context.Context) []*numberedConfig {
	var all []*numberedConfig
	for range manyConfigs {
		a := r.newAttempt(false)
		a.variables["group"] = "tck-many_{space}"
		all = append(all, &numberedConfig{attempt: a})
	}

	publish := func(configs []*numberedConfig, content string) {
		forEach(configs, func(c *numberedConfig) {
			c.content = ""
			answer := c.attempt.send(ctx, r.steps["publish"], description.Variables{"content": content, "tags": description.Absent})
			if outcomeOf(r.steps["publish"], answer.Answer) == accepted {
				c.content = content
			}
		})
	}
	publish(all, "first")
	publish(all[:updatedConfigs], "updated")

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
func (r *run) readMany(ctx context.Context, configs []*numberedConfig, deadline time.Time) manyConfigsEvent {
	get := r.steps["get-config"]
	event := manyConfigsEvent{Stored: len(configs)}

	for pause := time.Second; ; pause *= 2 {
		forEach(configs, func(c *numberedConfig) { c.served = c.attempt.viewer(get).view(c.attempt.send(ctx, get, nil).Answer) })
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

func (s *Sweep) manyConfigsCheck() engine.Check {
	config := description.Load().Operations["publish"].Area
	check := s.restartCheck(storedItem{check: manyConfigsID, area: config, testCase: &testCase{given: s.parse([]string{"publish", "get-config"})}})

	check.Verify = func(g gomega.Gomega, h engine.History) {
		event, exists := h.Named(manyConfigsID).First()
		g.Expect(exists).To(gomega.BeTrue())

		many := decodeEvent[manyConfigsEvent](event).(manyConfigsEvent)
		h.AddEvidence(event)
		switch {
		case many.Wrong > 0:
			h.ReportSymptoms([]reports.Symptom{{Code: "not-stored", Count: many.Wrong, Total: many.Stored}})
			h.Decide(reports.Fail, "not-stored", fmt.Sprintf("after a restart, %d of %d configurations are missing or outdated: %s",
				many.Wrong, many.Stored, many.Example))
		case many.Stored < manyConfigs-updatedConfigs/2:
			h.Decide(reports.Untestable, "prerequisite", fmt.Sprintf("a server that stores %d configurations is needed", manyConfigs))
		}
	}
	return check
}

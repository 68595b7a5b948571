package workload

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file tells a configuration that is missing from the cache of a node from a lost configuration. Nacos serves configurations from
// files, and reads their details from the database. With embedded storage, each node has its own database.

// FindLostConfigs records the configurations that a node neither serves nor shows in its database. Call it after ReadSets.
func (w *Workload) FindLostConfigs(ctx context.Context) {
	configs := w.expectedConfigs()

	var nodes sync.WaitGroup
	for _, n := range w.nodes {
		nodes.Go(func() {
			isAnswering := true
			for _, c := range configs {
				hasConfig := false
				if isAnswering { // otherwise each configuration would take the whole time limit
					hasConfig, isAnswering = c.isKeptBy(ctx, n)
				}

				if !hasConfig && ctx.Err() == nil {
					w.rec.Fact(history.EventNotStored, history.NotStored{Node: n.index, Key: c.id})
				}
			}
		})
	}
	nodes.Wait()
}

// expectedConfigs returns the configurations of the set-up, and the added configurations that must exist.
func (w *Workload) expectedConfigs() []config {
	all := slices.Clone(w.configsOfSetUp)
	for _, s := range w.sets {
		for id := range s.expected {
			if s.Kind == history.Configurations && s.mustHave(id) {
				all = append(all, config{group: setGroup, id: id})
			}
		}
	}
	return all
}

// mustHave reports whether all nodes must have an item. After a failed write, that is so if any node shows the item.
func (s *set) mustHave(key string) bool {
	if _, isCertain := s.changed[key]; isCertain {
		return s.expected[key] != history.Absent
	}
	return slices.ContainsFunc(s.lastRead, func(shown items) bool { return shown[key] != history.Absent })
}

// isKeptBy reports whether a node serves the configuration, or has it in its database.
func (c config) isKeptBy(ctx context.Context, n *node) (isKept, hasAnswered bool) {
	if served, _ := c.reader()(ctx, n); served[c.id] != history.Absent {
		return true, true
	}

	var details answer
	hasAnswered = poll.Until(ctx, optionalTime, retryDelay, func() bool {
		details = n.send(ctx, n.readTime, c.request((*api.Version).GetConfigDetails))
		return details.outcome != history.Failed || details.isUnknown()
	})
	return details.outcome == history.OK && strings.Contains(details.Body, c.id), hasAnswered
}

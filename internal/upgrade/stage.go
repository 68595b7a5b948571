package upgrade

import (
	"context"
	"net/http"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Stage is how far a cluster is on its way from Nacos 1.x.
type Stage int

const (
	Unknown Stage = iota // a node does not answer, or all are of 1.x
	// Leaving1x means that some members are newer, but not all have switched to the data model of 2.0. Writes of persistent naming
	// data can then stop Raft on all nodes.
	Leaving1x
	Beyond1x
)

// StageOf asks all nodes.
func StageOf(ctx context.Context, nodes []wire.HTTPOptions) Stage {
	var old, newer, silent bool
	for _, node := range nodes {
		metrics := members.Ask(ctx, node, api.GetUpgradeMetrics())
		if mode := modeIn(metrics); mode != nil && !mode.Upgraded {
			return Leaving1x
		}
		silent = silent || metrics.IsMissing() || metrics.Status == http.StatusServiceUnavailable
		for _, m := range members.List(ctx, node) {
			if release.Is1x(m.Version) {
				old = true
			} else if m.Version != "" {
				newer = true
			}
		}
	}
	switch {
	case old && newer:
		return Leaving1x
	case newer && !silent:
		return Beyond1x
	}
	return Unknown
}

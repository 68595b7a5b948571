package upgrade

import (
	"context"
	"net/http"
	"slices"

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
	var listed []api.Member
	for _, node := range nodes {
		listed = append(listed, members.List(ctx, node)...)
	}
	return StageWith(ctx, nodes, listed)
}

// StageWith is StageOf for a caller that has read the member lists.
func StageWith(ctx context.Context, nodes []wire.HTTPOptions, listed []api.Member) Stage {
	has1x := slices.ContainsFunc(listed, func(m api.Member) bool { return release.Is1x(m.Version) })
	hasNewer := slices.ContainsFunc(listed, func(m api.Member) bool { return m.Version != "" && !release.Is1x(m.Version) })
	if has1x && hasNewer {
		return Leaving1x
	}
	allAnswer := true
	for _, node := range nodes {
		metrics := members.Ask(ctx, node, api.GetUpgradeMetrics())
		if mode := modeIn(metrics); mode != nil && !mode.Upgraded {
			return Leaving1x
		}
		if metrics.IsMissing() || metrics.Status == http.StatusServiceUnavailable {
			allAnswer = false // that node may still be in the mode of 1.x
		}
	}
	if hasNewer && allAnswer {
		return Beyond1x
	}
	return Unknown
}

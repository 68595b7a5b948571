package harm

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Fact is something that a deployment may not show.
type Fact int

// The table takes Unknown for Yes.
const (
	Unknown Fact = iota
	No
	Yes
)

func factOf(is bool) Fact {
	if is {
		return Yes
	}
	return No
}

// Deployment has the facts that the table needs. In the zero value, all are unknown.
type Deployment struct {
	// Versions are those that the nodes report for themselves and for their members.
	Versions []string
	// Cluster is Yes also for one node that was started as a cluster.
	Cluster         Fact
	EmbeddedStorage Fact
	// MySQL is Yes for MariaDB too.
	MySQL Fact
	// HalfwayFrom1x is the stage upgrade.Leaving1x.
	HalfwayFrom1x Fact
	// StoppedRaft is whether a node shows a Raft group with an error or without a leader. It is Unknown if no member is listed as up.
	StoppedRaft Fact

	// Only RiskOfManyConfigs finds these facts.
	nacos, configsOfOthers, noSnapshot Fact
}

// WithAnyRelease returns the deployment for a run in which the nodes may get other releases while its data exists.
func (d Deployment) WithAnyRelease() Deployment {
	d.Versions = nil
	return d
}

// StoresConfigsWithRaft is true only if the deployment has shown that it is a cluster with embedded storage.
func (d Deployment) StoresConfigsWithRaft() bool { return d.Cluster == Yes && d.EmbeddedStorage == Yes }

// configGroup is the Raft group that replicates the embedded database.
const configGroup = "nacos_config"

// Examine asks the nodes of a deployment. It only reads.
func Examine(ctx context.Context, nodes []wire.HTTPOptions) Deployment {
	// A server without HTTP shows nothing.
	nodes = slices.DeleteFunc(slices.Clone(nodes), func(node wire.HTTPOptions) bool { return node.Address == "" })
	var all []shown
	for _, node := range nodes {
		all = append(all, ask(ctx, node))
	}
	d := Deployment{
		Cluster:         ofAny(all, shown.isCluster),
		EmbeddedStorage: ofAny(all, shown.hasEmbeddedStorage),
		MySQL:           ofAny(all, shown.hasMySQL),
		HalfwayFrom1x:   No,
	}
	var listed []api.Member
	for _, s := range all {
		d.Versions = append(d.Versions, s.versions()...)
		listed = append(listed, s.members...)
	}
	if len(members.StoppedGroupsIn(listed)) > 0 {
		d.StoppedRaft = Yes
	} else if slices.ContainsFunc(listed, isUp) {
		d.StoppedRaft = No
	}
	if upgrade.StageWith(ctx, nodes, listed) == upgrade.Leaving1x {
		d.HalfwayFrom1x = Yes
	} else if slices.ContainsFunc(all, shown.mayHideStage) {
		d.HalfwayFrom1x = Unknown
	}
	return d
}

func isUp(m api.Member) bool { return m.State == "UP" }

// ofAny returns Yes if one node says so, and otherwise No if one node says so.
func ofAny(all []shown, fact func(shown) Fact) (strongest Fact) {
	for _, s := range all {
		strongest = max(strongest, fact(s))
	}
	return strongest
}

// shown is what one node says about itself. Parts that it does not show are empty.
type shown struct {
	version, mode, platform string
	// showsPlatform is true since Nacos 2.2, whose state has an empty platform if none is set.
	showsPlatform bool
	members       []api.Member
}

func ask(ctx context.Context, node wire.HTTPOptions) shown {
	state := members.State(ctx, node)
	text := func(name string) string {
		value, _ := state[name].(string)
		return value
	}
	_, showsPlatform := state["datasource_platform"]
	return shown{
		version:       text("version"),
		mode:          members.StartMode(state),
		platform:      text("datasource_platform"),
		showsPlatform: showsPlatform,
		members:       members.List(ctx, node),
	}
}

func (s shown) versions() []string {
	all := []string{s.version}
	for _, m := range s.members {
		all = append(all, m.Version)
	}
	return slices.DeleteFunc(all, func(version string) bool { return version == "" })
}

func (s shown) isCluster() Fact {
	switch {
	case len(s.members) > 1 || s.mode == members.ClusterMode || s.hasGroup(configGroup):
		return Yes
	case len(s.members) == 1 || s.mode == members.StandaloneMode:
		return No
	}
	return Unknown
}

func (s shown) hasEmbeddedStorage() Fact {
	showsGroups := slices.ContainsFunc(s.members, func(m api.Member) bool { return len(m.RaftGroups) > 0 })
	namesDatabase := s.platform != "" && !strings.EqualFold(s.platform, "derby")
	switch {
	case s.isCluster() == Yes && showsGroups: // a single server uses its embedded database without Raft
		return factOf(s.hasGroup(configGroup))
	case namesDatabase:
		return No
	case s.isCluster() == No && s.showsPlatform:
		return Yes
	}
	return Unknown // without a platform, a cluster can have either storage
}

func (s shown) hasMySQL() Fact {
	switch {
	case s.hasEmbeddedStorage() == Yes:
		return No
	case s.platform != "":
		return factOf(strings.EqualFold(s.platform, "mysql"))
	}
	return Unknown
}

func (s shown) hasGroup(name string) bool {
	return slices.ContainsFunc(s.members, func(m api.Member) bool {
		_, has := m.RaftGroups[name]
		return has
	})
}

// mayHideStage reports whether a node could be halfway from 1.x without showing it. The releases that take this way show their
// version and their start mode to anybody, so a server without a state is none of them.
func (s shown) mayHideStage() bool {
	hasModelOf1x := release.Between(s.version, "1.0.0", "3.0.0") && !upgrade.LacksDoubleWrite(s.version)
	return hasModelOf1x && s.mode == members.ClusterMode && len(s.members) == 0
}

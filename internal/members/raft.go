package members

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A member shows a Raft group only once that group has had a leader or an error. A single server that returns with another address
// is no longer a member of its own groups, so it elects no leader, and shows no group at all. It is UP nevertheless, and lists only the
// persistent data of its last Raft snapshot, if it has one. So the groups that a member shows prove nothing without the groups that
// its release must have.
//
// A server that is the only member also fails to show groups that work. If a group elects its leader before its own start has ended,
// the report of that leader is lost until the next restart. On a busy machine, that happens in about one start of three. It spares
// the group of the persistent instances, which starts first, and so takes much longer to report.
//
// Source: the callers of addRequestProcessors in nacos 1.4.0 to 3.0.3, JRaftProtocol.init and NacosStateMachine.onLeaderStart; both
// cases were measured on 2.5.1.

const (
	groupOf14     = "naming_persistent_service"
	instanceGroup = "naming_persistent_service_v2"
)

// groupsOf2 are created together, so a change of the address stops all of them.
var groupsOf2 = []string{"naming_instance_metadata", instanceGroup, "naming_service_metadata"}

// RequiredGroups returns the Raft groups of naming that a node of a version must have. state is the State of its cluster, and may be nil.
func RequiredGroups(version string, state map[string]any) []string {
	switch {
	case state["function_mode"] == "config":
		return nil
	case release.Compare(version, "2.0.0") >= 0:
		return slices.Clone(groupsOf2)
	case release.Compare(version, "1.4.0") >= 0 && StartMode(state) != StandaloneMode:
		return []string{groupOf14}
	}

	return nil
}

// MissingGroups returns the RequiredGroups that a member does not show. The only member may have lost the report of one group, and
// in 1.4 it may be a single server that hides its mode.
func MissingGroups(m api.Member, required []string, isOnly bool) []string {
	missing := slices.DeleteFunc(slices.Clone(required), func(name string) bool {
		_, isShown := m.RaftGroups[name]
		return isShown
	})

	if isOnly && len(missing) == 1 && missing[0] != instanceGroup {
		return nil
	}

	return missing
}

// DoubtfulGroups describes the groups that a member does not show beside other required groups, so that a lost report can explain
// them. It is empty if the member shows all required groups, or none.
func DoubtfulGroups(m api.Member) string {
	showsNone := len(m.MissingGroups) == len(groupsOf2) || slices.Contains(m.MissingGroups, groupOf14)
	if len(m.MissingGroups) == 0 || showsNone {
		return ""
	}

	return m.Address + " does not show whether Raft has a leader for " + strings.Join(m.MissingGroups, " and ") +
		"; if it has one, a restart shows that"
}

// addMissingGroups completes the member list of a node. It asks for the state only if a member may lack a group.
func addMissingGroups(ctx context.Context, node wire.HTTPOptions, listed []api.Member) {
	state := sync.OnceValue(func() map[string]any { return State(ctx, node) })
	isOnly := len(listed) == 1

	for i, m := range listed {
		version := m.Version
		if version == "" && isOnly { // in a cluster, that is a member which has not reported yet
			version, _ = state()["version"].(string)
		}

		if len(MissingGroups(m, RequiredGroups(version, nil), isOnly)) > 0 {
			listed[i].MissingGroups = MissingGroups(m, RequiredGroups(version, state()), isOnly)
		}
	}
}

// StoppedGroups returns the Raft groups that have an error or no leader at a member that is up, or that have never started there.
// Each has a description.
func StoppedGroups(ctx context.Context, nodes []wire.HTTPOptions) map[string]string {
	var listed []api.Member
	for _, node := range nodes {
		listed = append(listed, List(ctx, node)...)
	}
	return StoppedGroupsIn(listed)
}

// StoppedGroupsIn is StoppedGroups for member lists that have been read.
func StoppedGroupsIn(listed []api.Member) map[string]string {
	stopped := map[string]string{}
	for _, m := range listed {
		if cmp.Or(m.State, "UP") != "UP" { // what it last reported is out of date
			continue
		}
		if DoubtfulGroups(m) == "" {
			for _, name := range m.MissingGroups {
				stopped[name] = cmp.Or(stopped[name], "has had no leader since the start of "+m.Address+", as after a change of its IP address")
			}
		}
		for name, group := range m.RaftGroups {
			if group.ErrMsg != "" {
				stopped[name] = fmt.Sprintf("has stopped at %s: %s", m.Address, plaintext.Cut(group.ErrMsg, 200))
			} else if group.Leader == "" && stopped[name] == "" {
				stopped[name] = "has no leader at " + m.Address
			}
		}
	}
	return stopped
}

// DescribeGroups returns one phrase for each description of StoppedGroups, with the groups that share it.
func DescribeGroups(stopped map[string]string) (phrases []string) {
	names := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(stopped)) {
		names[stopped[name]] = append(names[stopped[name]], name)
	}

	for _, description := range slices.Sorted(maps.Keys(names)) {
		subject := "the Raft group " + names[description][0]
		if others := len(names[description]) - 1; others > 0 {
			subject += fmt.Sprintf(" (and %d more)", others)
		}
		phrases = append(phrases, subject+" "+description)
	}
	return phrases
}

package watch

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// storageGroup is the Raft group of the embedded storage.
const storageGroup = "nacos_config"

// workingGroups counts for each Raft group the members that are up, and show it with a leader and without an error.
type workingGroups map[string]int

func workingIn(listed []api.Member) workingGroups {
	type seat struct{ group, member string }
	counted := map[seat]bool{}
	working := workingGroups{}
	for _, m := range listed {
		for name, group := range m.RaftGroups {
			works := m.State == "UP" && group.Leader != "" && group.ErrMsg == ""
			if works && !counted[seat{name, m.Address}] {
				counted[seat{name, m.Address}] = true
				working[name]++
			}
		}
	}
	return working
}

func (o *Observer) readGroups(ctx context.Context) (Groups, workingGroups) {
	var listed []api.Member
	for _, node := range o.Addresses() {
		listed = append(listed, members.List(ctx, node)...)
	}

	hasGroups := func(m api.Member) bool { return len(m.RaftGroups) > 0 }
	groups := Groups{Shown: slices.ContainsFunc(listed, hasGroups), Stopped: members.StoppedGroupsIn(listed)}
	for _, m := range listed {
		if members.DoubtfulGroups(m) != "" {
			groups.Unseen = append(groups.Unseen, m.MissingGroups...)
		}
	}
	if len(listed) == 0 {
		version := members.Version(ctx, o.Addresses()[0])
		groups.AreHidden = release.Compare(version, "1.4.0") >= 0 && upgradefacts.HasRaftLog(version, len(o.nodes) > 1)
	}
	return groups, workingIn(listed)
}

// Groups reads the Raft groups, and waits for an election if some do not work yet.
func (o *Observer) Groups(ctx context.Context) (groups Groups) {
	const electionTime = 30 * time.Second
	poll.Until(ctx, electionTime, time.Second, func() bool {
		var working workingGroups
		groups, working = o.readGroups(ctx)
		groups.Unseen = append(groups.Unseen, o.unseenGroups(ctx, working)...)

		// A member list does not come back by waiting.
		return len(groups.stoppedSince(o.stopped)) == 0 && (len(groups.Unseen) == 0 || groups.AreHidden)
	})
	return groups
}

// unseenGroups returns the groups that fewer members show as working than before, although the servers must still have them. A single
// member can lose the report of a group at each start, so only its api.Member.MissingGroups count.
func (o *Observer) unseenGroups(ctx context.Context, now workingGroups) []string {
	fewer := slices.DeleteFunc(slices.Sorted(maps.Keys(o.working)), func(name string) bool {
		return now[name] >= o.working[name] || o.working[name] == 1
	})
	if len(fewer) == 0 {
		return nil
	}

	state := members.State(ctx, o.Addresses()[0])
	return slices.DeleteFunc(fewer, func(name string) bool { return now[name] == 0 && rightlyLacks(state, name) })
}

// rightlyLacks reports whether the state of a node shows that it need not have a group: it has got an older release, or an external database.
func rightlyLacks(state map[string]any, group string) bool {
	if group == storageGroup {
		platform, _ := state["datasource_platform"].(string)
		return platform != "" && !strings.EqualFold(platform, "derby")
	}

	version, _ := state["version"].(string)
	return version != "" && !slices.Contains(members.RequiredGroups(version, state), group)
}

// stoppedSince returns the names of the groups that do not work, and did earlier.
func (g Groups) stoppedSince(earlier map[string]string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(g.Stopped)), func(name string) bool { return earlier[name] != "" })
}

func examineGroups(r *Record, s Stop) invariant.Result {
	before := r.Start.Groups.Stopped
	if names := s.Groups.stoppedSince(before); len(names) > 0 {
		problem := s.Groups.Stopped[names[0]]
		lines := []string{"the Raft group " + names[0] + " " + problem}
		isSuspect := func(n Node) bool { return upgradefacts.IsUnreadableRaftLog(n.Version, problem) }
		return failure("stopped", append(lines, explainRaftLogs(s.Nodes, isSuspect)...))
	}

	unseen := s.Groups.Unseen
	if r.Cleaned != nil {
		if names := r.Cleaned.stoppedSince(before); len(names) > 0 {
			return result(reports.Fail, "stopped", "after the clean-up, the Raft group %s %s", names[0], r.Cleaned.Stopped[names[0]])
		}
		unseen = slices.Concat(unseen, r.Cleaned.Unseen)
	}

	switch {
	case s.Groups.AreHidden:
		return unreadBecause(reports.ObstacleNoAdministrator, "no node shows its Raft groups; name an administrator with --user")
	case len(unseen) > 0:
		return unreadBecause("", "not all members show that these Raft groups work: "+some(unseen)+
			"\nA node that starts on a busy machine can fail to report a group that works. Its next restart then shows that group.")
	case s.Groups.Shown:
		return passed
	case r.Start.Groups.Shown:
		return unreadBecause(reports.ObstacleNoAdministrator, "no node shows its Raft groups any more; Nacos 3 needs an administrator for that (--user)")
	}
	return result(reports.Inapplicable, "no-data", "the nodes do not show Raft groups")
}

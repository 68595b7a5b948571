package harm

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A starting node of a cluster with embedded storage replays its Raft log, and meanwhile deletes the files from
// which it serves configurations. With many changes in the log, it does not write those files again. A Raft snapshot ends that risk.
// Source: nacos 2.5.1 EmbeddedDumpService.init and ConfigCacheService.dumpWithMd5; measured on 2.5.1.

// CompactedReleases are the releases that Compact asks for a snapshot. To try a release, set Compacts in its row, name it in
// docs/safety.md, and run its cell with "cluster-embedded" and "writing" in the name. Only tests change the list.
var CompactedReleases = release.Versions(func(r release.Release) bool { return r.Compacts })

// Compaction is the result of Compact.
type Compaction int

const (
	NotNeeded    Compaction = iota // the deployment has not shown that it is a cluster with embedded storage
	NotCompacted                   // the changes stay in the Raft log until Nacos takes its next snapshot
	Requested                      // all members have accepted the request, over an API that reports no failure
	Compacted                      // all members have written a snapshot
)

// Sentence is for the user. It is empty for NotNeeded.
func (c Compaction) Sentence() string {
	switch c {
	case NotCompacted:
		return "The changes stay in the Raft log of the embedded storage for up to 30 minutes. " +
			"Until then, a node that restarts may not serve your newest configurations."
	case Requested:
		return "Each node was told to write a Raft snapshot, so that a restart does not replay the changes of this run. " +
			"Nacos 3 reports a snapshot that fails only in alipay-jraft.log: look there before you restart a node within 30 minutes."
	case Compacted:
		return "Each node has written a Raft snapshot, so a restart does not replay the changes of this run."
	}
	return ""
}

// IsCompactable reports whether Compact asks the deployment for a Raft snapshot.
func (d Deployment) IsCompactable() bool {
	isUntried := func(version string) bool { return !slices.Contains(CompactedReleases, release.Name(version)) }
	hasTriedReleases := len(d.Versions) > 0 && !slices.ContainsFunc(d.Versions, isUntried)
	return d.StoresConfigsWithRaft() && hasTriedReleases && d.HalfwayFrom1x == No && d.StoppedRaft == No
}

// Compact makes each member of a cluster with embedded storage write a Raft snapshot, as Nacos does by itself every 30 minutes.
// It needs only one of the nodes, and an administrator.
func Compact(ctx context.Context, nodes []wire.HTTPOptions) Compaction {
	d := Examine(ctx, nodes)
	if !d.StoresConfigsWithRaft() {
		return NotNeeded
	}

	node := nodes[0]
	self, version, listed := d.membersToCompact(ctx, node)
	if len(listed) == 0 {
		return NotCompacted
	}

	// A node delays the requests to its database while it copies the database, so the members are asked in turn.
	for _, member := range listed {
		for _, group := range groupsToCompact(self) {
			answer := RequestSnapshot(ctx, node, version.WriteRaftSnapshotOf(member, group))
			if !answer.Acknowledged() {
				return NotCompacted
			}
		}
	}

	if version == api.V3 {
		return Requested
	}
	return Compacted
}

// membersToCompact returns the member that answers, its API, and all members. It returns no members unless each of them can be asked.
func (d Deployment) membersToCompact(ctx context.Context, node wire.HTTPOptions) (self api.Member, _ *api.Version, all []api.Member) {
	if !d.IsCompactable() {
		return self, nil, nil
	}

	self, version := members.Self(ctx, node)
	listed := members.List(ctx, node)
	// V3 would report success for a member that is down.
	isAway := func(m api.Member) bool { return !isUp(m) || m.RaftAddress == "" }
	if version == nil || slices.ContainsFunc(listed, isAway) {
		return self, nil, nil
	}
	return self, version, listed
}

// lacksSnapshot finds out beforehand whether Compact would fail.
//
// An account may read the members without the permission to write, and a gateway may block the route. So it sends the request of Compact
// for a group that does not exist. Nacos checks the permission, looks the group up, and does nothing. V3 hides that failure too.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/distributed/raft/JRaftMaintainService.java; measured on 2.5.1.
func lacksSnapshot(ctx context.Context, d Deployment, nodes []wire.HTTPOptions) Fact {
	const unknownGroup = "nacos-tck-no-such-group"

	_, version, listed := d.membersToCompact(ctx, nodes[0])
	if len(listed) == 0 {
		return Yes
	}

	a := members.Ask(ctx, nodes[0], version.WriteRaftSnapshotOf(listed[0], unknownGroup))
	if version == api.V3 {
		return factOf(!a.Acknowledged())
	}
	return factOf(a.Status != http.StatusOK || !strings.Contains(a.Body, unknownGroup))
}

// groupsToCompact leaves the groups of naming alone, except in Nacos 2.0. Its nodes write the services of a replayed log to the files
// of 1.x too, and can then stay in the mode of 1.x.
func groupsToCompact(self api.Member) []string {
	if release.Matches(self.Version, "2.0") && len(self.RaftGroups) > 0 {
		return slices.Sorted(maps.Keys(self.RaftGroups))
	}
	return []string{configGroup}
}

// RequestSnapshot returns the last answer to a request for a snapshot. Nacos waits 5 s for the member, whose snapshot goes on after
// that time. A later request then succeeds at once if nothing has changed.
func RequestSnapshot(ctx context.Context, node wire.HTTPOptions, r api.Request) api.Answer {
	const answerTime, limit, pause = 15 * time.Second, 20 * time.Second, 5 * time.Second
	var answer api.Answer
	poll.Until(ctx, limit, pause, func() bool {
		answer = api.HTTPAnswer(node.Send(ctx, r.HTTPRequest, answerTime))
		return !isStillWriting(answer)
	})
	return answer
}

// isStillWriting recognizes the texts of JRaft for a time-out, and for a snapshot that is in progress.
func isStillWriting(a api.Answer) bool {
	text := strings.ToLower(a.Body)
	isBusy := strings.Contains(text, "timeout") || strings.Contains(text, "timed out") || strings.Contains(text, "another snapshot")
	return a.Status == http.StatusOK && isBusy
}

// Package prepare makes a cluster of Nacos 1.4 ready for the step to 2.0 or 2.1.
//
// A new node converts the settings of a service (threshold, metadata, selector and health checks) only when it applies a write of that
// service from the Raft log. Settings that are older than the last Raft snapshot are silently lost. So the members first write a Raft
// snapshot, which also lets them leave their logs behind, and then the settings are written again.
//
// Source: nacos 2.0.4 Service.update is the only caller of doubleWriteMetadataToV2 for a service that stays; measured from 1.4.8 to 2.0.4.
package prepare

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// IsNeeded reports whether a cluster must be prepared for a step. Releases before 1.4 have no log of JRaft.
func IsNeeded(from, to string) bool {
	return is14(from) && release.Compare(to, "2.0.0") >= 0 && !upgradefacts.LacksDoubleWrite(to)
}

func is14(version string) bool { return release.Between(version, "1.4.0", "2.0.0") }

// ErrNotReady is the cause of the errors before the first write.
var ErrNotReady = errors.New("nothing was written")

var errNoMemberList = errors.New("expected the member list, found none: name an administrator with --user")

// NameAllNodes is the advice for a member that is not named, or cannot be read.
const NameAllNodes = "name all nodes with --target, and make sure that each can be read, if needed with --user"

// Nodes is Cluster after a check that the nodes are all members, and have the same settings.
func Nodes(ctx context.Context, nodes []*fixtures.Target, rate int, progress func(string)) (services int, err error) {
	if err := members.CheckNamed(ctx, fixtures.HTTPOptionsOf(nodes)); err != nil {
		return 0, fmt.Errorf("%w: %s; %w", err, NameAllNodes, ErrNotReady)
	}
	if err := CheckSettings(ctx, nodes, rate); err != nil {
		return 0, err
	}

	return Cluster(ctx, nodes[0], rate, progress)
}

// Cluster prepares all members of the cluster of a node, and returns the number of services that it has written. It changes no value,
// and can be repeated. rate limits the requests per second, and is 0 for no limit.
func Cluster(ctx context.Context, node *fixtures.Target, rate int, progress func(string)) (services int, err error) {
	listed := members.List(ctx, node.HTTPOptions())
	if err := checkMembers(listed); err != nil {
		return 0, fmt.Errorf("%w; %w", err, ErrNotReady)
	}

	if err := WriteRaftSnapshots(ctx, node.HTTPOptions(), progress); err != nil {
		return 0, err
	}

	progress("writing the settings of the services again, with their present values")
	return restore.RewriteServices(ctx, node, restore.Options{Rate: rate, Progress: progress})
}

// CheckSettings refuses nodes that do not show the settings of all services, or disagree on them, because Cluster
// would keep only the values of the first node.
func CheckSettings(ctx context.Context, nodes []*fixtures.Target, rate int) error {
	found, err := capture.Take(ctx, nodes, capture.Options{Rate: rate, OnlyServices: true})
	if err != nil || (found.Version() != "" && !is14(found.Version())) { // Cluster refuses other releases
		return err
	}

	for _, u := range found.Unread() {
		if snapshot.Hides(u) {
			return fmt.Errorf("expected each node to show all services, but could not read %s; %s; %w",
				snapshot.DescribeUnread(u), NameAllNodes, ErrNotReady)
		}
	}

	var disputed snapshot.Table
	for _, d := range found.About().Disagreements {
		if kind := snapshot.Kind(d.Kind); kind == snapshot.Settings || kind == snapshot.Cluster {
			disputed.Add("disagree", snapshot.DescribeDisagreement(d))
		}
	}
	if disputed.Len() == 0 {
		return nil
	}

	return fmt.Errorf("expected the same settings at all nodes, found:\n%sSave the right values at each node, because Nacos 1.4 shows "+
		"the metadata of a cluster only at the node that took the write; %w", disputed.String(), ErrNotReady)
}

// checkMembers demands a healthy cluster, because a write in any other can leave a log entry that 2.0 cannot apply.
func checkMembers(listed []api.Member) error {
	switch len(listed) {
	case 0:
		return errNoMemberList
	case 1:
		return errors.New("expected a cluster, found a single server: it needs snapshot restore after the upgrade instead")
	}

	for _, m := range listed {
		if m.State != "UP" {
			return fmt.Errorf("expected all members to be UP, found %s %s: repair that first", m.Address, m.State)
		}
		if !is14(m.Version) {
			return fmt.Errorf("expected Nacos 1.4 on all members, found %q on %s: this comes before the first node is replaced",
				m.Version, m.Address)
		}
	}

	stopped := members.StoppedGroupsIn(listed)
	if names := slices.Sorted(maps.Keys(stopped)); len(names) > 0 {
		return fmt.Errorf("expected Raft to work, but the group %s %s: repair that first", names[0], stopped[names[0]])
	}
	return nil
}

// WriteRaftSnapshots lets each member of the cluster of a node write a snapshot of each Raft group. The node must have HTTP v1.
func WriteRaftSnapshots(ctx context.Context, node wire.HTTPOptions, progress func(string)) error {
	listed := members.List(ctx, node)
	if len(listed) == 0 {
		return errNoMemberList
	}

	for _, member := range listed {
		progress("writing a Raft snapshot at " + member.Address)
		if err := writeRaftSnapshot(ctx, node, member); err != nil {
			return err
		}
	}
	return nil
}

// writeRaftSnapshot repeats its request, because Nacos waits only 5 s for a member, whose snapshot goes on after that time.
func writeRaftSnapshot(ctx context.Context, node wire.HTTPOptions, member api.Member) error {
	const limit, pause, answerTime = 20 * time.Second, 5 * time.Second, 15 * time.Second

	var answer api.Answer
	isWritten := poll.Until(ctx, limit, pause, func() bool {
		answer = api.HTTPAnswer(node.Send(ctx, api.V1.WriteRaftSnapshot(member).HTTPRequest, answerTime))
		return answer.Acknowledged()
	})
	if !isWritten {
		return fmt.Errorf("expected %s to write a Raft snapshot, found the answer %d %.200s%s: read its logs/alipay-jraft.log",
			member.Address, answer.Status, answer.Body, answer.Err)
	}
	return nil
}

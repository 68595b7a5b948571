package capture

import (
	"context"
	"errors"
	"maps"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// readRaftGroups records the data of naming as unread if its Raft groups do not work at the node, because the node then lists what it
// happens to have without any error. This comes before those lists, which a leader that is elected later cannot repair.
func (r *reader) readRaftGroups(ctx context.Context) {
	required := members.RequiredGroups(r.state.Version(), members.State(ctx, r.node.HTTPOptions()))
	if len(required) == 0 {
		return
	}

	var stopped map[string]string
	var doubt error
	poll.Until(ctx, client.RetryTime, client.RetryPause, func() bool { // an election takes a moment
		stopped, doubt = r.stoppedGroups(ctx, required)
		return len(stopped) == 0
	})
	if len(stopped) == 0 {
		if r.options.NeedsAllGroups {
			r.unread(seed.Unread{Part: snapshot.PartRaftGroups}, doubt)
		}
		return
	}

	cause := errors.New(strings.Join(members.DescribeGroups(stopped), "; ") + "; nacos-tck doctor says what to do")
	r.unread(seed.Unread{Part: snapshot.PartServices}, cause)
	if !r.options.OnlyServices {
		r.unread(seed.Unread{Part: snapshot.PartSwitches}, cause)
	}
}

// stoppedGroups returns only groups of naming, because a node whose group for configurations has stopped fails to read them. doubt says
// why a required group is neither known to work nor known to have stopped.
func (r *reader) stoppedGroups(ctx context.Context, required []string) (stopped map[string]string, doubt error) {
	decode := func(a api.Answer, _ map[string]string) (api.Member, error) {
		self := a.Self()
		return self, client.Require(self.Address != "", "a member")
	}
	self, isShown := client.Decode(ctx, r.Client, r.API.GetSelf(), decode).Get(client.Into(&doubt))
	if !isShown {
		return nil, doubt
	}

	self.State = "UP" // it has just answered
	if len(members.MissingGroups(self, required, false)) > 0 {
		isOnly := len(members.List(ctx, r.node.HTTPOptions())) == 1
		self.MissingGroups = members.MissingGroups(self, required, isOnly)
	}
	if text := members.DoubtfulGroups(self); text != "" {
		doubt = errors.New(text)
	}

	stopped = members.StoppedGroupsIn([]api.Member{self})
	maps.DeleteFunc(stopped, func(name, _ string) bool { return !strings.HasPrefix(name, "naming_") })

	return stopped, doubt
}

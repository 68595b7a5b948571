package aging

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire"
)

// firstCleaning is the time from the start of Nacos to its first search for empty services, and cleaningPeriod the time to the next.
// Source: nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java
const (
	firstCleaning  = 30 * time.Second
	cleaningPeriod = time.Minute
)

// RecordAfterRestart stores the items of naming twice, because Nacos loads a snapshot with other code than the log after it.
func RecordAfterRestart(ctx context.Context, r *send.Run, planned map[string]bool, rec *engine.Recorder) error {
	if r.Target.Restart == nil {
		return engine.NotApplicable("the check restarts the server: use --dist or --process")
	}

	r.AllowRequests(oldRequests)
	inSnapshot := oldGroups(ctx, r, rec, planned, RestartedScenario, " before a snapshot")
	inLog := oldGroups(ctx, r, rec, planned, RestartedScenario, " after a snapshot")
	defer closeGroups(r, slices.Concat(inSnapshot, inLog))

	inLog = slices.DeleteFunc(inLog, func(g oldGroup) bool { return g.item.Area != operations.NamingArea })
	groups := slices.Concat(inSnapshot, inLog)

	r.AwaitStorage(ctx)
	began := time.Now()
	forEachCopy(ctx, inSnapshot, func(c *oldCopy) { c.create(ctx) })
	hasSnapshotAnswer := requestSnapshot(ctx, r)
	created := time.Now()
	forEachCopy(ctx, inLog, func(c *oldCopy) { c.create(ctx) })
	isLoaded := r.AwaitStorage(ctx)

	// A server that counts the time before its restart then finds the items expired in its first search.
	poll.Sleep(ctx, time.Until(created.Add(cleaningPeriod-firstCleaning)))

	restart := origin{began: time.Now()}
	if err := r.Target.Restart(ctx); err != nil {
		return engine.Untestable("a server that starts again is needed: %w", err)
	}
	r.CloseClients()
	poll.Until(ctx, client.LoadTime, time.Second, isLoaded)
	restart.ended = time.Now()

	// After a quick start, the same run of a job finds the data each time.
	if restart.ended.Sub(restart.began) >= firstCleaning {
		restart.period = cleaningPeriod
	}

	var doubt string
	if r.Target.RestartDoubt != nil {
		doubt = r.Target.RestartDoubt()
	}

	forEachCopy(ctx, groups, func(c *oldCopy) {
		if c.item.Area == operations.NamingArea {
			c.limit("the set-up", restart.began.Sub(began), longestCreation)
			if !hasSnapshotAnswer {
				c.noteSlowness("the request for a snapshot got no answer")
			}
			c.noteDoubt("%s", doubt)
		}
		c.commands = append(c.commands, "# restart the server")
		c.age(ctx, &restart)
	})
	recordGroups(ctx, r, groups, rec)
	return nil
}

var raftLeader = regexp.MustCompile(`"leader":\s*("[^"]+")`)

// requestSnapshot makes a server with Raft write the snapshots that it otherwise writes every 30 minutes.
func requestSnapshot(ctx context.Context, r *send.Run) (isAnswered bool) {
	route := r.Line.Steps["get-self"]
	if route == nil {
		return true
	}

	self := r.NewAttempt(send.BriefWaits).Send(ctx, route, nil)
	leader := raftLeader.FindStringSubmatch(self.Body)
	if leader == nil {
		return !self.IsMissing()
	}

	request := wire.HTTPRequest{
		Method: http.MethodPost, Path: "/v1/core/ops/raft", Header: map[string]string{"Content-Type": "application/json"},
		Body: fmt.Sprintf(`{"command":"doSnapshot","value":%s}`, leader[1]),
	}
	if route.API == "v3" {
		request.Path = "/v3/admin/core/ops/raft"
	}
	return r.Target.HTTPOptions().Send(ctx, request, longestSteps).Status != 0
}

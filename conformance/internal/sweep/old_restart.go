package sweep

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
)

// firstCleaning is the time from the start of Nacos to its first search for empty services, and cleaningPeriod the time to the next.
// Source: nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java
const (
	firstCleaning  = 30 * time.Second
	cleaningPeriod = time.Minute
)

// recordAgingAfterRestart stores the items of naming twice, because Nacos loads a snapshot with other code than the log after it.
func (r *run) recordAgingAfterRestart(ctx context.Context, rec *engine.Recorder) error {
	if r.target.Restart == nil {
		return engine.NotApplicable("the check restarts the server: use --dist or --process")
	}

	inSnapshot := r.oldGroups(ctx, rec, RestartedDataScenario, " before a snapshot")
	inLog := r.oldGroups(ctx, rec, RestartedDataScenario, " after a snapshot")
	defer r.closeGroups(slices.Concat(inSnapshot, inLog))

	inLog = slices.DeleteFunc(inLog, func(g oldGroup) bool { return g.item.Area != description.NamingArea })
	groups := slices.Concat(inSnapshot, inLog)

	r.awaitStorage(ctx)
	began := time.Now()
	forEachCopy(ctx, inSnapshot, func(c *oldCopy) { c.create(ctx) })
	hasSnapshotAnswer := r.requestSnapshot(ctx)
	created := time.Now()
	forEachCopy(ctx, inLog, func(c *oldCopy) { c.create(ctx) })
	isLoaded := r.awaitStorage(ctx)

	// A server that counts the time before its restart then finds the items expired in its first search.
	poll.Sleep(ctx, time.Until(created.Add(cleaningPeriod-firstCleaning)))

	restart := origin{began: time.Now()}
	if err := r.target.Restart(ctx); err != nil {
		return engine.Untestable("a server that starts again is needed: %w", err)
	}
	r.closeClients()
	poll.Until(ctx, client.LoadTime, time.Second, isLoaded)
	restart.ended = time.Now()

	// After a quick start, the same run of a job finds the data each time.
	if restart.ended.Sub(restart.began) >= firstCleaning {
		restart.period = cleaningPeriod
	}

	var doubt string
	if r.target.RestartDoubt != nil {
		doubt = r.target.RestartDoubt()
	}
	if !hasSnapshotAnswer {
		doubt = "the request for a snapshot got no answer"
	}

	forEachCopy(ctx, groups, func(c *oldCopy) {
		if c.item.Area == description.NamingArea {
			c.limit("the set-up", restart.began.Sub(began), longestCreation)
			c.noteDoubt("%s", doubt)
		}
		c.commands = append(c.commands, "# restart the server")
		c.age(ctx, &restart)
	})
	r.recordGroups(ctx, groups, rec)
	return nil
}

// awaitStorage writes a service and a persistent instance, and waits until the server shows both. The returned function reads them again.
func (r *run) awaitStorage(ctx context.Context) (areShown func() bool) {
	const marker = "tck-stored"
	writes := r.parse([]string{"create-service serviceType=false", "register ephemeral=false"})
	if c := (&testCase{route: writes[0].route, given: writes}); r.obstacleTo(c) != "" || r.lacksFeatureOf(c) {
		return func() bool { return true }
	}

	a := r.newAttempt(false)
	a.skipsUndo = true
	a.variables["metadata"] = `{"` + marker + `":"1"}`
	areShown = func() bool {
		service := a.send(ctx, r.steps["get-service"], nil)
		instance := a.send(ctx, r.steps["get-instance"], nil)
		return strings.Contains(service.Body, marker) && strings.Contains(instance.Body, marker)
	}

	for _, s := range writes {
		poll.Until(ctx, longestSteps, time.Second, func() bool { return outcomeOf(s.route, a.send(ctx, s.route, s.with).Answer) == accepted })
	}
	poll.Until(ctx, longestStall, time.Second, areShown)
	return areShown
}

var raftLeader = regexp.MustCompile(`"leader":\s*("[^"]+")`)

// requestSnapshot makes a server with Raft write the snapshots that it otherwise writes every 30 minutes.
func (r *run) requestSnapshot(ctx context.Context) (isAnswered bool) {
	route := r.steps["get-self"]
	if route == nil {
		return true
	}

	self := r.newAttempt(false).send(ctx, route, nil)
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
	return r.target.HTTPOptions().Send(ctx, request, longestSteps).Status != 0
}

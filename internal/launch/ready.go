package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	readyPause = 200 * time.Millisecond
	// answerTime is the time limit of a request to a server that has just started.
	answerTime = 15 * time.Second
)

// awaitWrites waits until what is written at any node can be read at every node. Servers say that they are ready long before: the
// first persistent instances of a new cluster of 1.4 are acknowledged, and never reach some nodes.
func (o Options) awaitWrites(ctx context.Context, nodes []*fixtures.Target) error {
	limit := cmp.Or(o.Wait, DefaultWait)
	switch {
	case nodes[0].HTTP == "":
		return nil
	case o.Official:
	case len(nodes) == 1:
		limit = min(limit, 5*time.Second)
	default:
		limit = min(limit, time.Minute)
	}
	version := fixtures.HTTPAPI(fixtures.NewRemote(nodes[0], o.Unsupported...))
	var problem error
	ready := poll.Until(ctx, limit, readyPause, func() bool {
		if problem = checkMembers(ctx, nodes); problem == nil {
			problem = tryWrites(ctx, version, nodes)
		}
		return problem == nil
	})
	switch {
	case ready || ctx.Err() != nil:
		return ctx.Err()
	case o.Official:
		return fmt.Errorf("waited for %v, the server is still not ready: %w", limit, problem)
	}
	o.Say("testing anyway, although %v", problem) // the checks say what is wrong
	return nil
}

// checkMembers returns an error until all nodes know each other, and writes are safe. Before that they disagree on who owns an
// instance.
func checkMembers(ctx context.Context, nodes []*fixtures.Target) error {
	if len(nodes) == 1 {
		return nil
	}
	for i, t := range nodes {
		if known := len(members.Healthy(ctx, t.HTTPOptions())); known > 0 && known < len(nodes) {
			return fmt.Errorf("node %d lists %d of %d nodes as healthy members", i, known, len(nodes))
		}
	}
	if risk := harm.Examine(ctx, fixtures.HTTPOptionsOf(nodes)).RiskOf(harm.PersistentNaming); risk.IsCertain() {
		return errors.New(risk.Reason())
	}
	return nil
}

// trial is a write with the read that shows it.
type trial struct {
	what        string
	write, read api.Request
	// text is in the answer to the read.
	text string
	// removals are sent in reverse order.
	removals []api.Request
}

// newTrials returns writes under a new name, because a service that was first used too early stays broken.
func newTrials(v *api.Version, inCluster bool) []trial {
	name := "nacos-tck-ready-" + redact.TestID(rand.Uint32())
	i := api.Instance{Service: api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: name}, IP: "127.63.0.2", Port: 9}
	i = i.With("ephemeral", strconv.FormatBool(!inCluster))
	trials := []trial{{"an instance", v.Register(i), v.ListInstances(i.Service), i.IP, []api.Request{v.DeleteService(i.Service), v.Deregister(i)}}}
	if c := (api.Config{DataID: name}); inCluster {
		trials = append(trials, trial{"a configuration", v.PublishConfig(c, "written"), v.GetConfig(c), "written", []api.Request{v.DeleteConfig(c)}})
	}
	return trials
}

func tryWrites(ctx context.Context, v *api.Version, nodes []*fixtures.Target) error {
	var group errgroup.Group
	for at := range nodes {
		for _, t := range newTrials(v, len(nodes) > 1) {
			group.Go(func() error { return t.run(ctx, at, nodes) })
		}
	}
	return group.Wait()
}

// run succeeds at once for data that the server does not have, or does not let this user write.
func (t trial) run(ctx context.Context, at int, nodes []*fixtures.Target) error {
	const replicationTime = 5 * time.Second
	switch a := ask(ctx, nodes[at], t.write); {
	case a.LacksRoute() || a.IsForbidden():
		return nil
	case !a.Acknowledged():
		return fmt.Errorf("node %d does not accept %s: it answers %d %.200s%s", at, t.what, a.Status, a.Body, a.Err)
	}
	var entries []*undo.Entry
	for _, r := range t.removals {
		entries = append(entries, &undo.Entry{Change: undo.NewChange("delete "+t.what, api.ClientForm.Apply(r))})
	}
	defer fixtures.Revert(entries, nodes[at])
	for i, node := range nodes {
		isShown := func() bool {
			return strings.Contains(ask(ctx, node, t.read).Body, t.text)
		}
		if !poll.Until(ctx, replicationTime, readyPause, isShown) {
			return fmt.Errorf("node %d does not show %s that node %d has accepted", i, t.what, at)
		}
	}
	return nil
}

func ask(ctx context.Context, node *fixtures.Target, r api.Request) api.Answer {
	return api.HTTPAnswer(node.HTTPOptions().Send(ctx, api.ClientForm.Apply(r).HTTPRequest, answerTime))
}

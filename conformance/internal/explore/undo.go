package explore

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// undoRequests returns the deletions for all that the steps may create. The last one must be sent first.
func undoRequests(steps sequence.Sequence, names sequence.Names, admin *api.Version) (requests []api.Request) {
	has := map[string]bool{}
	for _, step := range steps {
		for _, r := range (sequence.Call{Step: step, Names: names}).Undo(admin) {
			if key := r.Path + r.Query.Encode(); !has[key] {
				has[key] = true
				requests = append(requests, r)
			}
		}
	}
	return requests
}

// storedConfig is a kind of item without reads, so that its deletion is always sent. A read can miss a stored configuration: the cache
// of a busy server lacks it for many seconds, and older releases look elsewhere for one in the namespace public.
const storedConfig api.Item = "stored-config"

// undoAtEnd writes the deletions to the journal before the first step is sent.
func (p *player) undoAtEnd(steps sequence.Sequence) {
	for _, r := range undoRequests(steps, p.names, p.session.API) {
		description := fmt.Sprintf("delete an item of a test (%s)", r.Item)
		if r.Item == api.ConfigItem && p.side.has(r.Feature) {
			r.Item = storedConfig
		}
		err := p.session.UndoAtEnd(description, r)
		p.session.Require(err == nil, "a change that can be undone is needed: %v", err)
	}
	if published := p.side.removedOverGRPC(steps, p.names); len(published) > 0 {
		p.session.Cleanup(func(ctx context.Context) { p.removeOverGRPC(ctx, published) })
	}
}

// expireMetadata registers and deregisters each updated instance once more. Nacos drops operational metadata a minute after a
// deregistration, but keeps that of an instance which another has replaced, was part of a batch or has never existed.
func (p *player) expireMetadata(steps sequence.Sequence) {
	instances := steps.Updated(p.names)
	if p.side.IsDisposable || len(instances) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(p.side.ctx), client.RequestTimeout)
	defer cancel()
	for _, i := range instances { // one by one, because a registration in another cluster would replace the one before
		_ = client.Run(ctx, p.side.Target, p.rec, api.AnyHTTP, func(s *client.Session) { // it has no prerequisites
			s.CleanUpAfter(i.Service)
			s.Register("expire", i)
		})
	}
}

// removedOverGRPC returns the configurations that a client may publish over gRPC, but not delete over HTTP. By default, Nacos 3 lets
// only administrators do that. And in older releases, only gRPC has a namespace with the id public.
// The journal has only deletions over HTTP, so such a configuration stays after a killed run. Its data id begins with tck-config-.
func (side *side) removedOverGRPC(steps sequence.Sequence, names sequence.Names) (configs []api.Config) {
	for _, step := range steps {
		if step.Version() != api.GRPC || !step.Operation().ChangesConfig() {
			continue
		}
		c := sequence.Call{Step: step, Names: names}.Written()
		isBeyondHTTP := c.Namespace == api.DefaultNamespace || !side.has(side.Target.API.DeleteConfig(c).Feature)
		if isBeyondHTTP && !slices.Contains(configs, c) {
			configs = append(configs, c)
		}
	}
	return configs
}

// historyRows returns the most rows that an attempt adds to the history of configurations: one for each write and each deletion.
func (side *side) historyRows(steps sequence.Sequence) (rows int) {
	writes := slices.DeleteFunc(slices.Clone(steps), func(s sequence.Step) bool { return !s.Operation().ChangesConfig() })
	if side.IsDisposable || len(writes) == 0 {
		return 0
	}
	var names sequence.Names
	return len(writes) + len(undoRequests(writes, names, side.Target.API)) + len(side.removedOverGRPC(writes, names))
}

func (p *player) removeOverGRPC(ctx context.Context, configs []api.Config) {
	conn, err := session.Open(ctx, p.side.Target.GRPCOptions(), session.Setup("nacos-tck", wire.ModuleConfig), client.RequestTimeout)
	if err != nil {
		return // the journal has the deletions over HTTP
	}
	defer conn.Close()
	for _, c := range configs {
		if api.GRPCAnswer(conn.Request(ctx, api.GRPC.DeleteConfig(c).Payload)).Acknowledged() {
			p.session.LeavesHistory()
		}
	}
}

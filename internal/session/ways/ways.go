// Package ways finds out how a server lets a run register, read, publish, and create a service or a namespace. Every kind of run calls
// Find once, so that a route or a form of request that the server lacks stops only what tests that very thing.
//
// Find only chooses. It decides no verdict: each way that it avoids has checks of its own.
package ways

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say which writes Find may make. A caller allows only the kinds of writes that its run makes anyway, after it has asked
// package harm.
type Options struct {
	// Instances allows ephemeral instances, Configs configurations, whose history stays, Services empty services, which a cluster keeps
	// with Raft, and Namespaces namespaces.
	Instances, Configs, Services, Namespaces bool
	// UnknownNamespace allows an ephemeral instance in a namespace that does not exist, and namespaces if the server refuses that.
	// Without it, such an instance is assumed to work.
	UnknownNamespace bool
	// Has reports whether the server has a feature; see fixtures.Features. Without it, Find tries Target.API, or else v1, and gRPC.
	Has func(feature string) bool
	// Form is the only form to try, for a run that must send the same requests as another one. It may be nil.
	Form *api.Form
	// ShowTime is how long a read waits for an acknowledged write, by default 5 s.
	ShowTime time.Duration
}

// Find tries the ways with names of its own, and removes its data. What it cannot remove at once stays in Target.Undo. The caller stores the
// result in Target.Ways.
func Find(ctx context.Context, target *fixtures.Target, o Options) api.Ways {
	f := &finder{Options: o, target: target, http: wire.NewHTTPClient(target.HTTPOptions()), id: redact.TestID(rand.Uint32())}
	defer f.close(ctx)

	form, tried := f.findInstances(ctx)
	f.form = form
	f.instances = api.Ways{Tried: tried}

	others := sideBySide([]func(context.Context) []api.Way{f.findConfigs, f.findServices, f.findNamespaces},
		func(find func(context.Context) []api.Way) []api.Way { return find(ctx) })
	return api.Ways{Form: form, Tried: slices.Concat(tried, slices.Concat(others...))}
}

// finder is the state of Find.
type finder struct {
	Options
	target *fixtures.Target
	http   *wire.HTTPClient
	// id ends all names.
	id string
	// form and instances are the results of the first step, which the others use.
	form      api.Form
	instances api.Ways

	mu      sync.Mutex
	changes []*undo.Entry
}

// usual returns the version of the HTTP API that the run uses.
func (f *finder) usual() *api.Version { return cmp.Or(f.target.API, api.V1) }

// versions returns the versions that the server has, in the order of preference. needs returns the feature for a version.
func (f *finder) versions(needs func(*api.Version) string) (all []*api.Version) {
	usual := f.usual()
	for _, v := range []*api.Version{usual, api.V1, api.V3, api.V2, api.GRPC} {
		isServed := (v == usual && f.target.HTTP != "") || (v == api.GRPC && f.target.GRPC != "" && f.target.GRPCError == nil)
		if f.Has != nil {
			isServed = needs(v) != "" && f.Has(needs(v))
		}

		if isServed && needs(v) != "" && !slices.Contains(all, v) {
			all = append(all, v)
		}
	}
	return all
}

// unserved returns the problem of the usual version for a task, if the server does not have that version at all.
func (f *finder) unserved(served []*api.Version, tasks ...api.Task) (tried []api.Way) {
	if slices.Contains(served, f.usual()) {
		return nil
	}

	for _, task := range tasks {
		tried = append(tried, api.Way{Task: task, Name: f.usual().Name, Problem: "that API is not available"})
	}
	return tried
}

func forClients(v *api.Version) string        { return v.Client }
func forAdministrators(v *api.Version) string { return v.Admin }

// undoAtEnd records a deletion. Call it before the write. A server can have the write of a version without its deletion, so the
// deletion of the usual version is the alternative.
func (f *finder) undoAtEnd(description string, form api.Form, v *api.Version, deletion func(*api.Version) api.Request) *undo.Entry {
	var alternatives []api.Request
	if v != f.usual() {
		alternatives = append(alternatives, f.inForm(form, deletion(f.usual())))
	}

	change := undo.NewChange(description, f.inForm(form, deletion(v)), alternatives...)
	change.Expires = change.Item == api.ServiceItem // a cluster can list its ephemeral instances for some minutes
	entry, _ := f.target.Undo.Record(change)        // the entry also works without its file

	f.mu.Lock()
	defer f.mu.Unlock()
	f.changes = append(f.changes, entry)
	return entry
}

// close takes the first step to undo each change. The end of the run confirms the deletions, so the run need not wait for that now.
func (f *finder) close(ctx context.Context) {
	defer f.http.Close()

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), answerTime)
	defer cancel()

	for _, change := range slices.Backward(f.changes) {
		change.Begin(func(r wire.HTTPRequest) wire.HTTPExchange { return f.http.Do(ctx, r) })
	}
}

// sideBySide returns the results in the order of the inputs.
func sideBySide[In, Out any](inputs []In, do func(In) Out) []Out {
	results := make([]Out, len(inputs))

	var running sync.WaitGroup
	for i, input := range inputs {
		running.Go(func() { results[i] = do(input) })
	}
	running.Wait()

	return results
}

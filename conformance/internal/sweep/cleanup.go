package sweep

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// undoTime is how long an attempt waits until its data is gone. The end of the run takes care of the rest.
const undoTime = 2 * time.Second

// recordUndo writes the deletions of all that a request may create to the journal, and returns the new entries.
func (a *attempt) recordUndo(r *description.Route, v description.Variables) (added []*undo.Entry) {
	if a.skipsUndo {
		return nil
	}

	for _, s := range a.line.parse(r.Undo) {
		deletion := api.Request{HTTPRequest: s.route.Request(v.And(s.with)).HTTP(), Item: s.route.Item}
		isEphemeral := deletion.Item == api.InstanceItem && api.IsEphemeral(deletion)
		endsWithConnection := r.API == description.GRPC && isEphemeral
		isKnown := slices.ContainsFunc(a.changes, func(e *undo.Entry) bool {
			return e.Undo.Path == deletion.Path && e.Undo.Query.Encode() == deletion.Query.Encode()
		})
		if endsWithConnection || isKnown {
			continue
		}

		change := undo.NewChange(fmt.Sprintf("undo a write of a test (%s)", s.route.Name), deletion)
		change.Expires = deletion.Item == api.ServiceItem || (isEphemeral && a.MayLeaveData) // blank names can hide an instance from its undo
		if a.isAlone {
			change.Reads = nil // a server shows a built-in item also after its deletion
		}

		entry, _ := a.target.Undo.Record(change) // the entry also works without its file
		added = append(added, entry)
	}

	a.changes = append(a.changes, added...)
	return added
}

// countRemains tells the journal about the data of a write that no request removes.
func (a *attempt) countRemains(r *description.Route, v description.Variables, answer api.Answer) {
	switch {
	case a.target.Undo == nil || !r.IsWrite():
	case r.WritesConfig():
		config := api.Config{Namespace: r.Area.Expand("{namespace}", v), Group: r.Area.Expand("{group}", v)}
		a.target.Undo.Wrote(api.V1.PublishConfig(config, "").HTTPRequest, answer)
	case r.API != description.GRPC:
		a.target.Undo.Wrote(r.Request(v).HTTP(), answer)
	}
}

// close closes the connections of the attempt and deletes its data. After an interruption, the end of the run deletes it.
func (a *attempt) close(ctx context.Context) {
	for _, conn := range a.connections {
		conn.Close()
	}
	for _, change := range a.refused {
		change.Forget()
	}

	// A server that ends with the run may keep configurations and empty services, which disturb nothing.
	if a.target.Undo == nil {
		a.changes = slices.DeleteFunc(a.changes, func(e *undo.Entry) bool {
			return e.Item == api.ServiceItem || strings.Contains(e.Undo.Path, "/cs/")
		})
	}

	administrator := a.httpClient(false, a.target.HTTPOptions().Credentials)
	send := func(r wire.HTTPRequest) wire.HTTPExchange {
		defer a.takeTurn()()
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.RequestTimeout)
		defer cancel()
		return administrator.Do(limited, r)
	}

	for _, change := range slices.Backward(a.changes) {
		if ctx.Err() == nil {
			change.Begin(send)
		}
	}
	waiting, cancel := context.WithTimeout(ctx, undoTime)
	defer cancel()
	undo.Revert(waiting, a.changes, undo.Options{Send: send})

	if a.isSlow || ctx.Err() != nil {
		for _, change := range a.changes {
			change.LookAgain()
		}
	}
}

package send

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// undoTime is how long an attempt waits until its data is gone. The end of the run takes care of the rest.
const undoTime = 2 * time.Second

// storedConfig is the item of delete-config in the description.
const storedConfig api.Item = "stored-config"

// recordUndo writes the deletions of all that a request may create to the journal, and returns the new entries.
func (a *Attempt) recordUndo(r *operations.Route, v, broken operations.Variables) (added []*undo.Entry) {
	if a.Cleanup == testcase.NoUndo {
		return nil
	}

	changes := a.deletions(r, v)
	if a.run.Target.Undo != nil {
		changes = append(changes, a.deletionsOfOtherNames(r, v, broken)...)
		changes = append(changes, testcase.DeletionsByGrayName(changes)...)
	}

	for _, change := range changes {
		isKnown := slices.ContainsFunc(a.changes, func(e *undo.Entry) bool {
			return e.Undo.Path == change.Undo.Path && e.Undo.Query.Encode() == change.Undo.Query.Encode()
		})
		if isKnown {
			continue
		}

		entry, _ := a.run.Target.Undo.Record(change) // the entry also works without its file
		added = append(added, entry)
		a.changes = append(a.changes, entry)
	}
	return added
}

// deletions returns the changes that undo a request with the variables.
func (a *Attempt) deletions(r *operations.Route, v operations.Variables) []undo.Change {
	changes := a.run.Line.Deletions(r, v, a.run.InForm, a.run.Deployment.MayLeaveData) // blank names can hide an instance from its undo
	if a.schedule == testcase.Alone {
		for i := range changes {
			changes[i].Reads = nil // a server shows a built-in item also after its deletion
		}
	}
	return changes
}

// deletionsOfOtherNames returns the changes for the further names under which a server may store the data of a request.
func (a *Attempt) deletionsOfOtherNames(r *operations.Route, v, broken operations.Variables) (changes []undo.Change) {
	sent := v.And(broken)
	if _, isBroken := broken["ephemeral"]; isBroken { // v1 takes an invalid value for false, and the deletion over v3 refuses it
		sent["ephemeral"] = "false"
	}

	// Some routes of Nacos 2 store "public" or a blank namespace as the empty namespace, and the deletion over v1 does not.
	// Source: nacos 2.5.1 config/server/controller/ConfigController.java, publishConfig and deleteConfig
	if r.WritesConfig() {
		namespace := r.Area.Expand("{namespace}", sent)
		isBlank := namespace != "" && strings.TrimSpace(namespace) == ""
		if isBlank || namespace == api.DefaultNamespace {
			changes = a.deletions(r, sent.And(operations.Variables{"namespace": operations.Absent}))
		}
	}

	if len(broken) > 0 {
		for _, change := range a.deletions(r, sent) {
			change.MayBeInvalid = true
			if r.Area.Name != operations.NamingArea {
				change.Reads = nil // every answer mentions a blank name
			}
			changes = append(changes, change)
		}
	}
	return slices.DeleteFunc(changes, func(c undo.Change) bool { return !c.HasRandomName() })
}

// noteAnswer tells the entries of a request what has become of it.
func (a *Attempt) noteAnswer(r *operations.Route, entries []*undo.Entry, answer api.Answer) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if answer.IsRefused() || answer.LacksRoute() {
		a.refused = append(a.refused, entries...)
	}

	for _, e := range entries {
		switch {
		case !e.MayBeInvalid, e.Item == storedConfig: // the search at the end of the run finds a configuration
		case view.OutcomeOf(r, answer) == compare.Accepted:
			e.Made()
		case answer.Status == http.StatusBadRequest:
			e.Forget()
		}
	}
}

// recordBlankUser records the deletion of a user whose name is blank. Only the acknowledged creation shows that the run owns that name.
// The user stays until the end of the run, because all attempts share the name.
func (a *Attempt) recordBlankUser(r *operations.Route, sent operations.Variables, answer api.Answer) {
	if r.Name != "create-user" || view.OutcomeOf(r, answer) != compare.Accepted || strings.TrimSpace(r.Area.Expand("{username}", sent)) != "" {
		return
	}

	for _, change := range a.deletions(r, sent) {
		change.MayBeInvalid = true
		change.Reads = nil // every answer mentions a blank name

		entry, _ := a.run.Target.Undo.Record(change) // the entry also works without its file
		entry.Made()
	}
}

// deregisterOverGRPC removes the persistent instance of an extra case. gRPC stores a blank name as it is, while HTTP replaces it with a
// default, and so cannot name the instance.
// Source: nacos 2.5.1 naming/remote/rpc/handler/PersistentInstanceRequestHandler.java
func (a *Attempt) deregisterOverGRPC(ctx context.Context) {
	if a.run.Target.Undo == nil || a.origin != testcase.Extra || a.Observed.Answer.Outcome != compare.Accepted {
		return
	}
	registration := a.sent[a.request]
	if registration.Route.Name != "register-persistent" {
		return
	}

	request := a.run.Line.Steps["deregister-persistent"].Request(a.Variables)
	fields := maps.Clone(registration.Fields)
	fields["type"] = request.Fields["type"]
	request.Fields = fields

	conn, err := a.connect(ctx, request, "")
	answer := Response{}
	if err == nil {
		answer = a.transmit(ctx, conn, request)
	}
	if !answer.Acknowledged() {
		a.run.Target.Undo.Leaves(undo.InvalidItems)
	}
}

// close closes the connections of the attempt and deletes its data. After an interruption, the end of the run deletes it.
func (a *Attempt) close(ctx context.Context) {
	a.deregisterOverGRPC(context.WithoutCancel(ctx)) // the journal has only requests of HTTP

	for _, conn := range a.Connections {
		conn.Close()
	}
	for _, change := range a.refused {
		change.Forget()
	}

	// A server that ends with the run may keep configurations and empty services, which disturb nothing.
	if a.run.Target.Undo == nil {
		a.changes = slices.DeleteFunc(a.changes, func(e *undo.Entry) bool {
			return e.Item == api.ServiceItem || strings.Contains(e.Undo.Path, "/cs/")
		})
	}

	administrator := a.run.httpClient(false, a.run.Target.HTTPOptions().Credentials)
	send := func(r wire.HTTPRequest) wire.HTTPExchange {
		defer a.run.TakeTurn()()
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.RequestTimeout)
		defer cancel()

		x := administrator.Do(limited, r)
		a.noteCleanupError(r, x)
		return x
	}

	for _, change := range slices.Backward(a.changes) {
		if ctx.Err() == nil {
			change.Begin(send)
		}
	}
	waiting, cancel := context.WithTimeout(ctx, undoTime)
	defer cancel()
	undo.Revert(waiting, a.changes, undo.Options{Send: send})

	if a.Discarded != Usable || ctx.Err() != nil {
		for _, change := range a.changes {
			change.LookAgain()
		}
	}
}

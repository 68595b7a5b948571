package readback

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// write sends and records one write. A write that was not sent counts as not answered.
func (c *client) write(ctx context.Context, n *node, w write, before map[string]string) compare.Outcome {
	defer n.takeTurn(ctx)()
	if ctx.Err() != nil || !c.hasTime(w.phase) {
		return compare.Unanswered
	}

	var conn *session.Conn
	if w.Route.API == operations.GRPC {
		if conn = c.connect(ctx, n, w.With["connection"]); conn == nil {
			return compare.Unanswered
		}
	}

	v := c.variablesOf(w.Step)
	entries, isInJournal := c.recordUndo(w.Route, v)
	if !isInJournal {
		return compare.Unanswered
	}

	// A cancelled write could arrive after its undo.
	var answer response
	if conn != nil {
		answer = call(context.WithoutCancel(ctx), conn, w.Route.Request(v))
	} else {
		answer = n.sendHTTP(context.WithoutCancel(ctx), w.Route.Request(v))
	}

	outcome := view.OutcomeOf(w.Route, answer.Answer)
	c.noteAnswer(w.Route, v, entries, answer.Answer)
	c.noteWrite(answer.received)

	// With an unknown outcome, the service can expire in either case.
	withWrite := append(slices.Clip(c.acknowledged), w.Step)
	lifetime := lifetimeAfter(withWrite)
	if outcome == compare.Accepted {
		c.acknowledged = withWrite
	} else {
		lifetime = cmp.Or(lifetime, lifetimeAfter(c.acknowledged))
	}

	c.parent.rec.Record(reports.KindRequest, eventWrite, answer.sent, answer.received, operation{
		Item: c.number, Node: n.index, Step: w.Route.ID(), IsAcknowledged: outcome == compare.Accepted, MustShow: w.mustShow, Before: before,
		KeepsItem: w.Route.Effect != operations.Deletes, IsRefresh: w.isRefresh, Lifetime: lifetime, exchange: c.printable(answer.exchange),
	})

	c.mu.Lock()
	c.writer = n
	c.isAcknowledged = outcome == compare.Accepted
	c.kept = nil
	c.firstWrite = cmp.Or(c.firstWrite, answer.sent)
	c.expiry = c.parent.latestExpiry(c.firstWrite, lifetime)
	c.mu.Unlock()

	if w.IsEphemeral() {
		c.keepAlive(ctx, w.Step)
	}
	return outcome
}

// connect returns the connection with a name, or nil. A client without ephemeral data follows its writes from node to node.
func (c *client) connect(ctx context.Context, n *node, name string) *session.Conn {
	if c.connected != n {
		c.connections.close()
	}
	if c.item.needsConnection() && slices.ContainsFunc(c.connections.all(), isLost) {
		return nil // the data has ended with the connection
	}

	conn, err := c.connections.open(ctx, n, name, c.item.area.Name, c.clientIP(name))
	if err != nil {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.connected = n
	if name == "" {
		c.variables["connectionId"] = conn.ID
	}
	return conn
}

// recordUndo writes the deletions of all that a request may create to the journal, and returns the new entries.
func (c *client) recordUndo(r *operations.Route, v operations.Variables) (added []*undo.Entry, isComplete bool) {
	first := c.parent.nodes[0]
	changes := c.parent.line.Deletions(r, v, first.inForm, true)
	changes = append(changes, testcase.DeletionsByGrayName(changes)...)

	for _, change := range changes {
		if r.InCluster != nil { // the undo must reach all nodes too
			for name, value := range r.InCluster.Fields {
				change.Undo = api.Request{HTTPRequest: change.Undo}.With(name, value).HTTPRequest
			}
		}

		key := change.Undo.Path + "?" + change.Undo.Query.Encode()
		if c.undone[key] {
			continue
		}

		entry := c.parent.record(change)
		if entry == nil {
			return nil, false
		}
		c.undone[key] = true
		added = append(added, entry)
	}
	return added, true
}

// noteAnswer tells the journal what has become of a write.
func (c *client) noteAnswer(r *operations.Route, v operations.Variables, entries []*undo.Entry, answer api.Answer) {
	for _, e := range entries {
		switch outcome := view.OutcomeOf(r, answer); outcome {
		case compare.Forbidden, compare.NoRoute:
			e.Forget()
		case compare.Refused:
			e.Refused()
		case compare.Accepted, compare.Unanswered:
		}
	}

	testcase.CountRemains(c.parent.nodes[0].Undo, r, v, answer)
}

// printable returns an exchange without the password of the run, and without the bytes of an upload.
func (c *client) printable(x exchange) exchange {
	const longest = 1000
	secret := c.variablesOf(testcase.Step{})["secret"]
	for _, text := range []*string{&x.URL, &x.RequestBody, &x.Body, &x.Err} {
		*text = plaintext.Cut(strings.ToValidUTF8(strings.ReplaceAll(*text, secret, redact.Mask), "?"), longest)
	}
	return x
}

// keepAlive sends heartbeats and health checks for the ephemeral data of the item, from its first such step on.
func (c *client) keepAlive(ctx context.Context, s testcase.Step) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.registered = append(c.registered, s)
	if len(c.registered) == 1 {
		c.parent.running.Go(func() { c.stayAlive(ctx, time.Now()) })
	}
}

package client

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// UndoAtEnd sends the request when the scenario has ended. Call it before the change that the request undoes. An error means
// that the change would stay if this run were killed. Scenarios that change the whole server must not ignore it.
func (s *Session) UndoAtEnd(description string, r api.Request) error {
	_, err := s.recordUndo(description, r)
	return err
}

// Create sends a POST whose parameters may be invalid, and a DELETE with the same parameters when the scenario has ended. The
// description is that of the DELETE. It is only for data that the server also removes by itself.
func (s *Session) Create(name string, r api.Request, description string) api.Answer {
	deletion := r
	deletion.Query = r.Parameters() // few servers read the body of a DELETE
	deletion.Form = nil
	deletion.Method = http.MethodDelete
	entry, _ := s.recordUndo(description, deletion)
	a := s.Send(name, r)
	if entry != nil && a.Status >= http.StatusBadRequest {
		entry.Refused()
	}
	return a
}

// recordUndo returns no entry in a rehearsal.
func (s *Session) recordUndo(description string, r api.Request) (*undo.Entry, error) {
	if s.rehearsal != nil {
		if r.Query.Get("ephemeral") == "false" { // it is only deregistered when reads have settled
			s.rehearsal.cleanup = undoTime
		}
		return nil, nil
	}
	c := undo.NewChange(description, s.adjusted(s.withDefaults(r)))
	// Instances without entries of their own are ephemeral: those of gRPC connections, and those that a server creates for a beat.
	c.Expires = c.Item == api.ServiceItem
	entry, err := s.target.Undo.Record(c)
	s.mu.Lock()
	s.changes = append(s.changes, change{entry, s})
	s.mu.Unlock()
	s.Cleanup(func(ctx context.Context) {
		if accepted, written := s.accepted[r.Path]; written && !accepted {
			entry.Forget()
		}
		entry.Begin(s.cleanupSender(ctx))
	})
	return entry, err
}

// change is undone by the session that made it: in a cluster, only its node may be able to.
type change struct {
	*undo.Entry
	session *Session
}

// undoOnceAtEnd is UndoAtEnd for changes that a scenario repeats: changes with the same key are undone once.
func (s *Session) undoOnceAtEnd(key, description string, r api.Request) error {
	s.mu.Lock()
	known := s.cleaned[key]
	s.cleaned[key] = true
	s.mu.Unlock()
	if known {
		return nil
	}
	return s.UndoAtEnd(description, r)
}

// noteWrite keeps what the clean-up must know of a write.
func (s *Session) noteWrite(r api.Request, a api.Answer) {
	if s.rehearsal != nil {
		return
	}
	s.target.Undo.Wrote(r.HTTPRequest, a)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.accepted[r.Path] = s.accepted[r.Path] || !a.IsForbidden()
	if a.Acknowledged() {
		sent := s.withDefaults(r).HTTPRequest
		for _, c := range s.changes {
			c.NoteWrite(sent)
		}
	}
}

func (s *Session) cleanupSender(ctx context.Context) undo.Send {
	return func(r wire.HTTPRequest) wire.HTTPExchange {
		return s.exchange(ctx, reports.KindRequest, match.CleanupStep, s.adjusted(api.Request{HTTPRequest: r}))
	}
}

const undoTime = 2 * time.Second

// finishUndo waits briefly until reads show that the changes are undone. The end of the run takes care of the rest.
func (s *Session) finishUndo(ctx context.Context) {
	waiting, cancel := context.WithTimeout(ctx, undoTime)
	defer cancel()
	byNode := map[*wire.HTTPClient][]*undo.Entry{}
	senders := map[*wire.HTTPClient]undo.Send{}
	for _, c := range s.changes {
		node := c.session.http
		byNode[node] = append(byNode[node], c.Entry)
		senders[node] = c.session.cleanupSender(ctx)
	}
	var nodes sync.WaitGroup
	for node, entries := range byNode {
		nodes.Go(func() {
			defer node.Close()
			undo.Revert(waiting, entries, undo.Options{Send: senders[node]})
		})
	}
	nodes.Wait()
	if s.missedAnswer.Load() {
		for _, c := range s.changes {
			c.LookAgain()
		}
	}
}

// Leaves counts an item that the scenario cannot remove, so that the report names it.
func (s *Session) Leaves(kind undo.Expiring) {
	if s.rehearsal == nil {
		s.target.Undo.Leaves(kind)
	}
}

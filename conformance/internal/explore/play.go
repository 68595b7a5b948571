package explore

import (
	"crypto/rand"
	"encoding/json"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// recording is what one server has answered to the steps of a sequence.
type recording struct {
	names sequence.Names
	views []view.View
	// events have the exchange of each step. Their times count from start.
	events []reports.Event
	start  time.Time
}

// pace is how an attempt waits after a write until reads show it.
type pace func(*client.Session)

// calm waits as long as the catalogue allows a server to take, and longer while the server is slow.
func calm(s *client.Session) { s.WaitOutVisibilityLimit() }

// lifeOfEmptyService is a little less than the time after which servers remove empty services, and the lease of a lock ends.
const lifeOfEmptyService = 55 * time.Second

// play sends the steps to the server with new names, and then removes their data. It returns nil if the answers prove nothing: the
// run was interrupted, a connection could not be opened, or the server was so slow that data may have expired.
func (side *side) play(steps sequence.Sequence, wait pace, isStrict bool) *recording {
	p := &player{side: side, recording: recording{start: time.Now()}, clients: map[string]*client.Connection{}}
	p.rec = engine.NewRecorder("", p.start, p.messages.add)
	isComplete := false
	err := client.Run(side.ctx, side.Target, p.rec, api.AnyHTTP, func(s *client.Session) {
		p.session = s
		p.chooseNames(isStrict)
		p.undoAtEnd(steps)
		for i, step := range steps {
			if s.Done() {
				return
			}
			p.take(sequence.Call{Step: step, Names: p.names}, formatOf(step, steps))
			if step.Operation().IsWrite {
				s.Sleep(steps[:i+1].Delay())
				wait(s)
			}
		}
		isComplete = time.Since(p.start) < lifeOfEmptyService || steps[0].Operation().Area == sequence.Accounts
	})
	p.expireMetadata(steps)
	if err != nil || !isComplete || side.ctx.Err() != nil {
		return nil
	}
	return &p.recording
}

// player is one attempt on one server.
type player struct {
	recording
	side    *side
	rec     *engine.Recorder
	session *client.Session
	reader  view.Reader
	// clients are the open connections by their names.
	clients  map[string]*client.Connection
	messages messages
}

func (p *player) chooseNames(isStrict bool) {
	p.names = sequence.Names{Unique: strings.TrimPrefix(p.session.Name(""), "tck--"), Password: rand.Text()}
	for i := range p.names.IPs {
		p.names.IPs[i] = p.session.IP(sequence.Ports[0]) // the tested node is responsible for it
	}
	p.names.HighestPortIP = p.session.IP(sequence.HighestPort)

	user, _ := p.session.User()
	p.reader = view.Reader{IsStrict: isStrict, User: user, Names: strings.NewReplacer(
		p.names.Unique, view.OwnName, p.names.IPs[0], view.OwnIP+"1", p.names.IPs[1], view.OwnIP+"2", p.names.HighestPortIP, view.OwnIP+"3")}
}

// formatOf returns how to read the answer to a step of a sequence.
func formatOf(s sequence.Step, steps sequence.Sequence) view.Format {
	switch {
	case s.Do == "get-config":
		return view.Content
	case s.Do == "export-config":
		return view.Archive
	case s.Do == "list-namespaces" || s.Do == "find-account":
		return view.SharedList
	case s.Do == "get-instance" && steps.HasRivals():
		return view.Ambiguous
	}
	return view.JSON
}

// take sends one step, and keeps its view and its exchange.
func (p *player) take(c sequence.Call, format view.Format) {
	answer, wasSent := p.answer(c)
	shown := view.View{}
	if c.Operation().NeedsID && !wasSent {
		shown[view.Outcome] = view.NotSent
	}
	event := reports.Event{Kind: reports.KindMark, Sent: time.Since(p.start), Received: time.Since(p.start)}
	if wasSent {
		event = p.messages.lastExchange()
		var exchange struct{ ResponseHeader map[string]string }
		if format == view.Content {
			_ = json.Unmarshal(event.Data, &exchange) // the recorder has encoded it
		}
		shown = p.reader.View(c.Version(), format, answer, exchange.ResponseHeader)
	}
	p.views = append(p.views, shown)
	p.events = append(p.events, event)
}

// answer carries out a step. It returns false if the step gets no direct answer.
func (p *player) answer(c sequence.Call) (_ api.Answer, has bool) {
	if c.Operation().NeedsID {
		if c.ConfigID = p.session.Send("id", p.session.API.GetConfigDetails(c.Config())).ConfigID(); c.ConfigID == "" {
			return api.Answer{}, false
		}
	}
	request, _ := c.Request()
	switch c.Do {
	case sequence.Close:
		p.close(c.Step)
		return api.Answer{}, false
	case sequence.Poll:
		p.as(c.Step).Configs(clientName(c.Step), api.V1).Poll(c.Do, request)
		return api.Answer{}, false
	case sequence.Pushes:
		return p.summary(c, p.messages.lastLists()), true
	case sequence.Notifications:
		return p.summary(c, p.messages.notifications(c.Version())), true
	}
	answer := p.send(c, request)
	if c.Operation().ChangesConfig() && answer.Acknowledged() && !isSeenByUndo(c) {
		p.session.LeavesHistory()
		p.side.Target.Undo.LeavesQuotaRow(c.Written())
	}
	return answer, true
}

// isSeenByUndo reports whether the journal counts the rows that a write leaves by itself, which it does by the route.
func isSeenByUndo(c sequence.Call) bool {
	r, _ := c.Request()
	return r.Payload == nil && (r.Path == c.Version().DeleteConfig(api.Config{}).Path || r.Query.Has("beta"))
}

func (p *player) send(c sequence.Call, r api.Request) (answer api.Answer) {
	if r.Payload != nil {
		return p.connection(c.Step).Request(c.Do, r.Payload)
	}
	if callerOf(c.Step) == "" {
		return p.sendHTTP(p.session, c, r)
	}
	// A session forgets its changes on a route where all writes were forbidden. So other callers get sessions of their own.
	_ = client.Run(p.side.ctx, p.side.Target, p.rec, api.AnyHTTP, func(s *client.Session) { // an error shows as a missing answer
		s.RecordValue("names", c.Unique) // so that it does not hide their entries in lists
		answer = p.sendHTTP(s.As(p.side.callers[callerOf(c.Step)]), c, r)
	})
	return answer
}

func (p *player) sendHTTP(s *client.Session, c sequence.Call, r api.Request) api.Answer {
	if !strings.Contains(r.Form.Encode(), c.Password) {
		return s.Send(c.Do, r)
	}
	return s.SendHiding(c.Do, r, func(x *wire.HTTPExchange) {
		x.RequestBody = redact.Form(x.RequestBody)
		x.ResponseHeader = nil
		x.Body = redact.JSON(x.Body)
	})
}

func callerOf(s sequence.Step) string {
	if s.Do == sequence.Login {
		return sequence.Nobody
	}
	return s.With[sequence.Caller]
}

func (p *player) as(s sequence.Step) *client.Session {
	if callerOf(s) == "" {
		return p.session
	}
	return p.session.As(p.side.callers[callerOf(s)])
}

// summary records what the clients know, and returns it like an answer.
func (p *player) summary(c sequence.Call, entries []map[string]any) api.Answer {
	body, _ := json.Marshal(map[string]any{"resultCode": wire.CodeSuccess, "list": entries}) // they were JSON
	now := time.Now()
	p.rec.Record(reports.KindRequest, c.Do, now, now, wire.GRPCExchange{ResponseType: c.Do, Body: string(body)})
	return api.Answer{Type: c.Do, Body: string(body)}
}

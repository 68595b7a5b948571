package ways

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	answerTime = 10 * time.Second
	// showTime is the default of Options.ShowTime.
	showTime = 5 * time.Second
	// recoveryTime is how long a write is repeated while the server says that it is not ready.
	recoveryTime = 3 * time.Second
	pause        = 250 * time.Millisecond
)

// sender sends the requests of one version in one form.
type sender struct {
	finder  *finder
	version *api.Version
	form    api.Form
	// conn is nil over HTTP.
	conn *session.Conn
}

// newSender returns nil if the server accepts no gRPC connection, which says nothing about its ways.
func (f *finder) newSender(ctx context.Context, v *api.Version, form api.Form, module string) *sender {
	s := &sender{finder: f, version: v, form: form}
	if v != api.GRPC {
		return s
	}

	o := f.target.GRPCOptions()
	o.Acks = wire.AckAll
	conn, err := session.Open(ctx, o, session.Setup("nacos-tck", module), answerTime)
	if err != nil {
		return nil
	}

	conn.AwaitModules(ctx)
	s.conn = conn
	return s
}

func (s *sender) close() {
	if s.conn != nil {
		s.conn.Close()
	}
}

func (f *finder) inForm(form api.Form, r api.Request) api.Request {
	target := *f.target
	target.Ways = api.Ways{Form: form}
	return target.Complete(r)
}

// send lets a request that has begun outlast the run by a moment, so that its undo does not overtake it.
func (s *sender) send(ctx context.Context, r api.Request) api.Answer {
	if ctx.Err() != nil {
		return api.Answer{Err: ctx.Err().Error()}
	}

	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), answerTime)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, cancel) })()

	if s.conn != nil {
		return api.GRPCAnswer(s.conn.Request(limited, r.Payload))
	}

	sent := s.finder.inForm(s.form, r).HTTPRequest
	answer := api.HTTPAnswer(s.finder.http.Do(limited, sent))
	if r.Method != http.MethodGet {
		s.finder.target.Undo.Wrote(sent, answer)
	}
	return answer
}

// write repeats a request while the server may only be busy, or about to start.
func (s *sender) write(ctx context.Context, r api.Request) (answer api.Answer) {
	poll.Until(ctx, recoveryTime, time.Second, func() bool {
		answer = s.send(ctx, r)

		isTemporary := answer.Status >= http.StatusInternalServerError && !answer.LacksRoute()
		return !isTemporary && answer.Type != "ErrorResponse"
	})
	return answer
}

// await reads until an answer passes the test. It returns the last answer.
func (s *sender) await(ctx context.Context, r api.Request, test func(api.Answer) bool) (answer api.Answer, hasPassed bool) {
	poll.Until(ctx, cmp.Or(s.finder.ShowTime, showTime), pause, func() bool {
		answer = s.send(ctx, r)
		hasPassed = test(answer)
		return hasPassed || answer.IsForbidden()
	})
	return answer, hasPassed
}

// isRefusal is false for any text of success, because the effect of a write shows whether it has worked.
func (s *sender) isRefusal(a api.Answer) bool {
	if a.Acknowledged() || a.IsMissing() {
		return false
	}
	return s.version == api.GRPC || s.version.Result(a).Code != 0
}

// refusal returns a value for Way.Problem.
func refusal(r api.Request, a api.Answer) string {
	const longest = 80

	status := a.Type
	if a.Status != 0 {
		status = fmt.Sprint(a.Status)
	}

	message, _ := a.JSON()["message"].(string)
	text := strings.Join(strings.Fields(redact.Secrets{}.Hide(cmp.Or(message, a.Body))), " ")
	return fmt.Sprintf("%s answers %s %q", routeOf(r), status, plaintext.Cut(text, longest))
}

func routeOf(r api.Request) string {
	if r.Payload != nil {
		return wire.TypeOf(r.Payload)
	}
	return r.Method + " " + r.Path
}

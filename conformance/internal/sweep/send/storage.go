package send

import (
	"context"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// AwaitStorage writes a service and a persistent instance, and waits until the server shows both. The returned function reads them again.
// A server that refuses one of these requests for what it is will never show them, and so ends the wait.
func (r *Run) AwaitStorage(ctx context.Context) (areShown func() bool) {
	const marker = "tck-stored"
	const writeTime, showTime = 30 * time.Second, 15 * time.Second

	writes := r.Line.Parse([]string{"create-service serviceType=false", "register ephemeral=false"})
	if c := (&testcase.Case{Route: writes[0].Route, Given: writes}); !r.Deployment.CanGet(c) {
		return func() bool { return true }
	}

	a := r.NewAttempt(BriefWaits)
	a.Cleanup = testcase.NoUndo
	a.Variables["metadata"] = `{"` + marker + `":"1"}`
	read := func() (areShown, isRefused bool) {
		service := a.Send(ctx, r.Line.Steps["get-service"], nil)
		instance := a.Send(ctx, r.Line.Steps["get-instance"], nil)

		areShown = strings.Contains(service.Body, marker) && strings.Contains(instance.Body, marker)
		return areShown, client.IsRefusal(service.Answer) || client.IsRefusal(instance.Answer)
	}

	areWritten := true
	for _, s := range writes {
		_, isRefused := poll.UnlessRefused(ctx, writeTime, time.Second, func() (bool, bool) {
			answer := a.Send(ctx, s.Route, s.With).Answer
			return view.OutcomeOf(s.Route, answer) == compare.Accepted, client.IsRefusal(answer)
		})
		areWritten = areWritten && !isRefused
	}
	if areWritten {
		poll.UnlessRefused(ctx, showTime, time.Second, read)
	}

	return func() bool {
		areShown, _ := read()
		return areShown
	}
}

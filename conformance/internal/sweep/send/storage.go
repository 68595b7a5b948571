package send

import (
	"context"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// AwaitStorage writes a service and a persistent instance, and waits until the server shows both. The returned function reads them again.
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
	areShown = func() bool {
		service := a.Send(ctx, r.Line.Steps["get-service"], nil)
		instance := a.Send(ctx, r.Line.Steps["get-instance"], nil)
		return strings.Contains(service.Body, marker) && strings.Contains(instance.Body, marker)
	}

	for _, s := range writes {
		poll.Until(ctx, writeTime, time.Second, func() bool { return view.OutcomeOf(s.Route, a.Send(ctx, s.Route, s.With).Answer) == compare.Accepted })
	}
	poll.Until(ctx, showTime, time.Second, areShown)
	return areShown
}

package suite

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyAListenerThatWasCalledIsBlamed(t *testing.T) {
	recorded := &trace.Trace{End: time.Minute, Limit: time.Second}
	for _, listener := range listenersOf(adapter.Config, undisturbed, misbehaving) {
		recorded.Marks = append(recorded.Marks, &trace.Mark{Name: listenerStep(listener, secondChange), Value: shownContent("second")})
	}

	for _, step := range []struct {
		listener, content string
		want              reports.Verdict
	}{
		{undisturbed, "second", reports.Inapplicable},
		{misbehaving, "first", reports.Fail},
		{misbehaving, "second", reports.Pass},
	} {
		event := adapter.Message{Type: adapter.TypeEvent, Listener: ofKind(adapter.Config, step.listener), Content: step.content}
		recorded.Callbacks = append(recorded.Callbacks, &trace.Callback{Message: event})

		if found := carriesOn(adapter.Config)(recorded); found.Verdict != step.want {
			t.Errorf("after %+v: found %s: %s", step, found.Verdict, found.Reason)
		}
	}
}

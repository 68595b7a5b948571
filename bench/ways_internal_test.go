package bench

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// running is a server whose data outlasts the run.
type running struct{ fixtures.Source }

func (running) IsDisposable() bool { return false }

func TestARunningServerOfAPairGetsOnlyTheMovesThatItNeeds(t *testing.T) {
	start := func(t *testing.T, readsOnlyQuery bool) fixtures.Source {
		filter := func(r refserver.IncomingRequest) *refserver.Failure {
			if readsOnlyQuery && r.Operation == "POST /nacos/v1/cs/configs" && !strings.Contains(r.Query, "dataId=") {
				return &refserver.Failure{Status: http.StatusBadRequest, Message: "dataId is required"}
			}
			return nil
		}

		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithRequestFilter(filter)}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { source.Close() })
		return running{source}
	}

	route := api.V1.PublishConfig(api.Config{}, "").Route()
	for needsMove, move := range map[bool]api.Adjustment{true: api.OnlyInQuery, false: ""} {
		synctest.Test(t, func(t *testing.T) {
			old, next := start(t, true), start(t, needsMove)
			findWays(t.Context(), httpLoad{exists: true, hasConfigs: true}, old, next)

			moveOf := func(s fixtures.Source) api.Adjustment { return api.MoveIn(s.Target().Ways.Form.Adjustments[route]) }
			if moveOf(old) != api.OnlyInQuery || moveOf(next) != move {
				t.Errorf("expected the moves %q and %q, found %q and %q", api.OnlyInQuery, move, moveOf(old), moveOf(next))
			}
		})
	}
}

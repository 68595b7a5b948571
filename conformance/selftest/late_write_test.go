package selftest

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

func TestAWriteThatTakesEffectAfterItsScenarioIsUndoneAtTheEndOfTheRun(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		noAnswer := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if r.Operation == "ConfigPublishRequest" {
				time.Sleep(client.RequestTimeout + time.Second)
				return &refserver.Failure{}
			}
			return nil
		})
		var network memnet.Network
		server := refserver.RunT(t, refserver.WithMemoryNetwork(&network), noAnswer)
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: server.Addr()}, network.Dial)
		g.Expect(err).To(Succeed())
		target := source.Target()
		target.API = api.V1
		target.Undo = undo.NewLog("server")
		cleaner := fixtures.NewCleaner(t.Context(), 0, target)

		rec := engine.NewRecorder("late", time.Now(), func(reports.Event) {})
		var config api.Config
		err = client.Run(t.Context(), target, rec, api.V1, func(s *client.Session) {
			config = s.NewConfig("config")
			s.Configs("client", api.GRPC).Publish("publish", config, "late")
		})
		g.Expect(err).To(MatchError(ContainSubstring("a response")))
		lateWrite := seed.Config{Namespace: config.Namespace, Group: config.Group, DataID: config.DataID, Content: "late"}
		g.Expect(server.Apply(seed.Seed{Configs: []seed.Config{lateWrite}})).To(Succeed())

		cleanup := cleaner.Finish()
		g.Expect(cleanup.Failed()).To(BeFalse())
		history := undo.ConfigHistory.Leftover(3) // the publication and both deletions
		g.Expect(cleanup.Expiring).To(ContainElement(history))
		g.Expect(server.Configs()).To(BeEmpty())
	})
}

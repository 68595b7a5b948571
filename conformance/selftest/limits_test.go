package selftest

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestConnectionLimitsAreRestored runs on a server that already has a limit, as an initial setting or a published one.
func TestConnectionLimitsAreRestored(t *testing.T) {
	const check = "ops.connection-limit.grpc-total"
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, test := range []struct {
		name, published string
		interrupts      bool
		want            reports.Verdict
	}{
		{name: "whole run", want: reports.Pass},
		{name: "interrupted", interrupts: true},
		{name: "rule of an operator", published: `{"countLimit":700}`, want: reports.Inapplicable},
	} {
		t.Run(test.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, limit := gomega.NewWithT(t), refserver.WithConnectionLimits(refserver.ConnectionLimits{Total: 500})
				server, err := embedded.StartInMemory(embedded.Options{Line: "2.0", Options: []refserver.Option{limit}})
				g.Expect(err).To(gomega.Succeed())
				defer server.Close()
				target := *server.Target()
				target.Undo = undo.NewLog("server")
				operator := wire.NewHTTPClient(target.HTTPOptions())
				defer operator.Close()
				send := func(r api.Request) api.Answer { return api.HTTPAnswer(operator.Do(t.Context(), r.HTTPRequest)) }
				rule := func() string { return send(api.V1.CountConnections()).LimitRules()[0] }
				if test.published != "" {
					send(api.V1.PublishConfig(api.Config{Group: "nacos", DataID: "nacos.internal.connection.limit.rule"}, test.published))
					g.Eventually(rule).Should(gomega.ContainSubstring("700"))
				}
				before, configs := rule(), server.Server().Configs()

				ctx, interrupt := context.WithCancel(t.Context())
				defer interrupt()
				if test.interrupts {
					go func() {
						for rule() == before {
							time.Sleep(10 * time.Millisecond)
						}
						interrupt()
					}()
				}
				chosen := engine.Options{Select: []string{check}, Destructive: true}
				log, _ := conformance.Run(ctx, conformance.Options{Source: fixtures.NewRemote(&target), Options: chosen})

				g.Expect(ctx.Err() != nil).To(gomega.Equal(test.interrupts))
				g.Expect(rule()).To(gomega.Equal(before))
				g.Expect(server.Server().Configs()).To(gomega.Equal(configs))
				if !test.interrupts {
					g.Expect(log.Results).To(gomega.ContainElement(gomega.And(gomega.HaveField("Check", check), gomega.HaveField("Verdict", test.want))))
				}
			})
		})
	}
}

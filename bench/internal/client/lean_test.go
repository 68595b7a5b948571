package client_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestLeanGRPC(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		g.Expect(err).To(Succeed())
		defer source.Close()
		server := source.Server()
		o := source.Target().GRPCOptions()

		pushes := make(chan string, 10)
		onPush := func(_, body []byte) { pushes <- string(body) }
		c, err := client.DialLeanGRPC(t.Context(), o, session.Setup("test", wire.ModuleConfig), time.Second, onPush)
		g.Expect(err).To(Succeed())
		defer c.Close()
		id := server.Connections()[0].ID

		send := func(payload any) (string, error) {
			message, _ := client.EncodeGRPC(o, payload)
			_, body, err := c.Do(t.Context(), message)
			return string(body), err
		}

		// Each message has several frames, and exceeds the initial windows.
		large := strings.Repeat("x", 70_000)
		config := api.Config{DataID: "a"}
		for range 4 {
			publish := wire.ConfigPublishRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: config.Ref(), Content: new(wire.Text(large))}
			g.Expect(send(publish)).To(ContainSubstring(`"resultCode":200`))
			g.Eventually(send).WithArguments(api.GRPC.GetConfig(config).Payload).Should(ContainSubstring(large))

			push := refserver.Message{Operation: "ClientDetectionRequest", Body: `{"a":"` + large + `"}`}
			g.Expect(server.Push(t.Context(), id, push)).To(HaveField("Operation", "ClientDetectionResponse"))
			g.Eventually(pushes).Should(Receive(ContainSubstring(large)))
		}

		// The late answer to one call is not taken for the answer to the next call.
		server.Pause()
		g.Expect(send(api.GRPC.GetConfig(config).Payload)).Error().To(MatchError(client.ErrTimeout))
		server.Resume()
		g.Expect(send(wire.HealthCheckRequest{})).NotTo(ContainSubstring(large))

		g.Expect(c.Do(t.Context(), []byte{0xff})).Error().To(MatchError(ContainSubstring("gRPC status")))

		server.EndStream(id)
		g.Eventually(c.Lost()).Should(BeClosed())
		g.Expect(send(wire.HealthCheckRequest{})).Error().To(MatchError(client.ErrLost))
	})
}

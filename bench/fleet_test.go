// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package bench_test

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func openFleet(t *testing.T, source fixtures.Source, shape result.Shape) *operation.Fleet {
	fleet, err := operation.OpenFleet(t.Context(), source, shape, 0)
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(fleet.Close)
	return fleet
}

func TestASmallFleetHasAllItsSubscriptions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source := startLine(t, "2.5")
		shape := smallShape(0.5)
		shape.Subscriptions = 20

		step := openFleet(t, source, shape).Resize(t.Context(), 10)

		NewWithT(t).Expect(step.Held()).To(BeTrue())
		NewWithT(t).Expect(source.Server().Subscribers()).To(HaveLen(200))
	})
}

func TestARefusedClientKeepsItsConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source := startLine(t, "2.5")
		fleet := openFleet(t, source, smallShape(0))
		server := source.Server()
		before := server.RequestCount("ServerCheckRequest")
		answer("InstanceRequest", http.StatusInternalServerError, "busy")(server)
		time.AfterFunc(10*time.Second, server.ClearFaults)

		g.Expect(fleet.Resize(t.Context(), 4).Held()).To(BeTrue())

		g.Expect(server.RequestCount("ServerCheckRequest") - before).To(Equal(8))
		g.Expect(countInstances(server)).To(Equal(4))
	})
}

func TestEachClientLogsIn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		authentication := refserver.PasswordAuthentication("right")
		authentication.TokenLife = 100 * time.Second
		server, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithAuthentication(authentication)}})
		g.Expect(err).To(Succeed())
		t.Cleanup(func() { server.Close() })
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: server.Target().HTTP, User: "nacos", Password: "right"}, server.Target().Dial)
		g.Expect(err).To(Succeed())
		source.Target().Undo = nil
		fleet := openFleet(t, source, smallShape(0.5))

		const login = "POST /nacos/v1/auth/login"
		before := server.Server().RequestCount(login)
		fleet.Resize(t.Context(), 10)
		g.Expect(server.Server().RequestCount(login) - before).To(Equal(20))

		time.Sleep(95 * time.Second)
		g.Expect(server.Server().RequestCount(login)-before).To(Equal(41), "the session renews its token too")

		isLogin := func(r refserver.Request) bool { return strings.HasSuffix(r.Operation, "/login") }
		server.Server().FailNext(refserver.Always, isLogin, refserver.Failure{Status: http.StatusBadGateway, Message: "refused: right"})
		example := fleet.Resize(t.Context(), 11).Promises[result.Calls].Example
		g.Expect(example).To(And(ContainSubstring("log in"), Not(ContainSubstring("right"))))
	})
}

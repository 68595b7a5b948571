package selftest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestFindingShowsTheSubscriptionAndThePushes(t *testing.T) {
	t.Parallel()
	const subscribe, request, push = `"op":"subscribe"`, "request SubscribeServiceRequest", "sent NotifySubscriberRequest"

	for _, c := range []struct {
		check     string
		transport transport
		defects   defects
		shown     []string
	}{
		{"discovery.changes.added", overGRPC, defects{DropsPushedLists: true}, []string{subscribe, request, push}},
		{"discovery.changes.health", overHTTP, defects{ComparesOnlyAddresses: true}, []string{subscribe, "GET /nacos/v1/ns/instance/list", "sent dom"}},
		{"discovery.unchanged-list.grpc", overGRPC, defects{RepeatsUnchangedList: true}, []string{subscribe, request, push, `listener {"listener"`}},
		{"discovery.reads-follow.instances", overGRPC, defects{DropsPushedLists: true}, []string{request, push, `"op":"instances"`}},
		{
			"config.every-listener.two", overGRPC, defects{KeepsOneListener: true},
			[]string{`"op":"listen"`, "request ConfigBatchListenRequest", "sent ConfigChangeNotifyRequest"},
		},
	} {
		t.Run(c.check, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			log, _ := record(t, c.transport.client(c.defects).Serve, "", engine.Options{Select: []string{"client." + c.check}})

			var console strings.Builder
			g.Expect(reports.WriteConsole(&console, clients.Assemble(log), reports.ConsoleOptions{})).To(Succeed())
			for _, text := range c.shown {
				g.Expect(console.String()).To(ContainSubstring(text))
			}
		})
	}
}

package selftest

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// startedRemote is a server behind a proxy, whose data ends with the run.
type startedRemote struct{ *fixtures.Remote }

func (startedRemote) IsDisposable() bool { return true }

// runWithoutHTTP tests a changed server that declares to have only gRPC.
func runWithoutHTTP(t *testing.T, change func(*behaviour.Behaviour), o conformance.Options) (run *reports.Run) {
	b, _ := behaviour.ForLine(line)
	change(&b)

	withServer(t, []refserver.Option{refserver.WithBehaviour(b)}, func(t *testing.T, source *embedded.Source) {
		target := behindProxy(t, *source.Target(), "/v1/", "/v2/")
		o.Source = startedRemote{fixtures.NewRemote(&target, fixtures.HTTP)}
		o.Sweep = true
		o.Tiers = usualTiers
		run = decision.Assemble(record(t, o))
	})
	return run
}

func TestTheSweepOverGRPCNeedsNoHTTP(t *testing.T) {
	testenv.Long(t)
	overGRPC := engine.Options{Select: []string{"sweep"}, Labels: "transport:grpc"}
	run := runWithoutHTTP(t, func(*behaviour.Behaviour) {}, conformance.Options{Options: overGRPC})

	var passed []string
	for _, c := range run.Checks {
		if c.Verdict == reports.Pass {
			passed = append(passed, c.ID)
		}
		if c.Verdict.IsFailure() {
			t.Errorf("%s is %s: %s %v", c.ID, c.Verdict, c.Reason, c.Symptoms)
		}
	}

	NewWithT(t).Expect(passed).To(ContainElements(
		"naming.sweep.register.grpc", "naming.sweep.register-batch.grpc", "naming.sweep.list-instances.grpc",
		"config.sweep.publish.grpc", "config.sweep.delete-config.grpc", "config.sweep.get-config.grpc",
	))
}

func TestWrongDataFailsWithoutHTTPUnlessTheFileIsEarlier(t *testing.T) {
	testenv.Long(t)
	const catalogueOf080 = 3157

	for check, change := range map[string]func(*behaviour.Behaviour){
		"naming.sweep.register.grpc":                 rewriting(`^ServiceQueryRequest`, `"weight":3`, `"weight":1`),
		"config.sweep.publish.grpc":                  rewriting(`^ConfigQueryRequest`, `"content":"new`, `"content":"other`),
		"naming.lifecycle.subscriptions-add-up.grpc": lacking("SubscribeServiceRequest"),
	} {
		for catalogue, exit := range map[int]int{checkid.Version(): reports.ExitFailed, catalogueOf080: reports.ExitExpected} {
			run := runWithoutHTTP(t, change, conformance.Options{Options: engine.Options{Select: []string{check}}, Catalogue: catalogue})

			g := NewWithT(t)
			g.Expect(notPassed(run)).To(ContainElement(check))
			g.Expect(run.Exit).To(Equal(exit), "%s with catalogue %d", check, catalogue)
		}
	}
}

func TestScenariosCreateTheNamespacesThatAServerNeeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := startInMemory(t, line)
		var created sync.Map

		target := behindFilter(t, *server.Target(), func(w http.ResponseWriter, r *http.Request) bool {
			created.Store(r.URL.Query().Get("customNamespaceId"), true)

			namespace := r.URL.Query().Get("namespaceId")
			_, exists := created.Load(namespace)
			isRefused := !exists && strings.HasPrefix(namespace, "tck") && strings.Contains(r.URL.Path, "/ns/")
			if isRefused {
				http.Error(w, "no such namespace", http.StatusBadRequest)
			}
			return isRefused
		})

		search := engine.Options{Select: []string{"naming.service.search.v1"}}
		run := decision.Assemble(record(t, conformance.Options{Source: startedRemote{fixtures.NewRemote(&target)}, Options: search}))
		NewWithT(t).Expect(run.Summary.Verdicts[reports.Pass]).To(Equal(1), "%v", run.Findings)
	})
}

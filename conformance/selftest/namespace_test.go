package selftest

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAMissingDefaultNamespaceFailsOnlyItsOwnChecks(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		target := behindFilter(t, *startInMemory(t, "3.2").Target(), func(w http.ResponseWriter, r *http.Request) bool {
			refuses := strings.HasSuffix(r.URL.Path, "/client/ns/instance/list") && !r.URL.Query().Has("namespaceId")
			if refuses {
				http.Error(w, `{"code":10000,"message":"namespaceId is required"}`, http.StatusBadRequest)
			}
			return refuses
		})
		source, err := fixtures.Await(t.Context(), 0, fixtures.Address{URL: target.HTTP, GRPC: target.GRPC}, target.Dial)
		g.Expect(err).To(Succeed())
		g.Expect(source.Target().Notes()).To(ContainElement(ContainSubstring("name public and DEFAULT_GROUP")))
		source.Target().Listen = target.Listen
		var failed []string
		for _, r := range record(t, conformance.Options{Source: source}).Results {
			if r.Verdict != reports.Pass && r.Verdict != reports.Inapplicable && r.Verdict != reports.NotRun {
				failed = append(failed, r.Check)
			}
		}
		g.Expect(failed).To(ConsistOf("naming.lifecycle.default-namespace-and-group.v3", "namespace.default-instances.absent-v3"))
	})
}

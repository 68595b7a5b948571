package selftest

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestEachOpenRouteIsFoundAlone lets a proxy send the requests of one route as the administrator. All other writes are refused, so
// the data that the route needs may be missing.
func TestEachOpenRouteIsFoundAlone(t *testing.T) {
	const check = "auth.writes-refused.token-v1"
	for route, want := range map[string]reports.Verdict{
		"POST /ns/service":                   reports.Fail,
		"PUT /ns/service":                    reports.Fail,
		"DELETE /ns/service":                 reports.Fail,
		"PUT /ns/cluster":                    reports.Fail,
		"PUT /ns/health/instance":            reports.Fail,
		"PATCH /ns/instance":                 reports.Fail,
		"PUT /ns/instance/metadata/batch":    reports.Fail,
		"DELETE /ns/instance/metadata/batch": reports.Fail,
		"PUT /ns/operator/switches":          reports.Fail,
		"DELETE /cs/configs beta":            reports.Fail,
		"DELETE /cs/configs ids":             reports.Fail,
		"POST /cs/configs import":            reports.Fail,
		"GET /ns/service":                    reports.Pass,
	} {
		t.Run(route, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				source, _ := startInMemory(t, line).(fixtures.AuthenticationSource)
				protected, stop, err := source.StartWithAuthentication(t.Context(), 0)
				g.Expect(err).To(Succeed())
				defer stop()
				target := behindFilter(t, *protected, func(_ http.ResponseWriter, r *http.Request) bool {
					if isRoute(r, route) {
						query := r.URL.Query()
						query.Del("accessToken")
						r.URL.RawQuery = query.Encode()
						protected.Credentials.SignHTTP(r, "")
					}
					return false
				})
				log := record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: engine.Options{Select: []string{check}}})
				g.Expect(resultOf(log, check).Verdict).To(Equal(want), resultOf(log, check).Reason)
			})
		})
	}
}

// isRoute compares a request with a method, the end of a path and, optionally, the name of a parameter.
func isRoute(r *http.Request, route string) bool {
	words := strings.Fields(route)
	hasParameter := len(words) < 3 || r.URL.Query().Has(words[2])
	return r.Method == words[0] && strings.HasSuffix(r.URL.Path, words[1]) && hasParameter
}

package httpapi_test

import (
	"cmp"
	"net/http"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/internal/apitest"
	"github.com/nacos-tck/nacos-tck/refserver/internal/routetest"
)

func TestSweepKnowsAllRoutes(t *testing.T) {
	c := clock.New(nil)
	t.Cleanup(c.Close)
	withAccounts := func(o *httpapi.Options) {
		var err error
		o.Accounts, err = accounts.New(o.Registry.Behaviour().Auth, accounts.Settings{}, c)
		if err != nil {
			t.Fatal(err)
		}
	}

	routetest.Check(t, "http", behaviour.Lines(), func(line behaviour.Line) (routes []string) {
		h := apitest.With(t, withAccounts, apitest.On(line)).Handler
		for _, port := range httpapi.Faces(h) {
			for _, r := range port.Routes.All() {
				if r.Path != "" && !httpapi.IsClosed(h, r) {
					routes = append(routes, cmp.Or(r.Method, http.MethodGet)+" "+r.Path)
				}
			}
		}
		return routes
	})
}

package refserver_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

func TestTheCatalogEndsSince30(t *testing.T) {
	t.Parallel()
	for line, ends := range map[behaviour.Line]bool{"2.5": false, "3.0": true} {
		b, err := behaviour.ForLine(line)
		if err != nil {
			t.Fatal(err)
		}
		b.API.OpensConsole = true
		bubble(t, func(t *testing.T, s site) {
			s.connect().Request(t.Context(), registration("web", "10.0.0.1"))
			second := url.Values{"pageNo": {"2"}, "pageSize": {"10"}}
			x := s.http().Do(t.Context(), wire.HTTPRequest{Method: "GET", Path: "/v1/ns/catalog/services", Query: second})
			if !strings.Contains(x.Body, `"count":1`) || strings.Contains(x.Body, `"serviceList":[]`) != ends {
				t.Errorf("line %s: expected an empty page to be %t, found %s", line, ends, x.Body)
			}
		}, refserver.WithBehaviour(b))
	}
}

// Source: measured 3.0.3.
func TestTheConsoleGuardsRoutesThatItDoesNotServe(t *testing.T) {
	t.Parallel()
	s := refserver.RunT(t, refserver.WithLine("3.0"), refserver.WithConsolePort(0), shippedAuthentication())
	console := wire.NewHTTPClient(wire.HTTPOptions{Address: s.ConsoleAddr()})
	defer console.Close()
	for path, want := range map[string]int{
		"/nacos/v1/ns/instance/list": 403, "/v1/ns/instance/list": 403, "/nacos/v3/client/ns/instance/list": 403,
		"/nacos/v3/admin/ns/service/list": 403, "/nacos/v3/console/ns/service/list": 403, "/nacos/v1/cs/configs": 403,
		"/nacos/v1/ns/operator/metrics": 500, "/nacos/v1/ns/nope": 500, "/nacos/v3/console/server/state": 500, "/v3/console/server/state": 200,
	} {
		if x := console.Do(t.Context(), wire.HTTPRequest{Method: "GET", Path: path}); x.Status != want {
			t.Errorf("%s: expected %d, found %d %s", path, want, x.Status, x.Body)
		}
	}
}

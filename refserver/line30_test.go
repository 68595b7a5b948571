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

package refserver_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// hostile is text of users that a page must not interpret.
const hostile = `"><img src=x onerror=alert(1)><script>alert(2)</script>`

// deleteTimeout and anHour keep an instance without heartbeats listed on a busy machine.
const deleteTimeout, anHour = "preserved.ip.delete.timeout", "3600000"

var shop = refserver.Seed{
	Namespaces: []seed.Namespace{{ID: "hr", Name: "hr"}},
	Services: []seed.Service{
		{Name: "orders", Ephemeral: true, Instances: []seed.Instance{
			{IP: "10.0.0.1", Port: 80, Metadata: map[string]string{"note": hostile, deleteTimeout: anHour}},
		}},
		{Name: "salaries", Namespace: "hr", Ephemeral: true, Instances: []seed.Instance{
			{IP: "10.0.0.2", Port: 80, Metadata: map[string]string{deleteTimeout: anHour}},
		}},
	},
	Configs: []seed.Config{{DataID: "orders.yaml", Content: hostile}, {DataID: "salaries.yaml", Namespace: "hr", Content: "boss: 1"}},
}

// visit returns the status and the body of a page. The user has the form name:password, or is empty.
func visit(t *testing.T, s *refserver.Server, path, accept, user string) (int, string) {
	t.Helper()
	if user != "" {
		user += "@"
	}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+user+s.Addr()+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Accept", accept)
	r.Close = true
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(body)
}

func expectTexts(t *testing.T, what, page string, present, absent []string) {
	t.Helper()
	for _, text := range present {
		if !strings.Contains(page, text) {
			t.Errorf("%s: expected %q on the page", what, text)
		}
	}
	for _, text := range absent {
		if strings.Contains(page, text) {
			t.Errorf("%s: expected no %q on the page", what, text)
		}
	}
}

func TestOnlyBrowsersAreLedToTheStatusPage(t *testing.T) {
	t.Parallel()
	with, without := refserver.RunT(t, refserver.WithStatusPage()), refserver.RunT(t)
	for _, test := range []struct {
		server       *refserver.Server
		path, accept string
		want         int
	}{
		{with, refserver.StatusPath, "*/*", 200}, {with, "/", "text/html,*/*", 200}, {with, "/", "*/*", 404},
		{with, "/", "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2", 404}, // the default of Java
		{with, "/nacos" + refserver.StatusPath, "text/html", 404}, {without, refserver.StatusPath, "text/html", 404},
	} {
		if status, _ := visit(t, test.server, test.path, test.accept, ""); status != test.want {
			t.Errorf("%s for %s: expected %d, found %d", test.path, test.accept, test.want, status)
		}
	}
}

func TestTheStatusPageShowsHealthAndSearches(t *testing.T) {
	t.Parallel()
	start := time.Now()
	s := refserver.RunT(t, refserver.WithStatusPage(), refserver.WithSeed(shop), refserver.WithClock(func() time.Time { return start }))
	s.Advance(22 * time.Second)
	for i := range 203 {
		if err := s.Register("many", fmt.Sprint("10.1.0.", i), 80); err != nil {
			t.Fatal(err)
		}
	}
	for search, want := range map[string][2][]string{
		"":               {{"205, 2 unhealthy", "5 more are not shown", "203 of 203", "orders.yaml"}, {"Members"}},
		"ORDERS+10.0.0.": {{"10.0.0.1:80", "22s ago", ">unhealthy<", "0 of 1"}, {"salaries", "many", "orders.yaml"}},
		"boss":           {{"salaries.yaml"}, {"10.0.0.2", "orders"}},
	} {
		_, page := visit(t, s, refserver.StatusPath+"?q="+search, "*/*", "")
		expectTexts(t, "search "+search, page, want[0], want[1])
	}
}

func TestTheStatusPageShowsWhatAUserMayRead(t *testing.T) {
	t.Parallel()
	state := shop
	state.Users = []seed.User{{Name: "clerk", Password: "pen"}}
	state.Roles = []seed.Role{{Role: "hr", User: "clerk"}}
	state.Permissions = []seed.Permission{{Role: "hr", Resource: "hr:*:*", Action: "r"}}
	a := refserver.Authentication{Password: "secret"}
	a.Open, a.Uncached, a.Secret = true, true, "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg="
	s := refserver.RunCluster(t, 1, refserver.WithStatusPage(), refserver.WithSeed(state), refserver.WithAuthentication(a)).Node(0)
	for _, user := range []string{"", "clerk:wrong", "nobody:pen"} {
		status, page := visit(t, s, refserver.StatusPath, "*/*", user)
		if status != http.StatusUnauthorized || strings.Contains(page, "salaries") {
			t.Errorf("user %q: expected 401, found %d %s", user, status, page)
		}
	}
	_, page := visit(t, s, refserver.StatusPath, "*/*", "clerk:pen")
	expectTexts(t, "clerk", page, []string{"10.0.0.2:80", "salaries.yaml", "user clerk may read"}, []string{"orders", s.Addr()})
	_, page = visit(t, s, refserver.StatusPath, "*/*", "nacos:secret")
	expectTexts(t, "administrator", page, []string{"10.0.0.1:80", "salaries.yaml", s.Addr(), "leader"}, nil)
}

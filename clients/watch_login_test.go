//go:build !race

package clients

import (
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWatchAsksForTheLoginsThatTheSnapshotShows(t *testing.T) {
	for name, c := range map[string]struct {
		line, read, search       string
		readStatus, searchStatus int
	}{
		"open":                    {"2.5", "allowed", "allowed", http.StatusOK, http.StatusOK},
		"protected":               {"2.5", "refused", "refused", http.StatusForbidden, http.StatusForbidden},
		"only for administrators": {"3.0", "allowed", "refused", http.StatusOK, http.StatusForbidden},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			data := seed.Seed{
				Snapshot: &seed.Snapshot{Contents: true, Anonymous: map[string]string{"read configurations": c.read, "search configurations": c.search}},
				Configs:  []seed.Config{{DataID: "orders.yaml", Content: "secret"}},
				Users:    []seed.User{{Name: "shop", Password: "own"}}, Roles: []seed.Role{{Role: "ROLE_ADMIN", User: "shop"}},
			}
			version := map[string]*api.Version{"2.5": api.V1, "3.0": api.V3}[c.line]

			var statuses []int
			app := shop{run: func(s *session) string {
				stranger := wire.HTTPOptions{Address: s.servers[0], ContextPath: "/nacos", Dial: s.network.Dial}
				id := api.Config{DataID: "orders.yaml"}
				for _, r := range []api.Request{version.GetConfig(id), version.SearchConfigs(id, "")} {
					statuses = append(statuses, stranger.Send(s.ctx, r.HTTPRequest, time.Minute).Status)
				}

				s.create(adapter.Naming, adapter.Command{Username: "shop", Password: "own"})
				s.register(adapter.OpRegister, "orders", nil)
				return ""
			}}
			o := WatchOptions{Seed: data, Line: c.line}
			o.Select = []string{"client.redo.instances.cut"}

			w := watchShop(t, app, o)

			g.Expect(statuses).To(Equal([]int{c.readStatus, c.searchStatus}))
			g.Expect(w.with(reports.Pass)).To(ContainElement("redo.instances.cut"))
		})
	}
}

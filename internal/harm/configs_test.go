package harm_test

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// serve answers a path with its text, or with the status that the text is. Other paths do not exist.
func serve(t *testing.T, answers map[string]string) []wire.HTTPOptions {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a short body fails the test below
		if r.Method != http.MethodGet && !strings.Contains(string(body), "no-such-group") {
			t.Errorf("expected no request with an effect, found %s %s %s", r.Method, r.URL, body)
		}

		answer, exists := answers[r.URL.Path]
		status, err := strconv.Atoi(answer)
		switch {
		case !exists:
			w.WriteHeader(http.StatusNotFound)
		case err == nil:
			w.WriteHeader(status)
		default:
			io.WriteString(w, answer)
		}
	}))
	t.Cleanup(server.Close)
	return []wire.HTTPOptions{{Address: server.Listener.Addr().String()}}
}

func TestManyConfigsOnEveryDeployment(t *testing.T) {
	const (
		state      = "/v1/console/server/state"
		list       = "/v1/core/cluster/nodes"
		self       = "/v1/core/cluster/self"
		search     = "/v1/cs/configs"
		namespaces = "/v1/console/namespaces"
		raft       = "/v1/core/ops/raft"

		none    = "none"
		certain = "certain"
		assumed = "assumed"
	)
	type answers = map[string]string

	cluster := func(groups string, versions ...string) string {
		groups += " naming_instance_metadata naming_persistent_service naming_persistent_service_v2 naming_service_metadata"
		return strings.ReplaceAll(members(groups, versions...), `"extendInfo":{`, `"ip":"node","extendInfo":{"raftPort":"7848",`)
	}
	page := func(total int, dataID string) string {
		return fmt.Sprintf(`{"totalCount":%d,"pageItems":[{"dataId":%q}]}`, total, dataID)
	}
	counting := func(configs int) string {
		return fmt.Sprintf(`{"code":200,"data":[{"namespace":"","configCount":%d}]}`, configs)
	}
	const empty = `{"totalCount":0,"pageItems":[]}`
	ofRun := "tck-config-" + redact.TestID(1)
	untried := cluster("nacos_config", "2.4.3", "2.4.3")

	// Each case changes a cluster with embedded storage that takes the request for a snapshot.
	healthy := answers{
		state: `{"version":"2.5.1","startup_mode":"cluster","datasource_platform":""}`,
		list:  cluster("nacos_config", "2.5.1", "2.5.1"), self: `{"code":200,"data":{"address":"node0:8848"}}`,
		search: page(1, "orders.yaml"), namespaces: counting(1),
		raft: `{"code":500,"message":"not this raft group : nacos-tck-no-such-group"}`,
	}

	for name, c := range map[string]struct {
		changes answers
		// risk is for a run that ends with a snapshot, and beforeRestart for a run in which the nodes restart.
		risk, beforeRestart string
	}{
		"a snapshot can be requested":  {nil, none, certain},
		"an untried release":           {answers{list: untried}, certain, certain},
		"a member is down":             {answers{list: strings.Replace(healthy[list], `"UP"`, `"DOWN"`, 1)}, certain, certain},
		"a group has no leader":        {answers{list: cluster("nacos_config!", "2.5.1", "2.5.1")}, certain, certain},
		"an account that only reads":   {answers{raft: "403"}, certain, certain},
		"a gateway blocks the route":   {answers{raft: "404"}, certain, certain},
		"a gateway answers in its way": {answers{raft: "<html>welcome</html>"}, certain, certain},
		"no administrator":             {answers{list: "403", self: "403", search: "403"}, assumed, assumed},
		"a gateway refuses all":        {answers{state: "403", list: "403", self: "403", search: "403"}, assumed, assumed},

		"an external database":             {answers{list: cluster("", "2.4.3", "2.4.3")}, none, none},
		"a database, and no administrator": {answers{state: `{"version":"2.5.1","startup_mode":"cluster","datasource_platform":"mysql"}`, list: "403"}, none, none},
		"a single server":                  {answers{state: `{"version":"2.4.3","startup_mode":"standalone"}`, list: "403"}, none, none},

		"no configurations":           {answers{list: untried, search: empty, namespaces: counting(0)}, none, none},
		"only those of a run":         {answers{list: untried, search: page(1, ofRun)}, none, none},
		"a page with more to follow":  {answers{list: untried, search: page(501, ofRun)}, assumed, assumed},
		"a search that finds too few": {answers{list: untried, search: empty}, assumed, assumed},
		"a search without a total":    {answers{list: untried, search: `{"pageItems":[]}`, namespaces: counting(0)}, assumed, assumed},
		"no list of namespaces":       {answers{list: untried, search: empty, namespaces: "500"}, assumed, assumed},

		"an implementation without a state":      {answers{state: "404", list: "404", self: "404"}, none, none},
		"an implementation with its own version": {answers{state: `{"version":"0.8.5","startup_mode":"cluster"}`, list: "404"}, none, none},
		"an implementation without a start mode": {answers{state: `{"version":"2.2.0"}`, list: "404"}, none, none},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			all := maps.Clone(healthy)
			maps.Copy(all, c.changes)
			nodes := serve(t, all)

			kindOf := func(risk *harm.Risk) string {
				switch {
				case risk == nil:
					return none
				case risk.IsCertain():
					return certain
				}
				return assumed
			}
			g.Expect(kindOf(harm.RiskOfManyConfigs(t.Context(), nodes))).To(Equal(c.risk))
			g.Expect(kindOf(harm.RiskOfManyConfigsBeforeRestart(t.Context(), nodes))).To(Equal(c.beforeRestart))
			g.Expect(harm.RiskOfManyConfigs(harm.AllowManyConfigs(t.Context()), nodes)).To(BeNil())
		})
	}
}

func TestRaftIsUnknownWithoutAMemberList(t *testing.T) {
	for _, state := range []string{`{"version":"1.4.8","standalone_mode":"standalone"}`, `{"version":"1.0.0"}`, "404"} {
		g := NewWithT(t)
		d := harm.Examine(t.Context(), serve(t, map[string]string{"/v1/console/server/state": state}))
		g.Expect(d.StoppedRaft).To(Equal(harm.Unknown), state)
		g.Expect(d.RiskOf(harm.PersistentNaming, harm.EphemeralNaming)).To(BeNil(), state)
	}
}

func TestRequestsThatChangeConfigs(t *testing.T) {
	g := NewWithT(t)
	c := api.Config{DataID: "orders"}
	for _, v := range api.Versions() {
		g.Expect(harm.ChangesConfig(v.PublishConfig(c, "a"))).To(BeTrue(), v.Name)
		g.Expect(harm.ChangesConfig(v.DeleteConfig(c))).To(BeTrue(), v.Name)
		g.Expect(harm.ChangesConfig(v.GetConfig(c))).To(BeFalse(), v.Name)
	}
	g.Expect(harm.ChangesConfig(api.LongPoll(0))).To(BeFalse())
}

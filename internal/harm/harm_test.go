package harm_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestGrayReleasesOnEveryDeployment: the write is safe if one fact rules the harm out, and otherwise it is not.
func TestGrayReleasesOnEveryDeployment(t *testing.T) {
	affected := []string{"2.5.0", "2.5.1", "v2.5.1", "2.5.1-OEM", "2.5.2-SNAPSHOT", "3.0.0", "3.0.1", "3.0.2", "3.0.3", "3.1.0-SNAPSHOT"}
	unknown := []string{"", "unknown"}
	versions := slices.Concat(affected, unknown, []string{"0.8.5", "2.5.2", "2.5.5", "2.1.0-SNAPSHOT", "3.1.0-bugfix", "3.2.2", "4.0.0"})
	for _, r := range release.All() {
		versions = append(versions, r.Version)
	}
	facts := []harm.Fact{harm.Unknown, harm.No, harm.Yes}
	for _, version := range versions {
		for _, cluster := range facts {
			for _, embedded := range facts {
				d := harm.Deployment{Versions: []string{version}, Cluster: cluster, EmbeddedStorage: embedded}
				isAffected := slices.Contains(affected, version)
				isPossible := (isAffected || slices.Contains(unknown, version)) && cluster != harm.No && embedded != harm.No
				isCertain := isAffected && cluster == harm.Yes && embedded == harm.Yes
				if risk := d.RiskOf(harm.GrayRelease); (risk != nil) != isPossible || risk.IsCertain() != isCertain {
					t.Errorf("%+v: expected a risk: %t, a certain one: %t; found %+v", d, isPossible, isCertain, risk)
				}
			}
		}
	}
}

func TestManyServicesOnVersionsThatAreNoKnownRelease(t *testing.T) {
	for version, isHarmed := range map[string]bool{
		"1.3.2": false, "1.4.0": true, "1.4.4-SNAPSHOT": true, "1.4.9": false, "2.1.0-SNAPSHOT": true, "2.1.0-OEM": false,
	} {
		d := harm.Deployment{Versions: []string{version}, Cluster: harm.Yes}
		NewWithT(t).Expect(d.RiskOf(harm.ManyServices).IsCertain()).To(Equal(isHarmed), version)
	}
}

func TestRemedyHasTheReleasesOfTheCatalogue(t *testing.T) {
	risk := harm.Deployment{}.RiskOf(harm.GrayRelease)
	NewWithT(t).Expect(risk.Remedy).To(HaveSuffix("(the defect gray-release-stops-nodes is in Nacos 2.5.0–2.5.1, 3.0.0–3.0.3)"))
}

func TestAnUpgradeMayBringAnyRelease(t *testing.T) {
	g := NewWithT(t)
	d := harm.Deployment{Versions: []string{"2.4.3"}, Cluster: harm.Yes, EmbeddedStorage: harm.Yes}
	g.Expect(d.RiskOf(harm.GrayRelease)).To(BeNil())
	g.Expect(d.WithAnyRelease().RiskOf(harm.GrayRelease).Reason()).To(HaveSuffix("the server does not show its release)"))
}

// members returns a member list with one version for each member, and Raft groups with a leader unless their name ends with "!".
func members(groups string, versions ...string) string {
	raft := map[string]any{}
	for group := range strings.FieldsSeq(groups) {
		name, lacksLeader := strings.CutSuffix(group, "!")
		raft[name] = map[string]string{"leader": map[bool]string{false: "a:7848"}[lacksLeader]}
	}
	var all []any
	for i, version := range versions {
		info := map[string]any{"version": version, "raftMetaData": map[string]any{"metaDataMap": raft}}
		all = append(all, map[string]any{"address": fmt.Sprint("node", i, ":8848"), "state": "UP", "extendInfo": info})
	}
	text, _ := json.Marshal(map[string]any{"code": 200, "data": all})
	return string(text)
}

func TestWhatServersShow(t *testing.T) {
	const (
		state, stateV3 = "/v1/console/server/state", "/v3/admin/core/state"
		list, metrics  = "/v1/core/cluster/nodes", "/v1/ns/upgrade/ops/metrics"
		cluster251     = `{"version":"2.5.1","startup_mode":"cluster","datasource_platform":""}`
	)
	// A risk is the kind of write, with "?" if it is assumed.
	for name, c := range map[string]struct {
		answers map[string]string
		risks   string
	}{
		"embedded storage":       {map[string]string{state: cluster251, list: members("nacos_config", "2.5.1", "2.5.1")}, "gray-release"},
		"a cluster of one":       {map[string]string{state: cluster251, list: members("nacos_config", "2.5.1")}, "gray-release"},
		"one affected member":    {map[string]string{list: members("nacos_config", "2.5.2", "2.5.1")}, "gray-release"},
		"external database":      {map[string]string{state: cluster251, list: members("naming_service_metadata", "2.5.1", "2.5.1")}, ""},
		"hidden members":         {map[string]string{state: cluster251}, "gray-release?"},
		"hidden members of 3.0":  {map[string]string{stateV3: `{"code":0,"data":{"version":"3.0.3","startup_mode":"cluster"}}`}, "gray-release?"},
		"hidden, but with MySQL": {map[string]string{state: `{"version":"2.5.1","startup_mode":"cluster","datasource_platform":"mysql"}`}, ""},
		"hidden, but standalone": {map[string]string{state: `{"version":"2.5.1","startup_mode":"standalone"}`}, ""},
		"nothing":                {nil, "gray-release? slash-in-name?"},
		"another implementation": {map[string]string{state: `{"version":"0.8.5"}`}, ""},
		"1.x":                    {map[string]string{list: members("naming_persistent_service", "1.4.8", "1.4.8")}, ""},
		"1.x without a leader":   {map[string]string{list: members("naming_persistent_service!", "1.4.8", "1.4.8")}, "persistent-naming"},
		"2.x without a leader":   {map[string]string{list: members("naming_persistent_service!", "2.2.3", "2.2.3")}, ""},
		"1.x and 2.x":            {map[string]string{list: members("", "1.4.8", "2.0.4")}, "persistent-naming ephemeral-naming slash-in-name"},
		"2.0 in the mode of 1.x": {
			map[string]string{list: members("", "2.0.4", "2.0.4"), metrics: `{"upgraded":false}`}, "persistent-naming ephemeral-naming slash-in-name",
		},
		"2.0 that has switched": {map[string]string{list: members("", "2.0.4", "2.0.4"), metrics: `{"upgraded":true}`}, "slash-in-name"},
		"1.x with hidden members": {
			map[string]string{state: `{"version":"1.4.8","standalone_mode":"cluster"}`}, "persistent-naming? ephemeral-naming?",
		},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodGet {
				t.Errorf("%s: expected only reads, found %s %s", name, r.Method, r.URL)
			}
			if c.answers[r.URL.Path] == "" {
				w.WriteHeader(http.StatusForbidden)
			}
			io.WriteString(w, c.answers[r.URL.Path])
		}))
		d := harm.Examine(t.Context(), []wire.HTTPOptions{{Address: server.Listener.Addr().String()}})
		server.Close()
		var found []string
		for _, write := range harm.Writes() {
			if risk := d.RiskOf(write); risk.IsCertain() {
				found = append(found, string(write))
			} else if risk != nil {
				found = append(found, string(write)+"?")
			}
		}
		if strings.Join(found, " ") != c.risks {
			t.Errorf("%s: expected the risks %q, found %q for %+v", name, c.risks, found, d)
		}
	}
}

func TestKindsOfRequests(t *testing.T) {
	c := api.Config{DataID: "orders"}
	i := api.Instance{Service: api.Service{Name: "orders"}, IP: "127.0.0.9", Port: 9}
	for _, v := range api.Versions() {
		kinds := map[harm.Write][]api.Request{
			"":                   {v.PublishConfig(c, "a"), v.Publish(c, api.Publication{Tags: "a"}), v.DeleteConfig(c), v.ListInstances(i.Service)},
			harm.GrayRelease:     {v.Publish(c, api.Publication{BetaIPs: "192.0.2.1"}), v.Publish(c, api.Publication{GrayTag: "a"})},
			harm.EphemeralNaming: {v.Register(i), v.Deregister(i)},
		}
		if v != api.GRPC {
			persistent := i.With("ephemeral", "false")
			kinds[harm.PersistentNaming] = []api.Request{
				v.Register(persistent), v.Register(persistent).InForm(), v.Deregister(persistent), v.Update(i),
				v.CreateService(i.Service, nil), v.DeleteService(i.Service), v.SetSwitch("a", "b"),
			}
			kinds[harm.SlashInName] = []api.Request{
				v.CreateService(api.Service{Name: "a/b"}, nil), v.UpdateService(api.Service{Group: "a/b", Name: "c"}, nil).InForm(),
			}
		}
		for want, requests := range kinds {
			for _, r := range requests {
				if found := harm.WriteOf(r); found != want {
					t.Errorf("%s: expected the kind %q, found %q for %+v", v.Name, want, found, r)
				}
			}
		}
	}
}

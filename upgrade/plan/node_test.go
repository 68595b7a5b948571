package plan

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// catalogOf answers as a server of 1.x does, with one namespace. Each service has the same settings and two instances, of which one is
// persistent. The server claims to have "count" services, and lists the "listed" first ones.
func catalogOf(count, listed int, settings string, pages *[]string) getter {
	return func(into any, r api.Request) bool {
		answer := `{"data": [{}], "list": [{"ephemeral": true}, {}], "clusters": [{"name": "c"}]` + settings + "}"

		if r.Path == api.V1.SummarizeServices(api.Service{}).Path {
			*pages = append(*pages, r.Query.Get("pageNo"))
			rows := slices.Repeat([]string{`{"name": "a", "ipCount": 2}`}, max(0, min(500, listed-500*(len(*pages)-1))))
			answer = fmt.Sprintf(`{"count": %d, "serviceList": [%s]}`, count, strings.Join(rows, ","))
		}

		return len(*pages) < 5 && json.Unmarshal([]byte(answer), into) == nil
	}
}

func TestServicesAreReadPageByPage(t *testing.T) {
	for _, c := range []struct {
		count, listed int
		pages         string
	}{
		{0, 0, "1"},
		{500, 500, "1"},
		{501, 501, "1 2"},
		{5000, 500, "1 2"},
	} {
		g := NewWithT(t)
		var n Node
		var pages []string

		count, isComplete := n.readServices(catalogOf(c.count, c.listed, "", &pages))

		g.Expect(count).To(Equal(c.listed))
		g.Expect(isComplete).To(BeTrue())
		g.Expect(strings.Join(pages, " ")).To(Equal(c.pages))
	}
}

func TestWhatASingleServerWouldLoseIsCounted(t *testing.T) {
	for settings, customized := range map[string]int{"": 0, `, "protectThreshold": 0.5`: 3, `, "metadata": {"a": "b"}`: 3} {
		n := Node{mode: "standalone"}

		n.readServices(catalogOf(3, 3, settings, new([]string)))

		NewWithT(t).Expect(n.persistent).To(Equal(3))
		NewWithT(t).Expect(n.customized).To(Equal(customized), settings)
	}
}

func TestANodeNamesWhatItDidNotShow(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/server/state") {
			w.WriteHeader(http.StatusForbidden)
		}
		fmt.Fprint(w, `{"auth_enabled": "true"}`)
	}))
	defer server.Close()

	for version, more := range map[string]string{
		"1.4.8": ", all its services",
		"2.1.2": ", its switches, whether it has left 1.x mode",
		"2.2.0": "",
	} {
		n := withNode(t, server.Listener.Addr().String(), version).Nodes[0]

		NewWithT(t).Expect(strings.Join(n.unread, ", ")).To(Equal("its members, its clients of HTTP v1" + more))
		NewWithT(t).Expect(n.authentication).To(BeTrue())
	}
}

// listing returns a node that lists some members, with their Raft groups.
func listing(members int, groups ...string) Node {
	raft := map[string]api.RaftGroup{}
	for _, name := range groups {
		raft[name] = api.RaftGroup{Leader: "n1"}
	}

	n := Node{Address: "target"}
	for _, address := range numbered(members) {
		n.Members = append(n.Members, api.Member{Address: address, State: "UP", RaftGroups: raft})
	}
	return n
}

func TestTheSetupThatTheServersShow(t *testing.T) {
	for name, c := range map[string]struct {
		node     Node
		expected Setup
	}{
		"a single server":               {listing(1, "naming"), Setup{}},
		"a cluster of one node":         {Node{mode: "cluster"}, Setup{IsCluster: true, HasDatabase: true, IsDatabaseAssumed: true}},
		"a cluster without Raft groups": {listing(2), Setup{IsCluster: true, HasDatabase: true, IsDatabaseAssumed: true}},
		"a cluster on a database":       {listing(2, "naming"), Setup{IsCluster: true, HasDatabase: true}},
		"a cluster on Derby":            {listing(2, "naming", "nacos_config"), Setup{IsCluster: true}},
	} {
		u := Deployment{Nodes: []Node{c.node}}.firstSteps(mustParse(t, "2.4.3"), mustParse(t, "2.5.1"))[0]

		NewWithT(t).Expect(u.setup()).To(Equal(c.expected), name)
		NewWithT(t).Expect(u.statements() != nil).To(Equal(c.expected.HasDatabase), name)
	}
}

func TestClientsNeedALoginByDefaultSince33(t *testing.T) {
	g := NewWithT(t)
	d := withHome(t, "")

	g.Expect(d.firstSteps(mustParse(t, "3.2.2"), mustParse(t, "3.2.4"))[0].authentication()).To(Equal(no))
	g.Expect(d.firstSteps(mustParse(t, "3.2.2"), mustParse(t, "3.3.0"))[0].authentication()).To(Equal(yes))
}

func TestARunningServerShowsALoginThatItsFilesLack(t *testing.T) {
	d := withHome(t, "")
	d.Nodes = []Node{{authentication: true}}

	u := d.firstSteps(mustParse(t, "2.4.3"), mustParse(t, "2.5.1"))[0]

	NewWithT(t).Expect(u.setup().NeedsLogin).To(BeTrue())
}

func TestTheAddressesOfADeployment(t *testing.T) {
	g := NewWithT(t)

	g.Expect(Deployment{Nodes: []Node{listing(2)}}.Addresses()).To(Equal([]string{"n1", "n2"}))
	g.Expect(Deployment{Nodes: []Node{listing(1)}}.Addresses()).To(Equal([]string{"target"}))
}

func TestWhatWasNotExamined(t *testing.T) {
	g := NewWithT(t)
	list := func(d Deployment, from, to string) string {
		return strings.Join(d.firstSteps(mustParse(t, from), mustParse(t, to))[0].notExamined(), "\n")
	}

	// Each phrase is in the first list, and not in the second.
	expect := func(with, without string, phrases ...string) {
		t.Helper()
		for _, phrase := range phrases {
			g.Expect(with).To(ContainSubstring(phrase))
			g.Expect(without).NotTo(ContainSubstring(phrase))
		}
	}

	single := withHome(t, "", derby, "")
	single.Nodes = []Node{listing(1)}
	single.Data = &snapshot.Snapshot{}
	complete := list(single, "2.4.3", "2.5.1")

	expect(list(Deployment{}, "2.4.3", "2.5.1"), complete, "the health", "do to your data", "whether this is a cluster", "properties, plugins", "the tables")
	expect(list(withHome(t, "", "conf/application-a.properties", "a=b"), "2.4.3", "2.5.1"), complete, "other files of settings", "the files of Derby")
	expect(list(withHome(t, ""), "2.4.3", "2.5.1"), complete, "the files of the other nodes")
	expect(list(single, "0.9.0", "2.5.1"), complete, "how releases outside")

	silent := listing(3)
	silent.unread = []string{"its switches"}
	expect(list(Deployment{Nodes: []Node{silent}}, "2.4.3", "2.5.1"), complete, "2 of 3 members", " members: name all", "did not show")
}

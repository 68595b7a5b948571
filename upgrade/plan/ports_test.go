package plan

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestThePortsOfAllNodes(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct {
		from, to            Version
		members, properties string
		expected            truth
		evidence            string
	}{
		{104, 200, "a:8848\nb:8849\na:8850\na:8848\n#a:8849", "", no, ""},
		{104, 104, "a:8848\na:8849", "", no, ""},
		{104, 200, "a:8848 # first\r\nA:8849", "", yes, "port 9849"},
		{104, 200, "[::1],[::1]:9000", "server.port=7000", yes, "port 8000"},
		{104, 200, "", "nacos.member.list=localhost:8848?raft_port=1,127.0.0.1:8849", yes, "port 9849"},
		{104, 200, "#members\ra:8848\ra:8849", "", yes, "port 9849"},
		{104, 200, `a:"8848",'a:8849'`, "", yes, "port 9849"},
		{104, 200, "a:65000", "", yes, "port 66000 does not exist"},
		{205, 300, "a:8848\nb:8848", "", no, ""},
		{205, 300, "a:8848\na:8858", "", yes, "port 8080"},
		{205, 300, "a:8848\na:8858", "nacos.console.port=8081", maybe, "port 8081"},
		{205, 300, "", "server.port=9080", yes, "for Raft, and by the console"},
		{300, 301, "a:8848\na:8858", "", yes, "port 8080"},
	} {
		d := withHome(t, c.properties, "conf/cluster.conf", c.members)
		found, evidence := conflictingPorts(d.firstSteps(c.from.newest(), c.to.newest())[0], nil)
		g.Expect(found).To(Equal(c.expected), "%+v", c)
		g.Expect(evidence).To(ContainSubstring(c.evidence))
	}

	running := Deployment{Nodes: []Node{{Members: []api.Member{{Address: "a:8848", State: "UP"}, {Address: "a:8849", State: "UP"}}}}}
	expectPlan(t, running, "1.4.3", "2.2.3", "path port-conflict")
}

func TestEmbeddedStorageIsToldToMove(t *testing.T) {
	expectPlan(t, withHome(t, "", derby, ""), "1.4.8", "2.5.1", "derby", "advice Move to new servers", "!Or move")
	expectPlan(t, withHome(t, "", derby, ""), "2.1.0", "2.3.0", "", "Or move")
}

func TestTheFirstAndTheLastPort(t *testing.T) {
	for member, expected := range map[string]truth{"a:1000": yes, "a:1001": no, "a:64534": no, "a:64535": yes} {
		d := withHome(t, "", "conf/cluster.conf", member)

		found, _ := conflictingPorts(d.firstSteps(mustParse(t, "1.4.8"), mustParse(t, "2.0.4"))[0], nil)

		NewWithT(t).Expect(found).To(Equal(expected), member)
	}
}

func TestTheLinesThatPublishAPort(t *testing.T) {
	const (
		elsewhere = "NACOS_SERVERS=10.0.0.1:8848 10.0.0.2:8848"
		pod       = "kind: Pod\nmetadata: {labels: {a: b}}\nspec: {containers: [{image: nacos-server, ports: [{containerPort: 8848%s}]}]}\n"
		service   = "---\nkind: Service\nmetadata: {name: s}\nspec: {ports: [{port: 8848}], selector: {a: b}}"
	)
	compose := func(variable, ports string) Deployment {
		return withServices(t, "environment: ['"+variable+"'], ports: ["+ports+"]")
	}

	for i, c := range []struct {
		d          Deployment
		port, line string
	}{
		{compose(elsewhere, "'80:8848'"), "clients", `add - "1080:9848"`},
		{compose(elsewhere, "'8848'"), "clients", `add - "<a free port>:9848"`},
		{compose(elsewhere, "'80:8848', '81:9848'"), "clients", `change - "1080:9848"`},
		{compose(elsewhere, "'80:8848', '9848'"), "clients", ""},
		{compose(elsewhere, "'8848', '81:9848'"), "clients", ""},
		{compose(elsewhere, "'80:8848'"), "console", `add - "<a free port>:8080"`},
		{compose(elsewhere, "'80:8848', '81:8080'"), "console", ""},
		{compose(elsewhere, "'80:8848'"), "nodes", `add - "1081:9849"`},
		{compose("NACOS_SERVERS=a:8848 b:8848", "'80:8848'"), "nodes", ""},
		{compose("NACOS_SERVERS=10.0.0.1:8848", "'80:8848'"), "nodes", ""},
		{withFiles(t, "a.yaml", fmt.Sprintf(pod, "")+service), "clients", "add - {name: tcp-9848, port: 9848, targetPort: 9848}"},
		{withFiles(t, "a.yaml", fmt.Sprintf(pod, ", hostPort: 80")), "clients", "add port 9848 on the node as 1080"},
	} {
		u := c.d.firstSteps(mustParse(t, "2.5.1"), mustParse(t, "3.0.3"))[0]

		var lines []string
		for _, gap := range unpublishedPorts(u, []string{c.port}) {
			lines = append(lines, fmt.Sprint(gap.edits[0].Action, " ", gap.edits[0].Text))
		}

		NewWithT(t).Expect(strings.Join(lines, "\n")).To(Equal(c.line), "row %d", i)
	}
}

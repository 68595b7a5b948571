package plan

import (
	"testing"

	. "github.com/onsi/gomega"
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

	running := Deployment{Nodes: []Node{{Members: []Member{{Address: "a:8848", State: "UP"}, {Address: "a:8849", State: "UP"}}}}}
	expectPlan(t, running, "1.4.3", "2.2.3", "path port-conflict")
}

func TestEmbeddedStorageIsToldToMove(t *testing.T) {
	expectPlan(t, withHome(t, "", derby, ""), "1.4.8", "2.5.1", "derby", "advice Move to a new cluster", "!Or move")
	expectPlan(t, withHome(t, "", derby, ""), "2.1.0", "2.3.0", "", "Or move")
}

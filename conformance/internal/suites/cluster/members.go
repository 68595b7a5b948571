package cluster

import (
	"fmt"
	"maps"
	"net/http"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func membersAt(h engine.History, node int) []api.Member {
	e, _ := h.Named(at("members", node)).First()
	return match.Read(e).Members()
}

// oneLeaderPerTerm reports whether the members name leaders, and never two for the same group and term.
func oneLeaderPerTerm(all []api.Member) bool {
	leaders := map[string]string{}
	for _, m := range all {
		for _, name := range slices.Sorted(maps.Keys(m.RaftGroups)) {
			group := m.RaftGroups[name]
			term := fmt.Sprint(name, " ", group.Term)
			switch known := leaders[term]; {
			case group.Leader == "":
			case known != "" && known != group.Leader:
				return false
			default:
				leaders[term] = group.Leader
			}
		}
	}
	return len(leaders) > 0
}

func members() scenario {
	return scenario{
		ID:          "cluster.members",
		Description: "An administrator reads the member list of each node.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			nodes(s.Nodes()).each(func(n int, s *client.Session) { s.Send(at("members", n), s.API.ListMembers()) })
		},
		Checks: []suites.Check{
			perNode("same-members.list", func(g gomega.Gomega, h engine.History, n int) {
				g.Expect(h).To(match.HaveResponse(at("members", n)).WithStatus(http.StatusOK).
					Satisfying(fmt.Sprintf("at least %d members", size(h)), func(a match.Answer) bool { return len(a.Members()) >= size(h) }).
					Satisfying("the members that node 1 lists, all UP", func(a match.Answer) bool {
						return slices.EqualFunc(a.Members(), membersAt(h, 0), func(m, first api.Member) bool { return m.Address == first.Address && m.State == "UP" })
					}))
			}),
			perPair("one-leader.list", func(g gomega.Gomega, h engine.History, other, n int) {
				g.Expect(h).To(match.HaveResponse(at("members", n)).
					Satisfying(fmt.Sprintf("one leader for each Raft group and term, the same as at node %d", other+1), func(a match.Answer) bool {
						return oneLeaderPerTerm(append(a.Members(), membersAt(h, other)...))
					}))
			}),
		},
	}
}

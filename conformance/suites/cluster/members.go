package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/match"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// member is a node in the member list.
type member struct {
	Address, State string
	ExtendInfo     struct {
		RaftMetaData struct{ MetaDataMap map[string]raftGroup }
	}
}

type raftGroup struct {
	Leader string
	Term   int
}

func listMembers(v *api.Version) api.Request {
	path := "/v1/core/cluster/nodes"
	if v == api.V3 {
		path = "/v3/admin/core/cluster/node/list"
	}
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: path}, Feature: v.Admin}
}

// membersIn returns the members in an answer by address, none if it is no member list.
func membersIn(a match.Answer) []member {
	var list struct{ Data []member }
	if json.Unmarshal([]byte(a.Body), &list) != nil {
		return nil
	}
	slices.SortFunc(list.Data, func(a, b member) int { return strings.Compare(a.Address, b.Address) })
	return list.Data
}

func membersAt(h engine.History, node int) []member {
	e, _ := h.Named(at("members", node)).First()
	return membersIn(match.Read(e))
}

// oneLeaderPerTerm reports whether the members name leaders, and never two for the same group and term.
func oneLeaderPerTerm(all []member) bool {
	leaders := map[string]string{}
	for _, m := range all {
		for name, group := range m.ExtendInfo.RaftMetaData.MetaDataMap {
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
			nodes(s.Nodes()).each(func(n int, s *client.Session) { s.Send(at("members", n), listMembers(s.API)) })
		},
		Checks: []suites.Check{
			perNode("same-members.list", func(g gomega.Gomega, h engine.History, n int) {
				g.Expect(h).To(match.HaveResponse(at("members", n)).WithStatus(http.StatusOK).
					Satisfying(fmt.Sprintf("at least %d members", size(h)), func(a match.Answer) bool { return len(membersIn(a)) >= size(h) }).
					Satisfying("the members that node 1 lists, all UP", func(a match.Answer) bool {
						return slices.EqualFunc(membersIn(a), membersAt(h, 0), func(m, first member) bool { return m.Address == first.Address && m.State == "UP" })
					}))
			}),
			perPair("one-leader.list", func(g gomega.Gomega, h engine.History, other, n int) {
				g.Expect(h).To(match.HaveResponse(at("members", n)).
					Satisfying(fmt.Sprintf("one leader for each Raft group and term, the same as at node %d", other+1), func(a match.Answer) bool {
						return oneLeaderPerTerm(append(membersIn(a), membersAt(h, other)...))
					}))
			}),
		},
	}
}

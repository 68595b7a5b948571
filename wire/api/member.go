package api

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Member is a node of a cluster, as the node that answers sees it. What that does not say is empty.
type Member struct {
	// Address is host:port of the main port, RaftAddress that of Raft.
	Address, RaftAddress string
	// State is UP, SUSPICIOUS, DOWN, STARTING or ISOLATION.
	State   string
	Version string
	// RaftGroups are by name.
	RaftGroups map[string]RaftGroup
	// MissingGroups are the Raft groups that its release must have, and that it does not show. No answer has them: only a caller that
	// knows the releases can add them.
	MissingGroups []string
}

// RaftGroup is the state of a Raft group at one member.
type RaftGroup struct {
	// Leader is the RaftAddress of a member.
	Leader string
	Term   int
	// ErrMsg is the error that has stopped the group.
	ErrMsg string
}

// ListMembers reads the members of the cluster.
func (v *Version) ListMembers() Request { return v.get(v.routes.members) }

// GetSelf reads the member that answers.
func (v *Version) GetSelf() Request { return v.get(v.routes.self) }

// Members returns the entries of a member list, sorted by address. It returns nil for other answers.
func (a Answer) Members() []Member {
	var members []Member
	for _, m := range dataOf[[]memberJSON](a) {
		members = append(members, m.member())
	}
	slices.SortStableFunc(members, func(a, b Member) int { return strings.Compare(a.Address, b.Address) })
	return members
}

// Self returns the member in the answer to GetSelf. Its address is empty for other answers.
func (a Answer) Self() Member { return dataOf[memberJSON](a).member() }

type memberJSON struct {
	IP, Address, State string
	ExtendInfo         struct {
		Version      string
		RaftPort     wire.Text
		RaftMetaData struct{ MetaDataMap map[string]RaftGroup }
	}
}

func (m memberJSON) member() Member {
	info := m.ExtendInfo
	member := Member{
		Address: plaintext.Line(m.Address), State: plaintext.Line(m.State), Version: plaintext.Line(info.Version),
		RaftGroups: info.RaftMetaData.MetaDataMap,
	}
	if info.RaftPort != "" {
		member.RaftAddress = plaintext.Line(m.IP + ":" + string(info.RaftPort))
	}
	return member
}

// dataOf returns the property data of an answer with status 200.
func dataOf[T any](a Answer) T {
	var envelope struct{ Data T }
	if a.Status == http.StatusOK {
		_ = json.Unmarshal([]byte(a.Body), &envelope) // properties of another type stay empty
	}
	return envelope.Data
}

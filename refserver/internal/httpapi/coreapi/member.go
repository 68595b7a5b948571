package coreapi

import (
	"cmp"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// member is a server of the cluster.
type member struct {
	IP        string          `json:"ip"`
	Port      int             `json:"port"`
	State     string          `json:"state"`
	Extended  memberExtension `json:"extendInfo"`
	Address   string          `json:"address"`
	Failures  int             `json:"failAccessCnt"`
	Abilities memberAbilities `json:"abilities"`
	Reports   bool            `json:"grpcReportEnabled"`
	// old is set for a member of 1.x.
	old bool
}

type memberExtension struct {
	Refreshed int64  `json:"lastRefreshTime"`
	Raft      groups `json:"raftMetaData"`
	RaftPort  string `json:"raftPort"`
	Upgrades  bool   `json:"readyToUpgrade"`
	Gray      bool   `json:"supportGrayModel"`
	Version   string `json:"version"`
}

// groups are the Raft groups of a server.
type groups struct {
	Groups map[string]group `json:"metaDataMap"`
}

type group struct {
	Leader  string   `json:"leader"`
	Members []string `json:"raftGroupMember"`
	Term    int      `json:"term"`
}

type memberAbilities struct {
	Remote struct {
		Connection bool `json:"supportRemoteConnection"`
		Reports    bool `json:"grpcReportEnabled"`
	} `json:"remoteAbility"`
	Config struct {
		Metrics bool `json:"supportRemoteMetrics"`
	} `json:"configAbility"`
	Naming struct {
		Raft bool `json:"supportJraft"`
	} `json:"namingAbility"`
}

// memberUp is the state of this server.
const memberUp = string(cluster.Up)

// allMembers returns the members of the cluster in the order of their addresses.
func (c call) allMembers() []cluster.Member {
	if c.Cluster != nil {
		return c.Cluster.Members().All()
	}
	return []cluster.Member{{Address: c.Self(), State: cluster.Up, Refreshed: c.Registry.Now()}}
}

// selfMember returns this server.
func (c call) selfMember() member {
	all := c.allMembers()
	return c.member(all[slices.IndexFunc(all, func(m cluster.Member) bool { return m.Address == c.self() })])
}

// self returns the address of this server in the list of members.
func (c call) self() string {
	if c.Cluster != nil {
		return c.Cluster.Peers().Self()
	}
	return c.Self()
}

// raftAddress returns the host of a member, its port, and its port for Raft.
func raftAddress(member string) (host string, port int, raftPort string) {
	host, text, _ := net.SplitHostPort(member)
	port, _ = strconv.Atoi(text)
	return host, port, strconv.Itoa(port + wire.RaftOffset)
}

func (c call) member(known cluster.Member) member {
	host, port, raftPort := raftAddress(known.Address)
	m := member{
		IP: host, Port: port, State: string(known.State), Address: known.Address, Failures: known.Failures, Reports: true, old: known.Old,
		Extended: memberExtension{
			RaftPort: raftPort, Upgrades: known.Ready || known.Version == "" && !c.B.Upgrade.DoubleWrites,
			Gray: true, Version: cmp.Or(known.Version, c.B.Server.Version), Raft: c.raftGroups(),
		},
	}
	if !known.Refreshed.IsZero() {
		m.Extended.Refreshed = known.Refreshed.UnixMilli()
	}
	m.Abilities.Remote.Connection = true
	m.Abilities.Remote.Reports = true
	m.Abilities.Naming.Raft = true
	return m
}

// raftAddress returns the address of a member in Raft groups.
func (m member) raftAddress() string { return net.JoinHostPort(m.IP, m.Extended.RaftPort) }

func v3Self(c call) (any, error) { return c.selfMember(), nil }

// v3Nodes lists the members with a prefix of the address and a state.
func v3Nodes(c call) (any, error) {
	state := c.Params["state"]
	switch strings.ToUpper(state) {
	case "", "STARTING", "UP", "SUSPICIOUS", "DOWN", "ISOLATION":
	default:
		if !web.Blank(state) {
			return nil, failure.NewChecked(http.StatusBadRequest, naming.CodeIllegalState, "Illegal state: %s", state)
		}
	}
	return c.members(c.Params["address"], state), nil
}

// members returns the members that match.
func (c call) members(address, state string) []member {
	all := []member{}
	for _, m := range c.allMembers() {
		if matches(m, address, state) {
			all = append(all, c.member(m))
		}
	}
	return all
}

// matches reports whether a member has a prefix of the address and a state. Blank ones match all.
func matches(m cluster.Member, address, state string) bool {
	return (web.Blank(state) || strings.EqualFold(state, string(m.State))) && (web.Blank(address) || strings.HasPrefix(m.Address, address))
}

// own returns this server in the format of v1.
func (c call) own() any { return c.oldFormat(c.selfMember()) }

// oldFormat returns a member in the format of v1.
func (c call) oldFormat(m member) any {
	if c.B.Operations.FullMembers {
		return m
	}
	return c.peer(m)
}

// oldMembers returns the members that match in the format of v1.
func (c call) oldMembers(address, state string) []any {
	all := []any{}
	for _, m := range c.members(address, state) {
		all = append(all, c.oldFormat(m))
	}
	return all
}

// peers returns all members in the format of 1.x and 2.0.
func (c call) peers() []peerMember {
	var all []peerMember
	for _, m := range c.members("", "") {
		all = append(all, c.peer(m))
	}
	return all
}

// raftGroupNames returns the Raft groups of this server.
func (c call) raftGroupNames() []string {
	names := c.B.Operations.RaftGroups
	if c.Cluster != nil {
		names += "," + c.B.Raft.ClusterGroups
	}
	return strings.FieldsFunc(names, func(r rune) bool { return r == ',' })
}

// raftGroups returns the groups with all members of the cluster.
func (c call) raftGroups() groups {
	var addresses []string
	for _, m := range c.allMembers() {
		host, _, port := raftAddress(m.Address)
		addresses = append(addresses, host+":"+port)
	}
	leader, term := addresses[0], 1
	if c.Leader != nil {
		leader, term = c.Leader()
		if host, _, port := raftAddress(leader); leader != "" {
			leader = host + ":" + port
		}
	}
	all := groups{map[string]group{}}
	for _, name := range c.raftGroupNames() {
		all.Groups[name] = group{Leader: leader, Members: addresses, Term: term}
	}
	return all
}

// peer returns a member in the format of 1.x and 2.0.
func (c call) peer(own member) peerMember {
	peer := peerMember{
		IP: own.IP, Port: own.Port, State: own.State, Address: own.Address, Failures: own.Failures,
		Extended: peerExtension{Refreshed: own.Extended.Refreshed, RaftPort: own.Extended.RaftPort, Version: own.Extended.Version},
	}
	if c.B.V1.PeerAbilities || c.Cluster != nil {
		peer.Extended.Raft = &own.Extended.Raft
	}
	if c.Cluster != nil && !own.old && !c.B.Durable.IsOld() {
		peer.Extended.Ready = &own.Extended.Upgrades
	}
	if c.B.V1.PeerAbilities {
		peer.Abilities = map[string]map[string]bool{
			"remoteAbility": {"supportRemoteConnection": true}, "configAbility": {"supportRemoteMetrics": false},
			"namingAbility": {"supportJraft": true},
		}
	}
	return peer
}

// peerMember is a server in the lists of 1.x and 2.0.
type peerMember struct {
	IP        string                     `json:"ip"`
	Port      int                        `json:"port"`
	State     string                     `json:"state"`
	Extended  peerExtension              `json:"extendInfo"`
	Address   string                     `json:"address"`
	Failures  int                        `json:"failAccessCnt"`
	Abilities map[string]map[string]bool `json:"abilities,omitempty"`
}

type peerExtension struct {
	Refreshed int64   `json:"lastRefreshTime"`
	Raft      *groups `json:"raftMetaData,omitempty"`
	RaftPort  string  `json:"raftPort"`
	Ready     *bool   `json:"readyToUpgrade,omitempty"`
	Version   string  `json:"version"`
}

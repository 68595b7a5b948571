// Package plan chooses the cells of the matrix of deployments: few of them, which together have every pair of values that can exist.
package plan

import "strings"

// Cell is a deployment: one value of each dimension.
type Cell struct {
	// Release is a version such as "2.5.1".
	Release        string         `json:"release"`
	Size           Size           `json:"size"`
	Storage        Storage        `json:"storage"`
	Authentication Authentication `json:"authentication"`
	Access         Access         `json:"access"`
	Members        Members        `json:"members"`
	// Group is no dimension: each group has cells of its own.
	Group Group `json:"group,omitempty"`
}

// Group says which commands run in a cell.
type Group string

const (
	Everyday Group = ""        // conformance, bench, and the commands that only read
	Writing  Group = "writing" // the other commands that write to a server of the user
)

// Size is the number of nodes.
type Size string

const (
	Single  Size = "single"
	Cluster Size = "cluster" // three nodes
)

// Storage is where the nodes keep configurations and accounts.
type Storage string

const (
	Embedded   Storage = "embedded"
	MySQL      Storage = "mysql"
	PostgreSQL Storage = "postgresql"
)

// Authentication says which APIs need a login.
type Authentication string

const (
	Off     Authentication = "off"
	Shipped Authentication = "shipped" // the switches of the release; the commands log in only if clients must
	On      Authentication = "on"      // the commands log in as the administrator
)

// Access is the way from nacos-tck to the nodes.
type Access string

const (
	Direct       Access = "direct"   // the commands name all nodes
	LoadBalancer Access = "balancer" // spreads the connections of both ports over all nodes, which can also be reached directly
	Tunnel       Access = "tunnel"   // leads to the first node; nothing else connects the networks of nacos-tck and the nodes
	TLS          Access = "tls"      // a proxy in front of the first node ends TLS on both ports
)

// Members says how the nodes of a cluster know each other.
type Members string

const (
	ByAddress Members = "addresses"
	ByName    Members = "names"
)

// The dimensions that all matrices share. The first value of each is the most ordinary one.
var (
	sizes           = []Size{Single, Cluster}
	authentications = []Authentication{Off, Shipped, On}
	accesses        = []Access{Direct, LoadBalancer, Tunnel, TLS}
	memberLists     = []Members{ByAddress, ByName}
)

// Values returns the value of each dimension. No two dimensions have a value in common.
func (c Cell) Values() []string {
	return []string{c.Release, string(c.Size), string(c.Storage), string(c.Authentication), string(c.Access), string(c.Members)}
}

// Name identifies the cell, also as a folder: "2.5.1-cluster-mysql-on-tunnel-names". The group Writing adds its name.
func (c Cell) Name() string {
	name := strings.Join(c.Values(), "-")
	if c.Group != Everyday {
		name += "-" + string(c.Group)
	}
	return name
}

// Nodes returns the number of nodes.
func (c Cell) Nodes() int {
	if c.Size == Cluster {
		return 3
	}
	return 1
}

// cost counts the processes that keep a machine busy: the nodes and nacos-tck.
func (c Cell) cost() int { return c.Nodes() + 1 }

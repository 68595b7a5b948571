package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// httpClientsProbe is the only probe that depends on the clients of the servers.
const httpClientsProbe = "HTTP clients"

// IsDecided reports whether a plan without problems is a yes. It is not if a read has failed, or if the user has named files and it is
// not known whether each release starts with them.
//
// A runbook settles the second doubt later. Before it stops a node, it checks the tables and the real settings of that node, and starts
// the new release on trial. Its own call of the check has no tables, and relies on that.
func (p *Plan) IsDecided() bool {
	mayNotStart := p.hasHome && p.Starts() == startsUnknown && !p.takesRunbook
	return len(p.Unread) == 0 && !mayNotStart
}

// failedReads describes what the servers should have shown, and did not.
func (d Deployment) failedReads() (lines []string) {
	for _, n := range d.Nodes {
		for _, what := range n.failedReads() {
			lines = append(lines, n.Address+" did not show "+what)
		}
	}

	if d.Data != nil {
		lines = append(lines, describeHiding(d.Data.Unread())...)
	}
	return lines
}

// failedReads leaves out the routes that a server rightly lacks. They are routes for administrators, which other implementations need
// not have. Of those routes, Nacos 3 has only the list of members.
func (n Node) failedReads() []string {
	hasRoutesOfV1 := snapshot.IsBefore(n.Version, "3.0.0")
	lacksMembers := snapshot.IsNacos(n.Version) && len(n.Members) == 0
	if hasRoutesOfV1 {
		return n.unread
	}
	if lacksMembers {
		return []string{"its members"}
	}
	return nil
}

func (d Deployment) failedReadsOfClients() []string {
	if d.Data == nil {
		return nil
	}

	ofClients := slices.DeleteFunc(slices.Clone(d.Data.About().Unread), func(u seed.Unread) bool { return u.Part != snapshot.PartClients })
	return describeHiding(ofClients)
}

func describeHiding(all []seed.Unread) (lines []string) {
	for _, u := range all {
		if snapshot.Hides(u) {
			lines = append(lines, snapshot.DescribeUnread(u))
		}
	}
	return lines
}

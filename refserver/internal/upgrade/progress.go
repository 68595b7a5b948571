package upgrade

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Progress is how far a server of line 2.0 is in an upgrade from 1.x.
type Progress struct {
	// Upgraded is set in 2.0 mode.
	Upgraded bool
	// AllNew is set if all members are of 2.x.
	AllNew bool
	// Waiting is the number of changes that are not yet copied to the new model.
	Waiting int
	// Old and New have the number of instances of each service in the two models.
	Old, New map[naming.ServiceKey]int
}

// ProgressOf returns the progress of a server. The node is nil for one outside of a cluster.
func ProgressOf(n *Node, r *naming.Registry) Progress {
	p := Progress{Upgraded: !r.InOldMode(), AllNew: true, Old: map[naming.ServiceKey]int{}, New: instanceCounts(r)}
	if n == nil {
		return p
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	p.AllNew = n.allNew()
	switch {
	case n.closed:
	case n.standalone:
		p.Old = n.storedCounts(oldModel)
	case p.Upgraded:
		p.Old = p.New
	default:
		waiting, _ := n.uncopied() // the check reports the error
		p.Waiting = len(waiting)
		p.Old = instanceCounts(r)
		d := r.Difference()
		for _, service := range d.OnlyOld {
			delete(p.New, service)
		}
		for service, instances := range d.OnlyNew {
			p.New[service] += instances
		}
	}
	return p
}

func instanceCounts(r *naming.Registry) map[naming.ServiceKey]int {
	counts := map[naming.ServiceKey]int{}
	for _, s := range r.ServiceStates() {
		counts[s.Key] = 0
		for _, p := range r.Publishers(s.Key) {
			counts[s.Key] += len(p.Instances)
		}
	}
	return counts
}

// storedCounts returns the number of persistent instances of each service of a model.
func (n *Node) storedCounts(m model) map[naming.ServiceKey]int {
	counts := map[naming.ServiceKey]int{}
	all, _ := n.stored[m].Changes() // the check reports the error
	for _, c := range all {
		switch c := c.(type) {
		case naming.ServicePut:
			counts[c.Service] = 0 // services come before their instances
		case naming.PersistentPut:
			counts[c.Service] += len(c.Instances)
		}
	}
	return counts
}

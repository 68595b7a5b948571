package upgrade

import (
	"errors"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
)

// model is a data model of naming.
type model bool

const (
	oldModel model = true
	newModel model = false
)

func modelOf(b behaviour.Behaviour) model { return model(b.Durable.IsOld()) }

// inModel reports whether a change belongs to one model. Namespaces, configurations and accounts belong to both.
func inModel(c durable.Change) bool {
	switch c.(type) {
	case naming.NamespacePut, naming.NamespaceRemoved:
		return false
	}
	_, ok := c.(naming.Change)
	return ok
}

// Restore implements durable.Domain.
func (n *Node) Restore(all []durable.Change) {
	n.mu.Lock()
	defer n.mu.Unlock()
	common := slices.DeleteFunc(n.keep(all), inModel)
	own, err := n.stored[n.shown].Changes() // in the order in which they can be applied
	if err != nil {
		n.Log.Error("the services were not restored", "error", err)
	}
	n.Registry.Restore(append(common, own...))
	n.obeySwitch()
}

// Apply implements durable.Domain.
func (n *Node) Apply(e durable.Entry) {
	n.mu.Lock()
	defer n.mu.Unlock()
	e.Changes = n.keep(e.Changes)
	n.Registry.Apply(e)
	n.obeySwitch()
}

// keep stores changes of the log in their models, and returns those that the registry must get.
func (n *Node) keep(all []durable.Change) (visible []durable.Change) {
	for _, logged := range all {
		c, m, err := n.unwrap(logged)
		if err == nil && inModel(c) {
			err = put(n.stored[m], c)
		}
		if err != nil {
			n.Log.Error("a change of another server was not applied", "error", err)
		} else if !inModel(c) || m == n.shown {
			visible = append(visible, c)
		}
	}
	return visible
}

func put(s *store.State, changes ...durable.Change) error {
	records, err := store.Encode(changes)
	if err == nil {
		_, err = s.Apply(records)
	}
	return err
}

// unwrap returns a change of the log and its model.
func (n *Node) unwrap(logged durable.Change) (durable.Change, model, error) {
	other, wrapped := logged.(store.OtherModel)
	if !wrapped {
		return logged, n.History.first, nil
	}
	c, err := other.Change()
	return c, !n.History.first, err
}

// wrap returns changes of a model as the log has them.
func wrap[C any](n *Node, m model, changes ...C) (logged []durable.Change, _ error) {
	for _, c := range changes {
		if m == n.History.first {
			logged = append(logged, c)
			continue
		}
		other, err := store.ToOtherModel(c)
		if err != nil {
			return nil, err
		}
		logged = append(logged, other)
	}
	return logged, nil
}

// SetLog implements durable.Domain. The registry keeps its log, which Writes returns.
func (n *Node) SetLog(log durable.Log) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.log = log
}

// Writes returns the log for the registry: it puts each change into the models that the member writes.
func (n *Node) Writes(log durable.SharedLog) durable.SharedLog {
	n.SetLog(log)
	return modelLog{SharedLog: log, node: n}
}

type modelLog struct {
	durable.SharedLog
	node *Node
}

// Propose implements durable.Log.
func (l modelLog) Propose(e durable.Entry) error {
	var all []durable.Change
	for _, c := range e.Changes {
		logged, err := l.node.inModels(c)
		if err != nil {
			return err
		}
		all = append(all, logged...)
	}
	e.Changes = all
	return l.SharedLog.Propose(e)
}

// inModels returns what the log gets for a change of the registry.
func (n *Node) inModels(c durable.Change) ([]durable.Change, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case !inModel(c):
		return []durable.Change{c}, nil
	case !n.b.DoubleWrites || !n.Replaceable || n.closed || n.standalone, n.shown == oldModel && !n.b.CopiesData:
		return wrap(n, n.shown, c)
	}
	old, errOld := wrap(n, oldModel, n.Registry.ForOldModel(c.(naming.Change))...)
	next, errNext := wrap(n, newModel, c)
	return append(old, next...), errors.Join(errOld, errNext)
}

// uncopied returns the changes that give the new model the data of the old one.
func (n *Node) uncopied() ([]durable.Change, error) {
	old, err := n.stored[oldModel].Changes()
	if err != nil {
		return nil, err
	}
	if n.standalone || !n.b.CopiesData {
		return n.uncopiedSwitches(old)
	}
	var wanted store.State
	if err := put(&wanted, withKinds(old)...); err != nil {
		return nil, err
	}
	return n.stored[newModel].ChangesTo(&wanted)
}

// uncopiedSwitches returns the switches among the data of the old model, unless the new one has its own.
func (n *Node) uncopiedSwitches(old []durable.Change) ([]durable.Change, error) {
	areSwitches := func(c durable.Change) bool {
		_, ok := c.(naming.SwitchesPut)
		return ok
	}
	next, err := n.stored[newModel].Changes()
	at := slices.IndexFunc(old, areSwitches)
	if err != nil || at < 0 || slices.ContainsFunc(next, areSwitches) {
		return nil, err
	}
	return old[at : at+1], nil
}

// withKinds makes the services persistent that have persistent instances. In the old model, only instances have a kind.
func withKinds(all []durable.Change) []durable.Change {
	persistent := map[naming.ServiceKey]bool{}
	for _, c := range all {
		if instances, ok := c.(naming.PersistentPut); ok {
			persistent[instances.Service] = true
		}
	}
	for i, c := range all {
		if service, ok := c.(naming.ServicePut); ok && persistent[service.Service] {
			service.Ephemeral = false
			all[i] = service
		}
	}
	return all
}

// copyOld gives the new model the data of the old one. If a write comes in between, this member is not ready at its next check, and
// copies again.
func (n *Node) copyOld() error {
	changes, err := n.uncopied()
	if err != nil {
		return err
	}
	return n.write(newModel, changes)
}

// removeOld removes the data of the old model.
func (n *Node) removeOld() error {
	changes, err := n.stored[oldModel].ChangesTo(&store.State{})
	if err == nil {
		err = n.write(oldModel, changes)
	}
	n.cleaned = err == nil
	return err
}

// write commits changes of a model. It releases the lock meanwhile.
func (n *Node) write(m model, changes []durable.Change) error {
	logged, err := wrap(n, m, changes...)
	if err != nil || len(logged) == 0 {
		return err
	}
	log := n.log
	n.mu.Unlock()
	defer n.mu.Lock()
	return log.Propose(durable.Entry{Time: n.Clock.Now(), Changes: logged})
}

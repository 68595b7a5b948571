package restore

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// dropped returns the attributes of an item that the server has lost. It returns none if the server has any value that the snapshot
// does not have: somebody may have meant that, and the write would replace it.
func (p *planner) dropped(key snapshot.Key, was, is snapshot.Attributes) (names []string) {
	if !p.changed[key] {
		return p.droppedAtSomeNodes(key, was)
	}
	for name, value := range is {
		if was[name] != value {
			return nil
		}
	}
	for _, name := range slices.Sorted(maps.Keys(was)) {
		isOfServer := name == snapshot.DataKeyAttribute && was[name] == snapshot.KeyOfServer // no write gives a server the encryption plugin
		if is[name] == "" && p.hidden[name] == "" && !isOfServer {
			names = append(names, name)
		}
	}
	return names
}

// update plans a write that catches up, or that puts saved or dropped attributes back. It returns nil if none is needed and asked for.
func (p *planner) update(key snapshot.Key, was, is snapshot.Attributes, write api.Request) *Step {
	if p.undone != nil {
		return p.putBack(key, was, is, write)
	}
	if step := p.catchUp(key, write); step != nil {
		return step
	}

	fields := p.dropped(key, was, is)
	if len(fields) == 0 || p.conflicts[key] == changedOnBothSides {
		return nil
	}
	if !p.mayUpdate {
		p.updatable[key] = true
		return nil
	}

	delete(p.conflicts, key)

	return p.change(key, fields, is, write)
}

// change plans a write of some fields of an item that has the attributes is.
func (p *planner) change(key snapshot.Key, fields []string, is snapshot.Attributes, write api.Request) *Step {
	seen := snapshot.Item{Attributes: is, Count: 1}
	p.steps = append(p.steps, Step{Key: key, Fields: fields, write: write, guard: guard{key: key, seen: seen}})

	return &p.steps[len(p.steps)-1]
}

// instance plans a persistent instance.
func (p *planner) instance(id api.Service, s seed.Service, i seed.Instance) {
	key := snapshot.InstanceKey(s, i)
	request := instanceOf(id, i)
	if p.missing[key] {
		p.add(key, p.API.Register(request)).guard.probe = p.API.GetInstance(request) // a service can have thousands of instances
		return
	}
	was := p.wanted[key].Attributes
	is := p.present[key].Attributes
	// 1.x ignores the health in a repeated registration. From 2.0 to 3.1, the request that sets the health always fails.
	setHealth := p.API.Register(request)
	if p.is1x {
		setHealth = p.API.SetHealth(request, generic.Deref(i.Healthy, true))
	}
	maySetHealth := p.created[key] || (p.onlyHealth && was[snapshot.HealthyAttribute] == "")
	if maySetHealth && p.changed[key] && isSameButForHealth(p.wanted[key], p.present[key]) && !maps.Equal(was, is) {
		// The default check has probed the instance before its cluster got the checker NONE.
		p.change(key, []string{snapshot.HealthyAttribute}, is, setHealth)
		return
	}

	step := p.update(key, was, is, p.API.Update(request))
	if step == nil {
		return
	}

	// Since 2.0, an update cannot remove the metadata of a registration, and outlives its instance. A registration does not replace an
	// earlier update, so a later round sends the update if that has not been enough.
	if step.replaces && !p.is1x && !p.created[key] {
		step.write = p.API.Register(request)
	} else if slices.Contains(step.Fields, snapshot.HealthyAttribute) {
		step.then = setHealth
	}
}

func (s Step) isOfHealth() bool { return slices.Equal(s.Fields, []string{snapshot.HealthyAttribute}) }

// ephemeralSettings plans what operators had set for the ephemeral instances whose clients have registered again.
func (p *planner) ephemeralSettings(id api.Service, s seed.Service) {
	old := snapshot.EphemeralOf(s)
	now := snapshot.EphemeralOf(p.services[snapshot.ServiceKey(snapshot.Service, s, "")])
	for _, member := range slices.Sorted(maps.Keys(old)) {
		if is, isBack := now[member]; isBack {
			write := p.API.Update(instanceOf(id, old[member]).With("ephemeral", "true"))
			key := snapshot.ServiceKey(snapshot.EphemeralSettings, s, member)
			p.update(key, snapshot.InstanceAttributes(old[member]), snapshot.InstanceAttributes(is), write)
		}
	}
}

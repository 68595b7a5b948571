package snapshot

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// dropped returns the attributes of an item that the server has lost. It returns none if the server has any value that the snapshot
// does not have: somebody may have meant that, and the write would replace it.
func (p *planner) dropped(key Key, was, is attributes) (names []string) {
	if !p.changed[key] {
		return nil
	}
	for name, value := range is {
		if was[name] != value {
			return nil
		}
	}
	for _, name := range slices.Sorted(maps.Keys(was)) {
		isOfServer := name == dataKey && was[name] == keyOfServer // no write gives a server the encryption plugin
		if is[name] == "" && p.hidden[name] == "" && !isOfServer {
			names = append(names, name)
		}
	}
	return names
}

// update plans a write that puts dropped attributes back. It returns nil if there are none, or if that was not asked for.
func (p *planner) update(key Key, was, is attributes, write api.Request) *Step {
	fields := p.dropped(key, was, is)
	if len(fields) == 0 {
		return nil
	}
	if !p.mayUpdate {
		p.updatable[key] = true
		return nil
	}
	p.steps = append(p.steps, Step{Key: key, Fields: fields, write: write})
	return &p.steps[len(p.steps)-1]
}

// instance plans a persistent instance.
func (p *planner) instance(id api.Service, s seed.Service, i seed.Instance) {
	key := instanceKey(s, i)
	request := instanceOf(id, i)
	if p.missing[key] {
		p.add(key, p.version.Register(request))
		return
	}
	was := p.wanted[key].attributes
	is := p.present[key].attributes
	// 1.x ignores the health in a repeated registration. From 2.0 to 3.1, the request that sets the health always fails.
	setHealth := p.version.Register(request)
	if p.is1x {
		setHealth = p.version.SetHealth(request, or(i.Healthy, true))
	}
	if p.created[key] && p.changed[key] && was[healthy] != is[healthy] {
		// The default check has probed the instance before its cluster got the checker NONE.
		p.steps = append(p.steps, Step{Key: key, Fields: []string{healthy}, write: setHealth})
		return
	}
	if step := p.update(key, was, is, p.version.Update(request)); step != nil && slices.Contains(step.Fields, healthy) {
		step.then = setHealth
	}
}

// ephemeralSettings plans what operators had set for the ephemeral instances whose clients have registered again.
func (p *planner) ephemeralSettings(id api.Service, s seed.Service) {
	old := ephemeralOf(s)
	now := ephemeralOf(p.services[serviceKey(Service, s, "")])
	for _, member := range slices.Sorted(maps.Keys(old)) {
		if is, isBack := now[member]; isBack {
			write := p.version.Update(instanceOf(id, old[member]).With("ephemeral", "true"))
			p.update(serviceKey(EphemeralSettings, s, member), instanceAttributes(old[member]), instanceAttributes(is), write)
		}
	}
}
